import { existsSync, symlinkSync } from 'node:fs';
import { basename, join } from 'node:path';
import { expect, test } from 'vitest';
import { loadDeployment } from '../../../src/load/loadDeployment.ts';
import { diagnosticsOf, writeFiles } from '../../support/inputFiles.ts';
import { load, project, refusalOf, uncheckedOf } from './project.ts';

const doubling = (start, step) =>
  `{% set n = namespace(v=${start}) %}{% for i in range(99) %}{% set n.v = ${step} %}{% endfor %}{{ n.v }}`;

test.each(
  Object.entries({
    'a repeated text': { redis: "{{ 'x' * 10**10 }}" },
    'a repeated list': { redis: '{{ [1] * 10**10 }}' },
    'a range': { redis: '{% for i in range(10**12) %}x{% endfor %}' },
    'nested loops': { redis: `${'{% for i in range(999) %}'.repeat(4)}${'{% endfor %}'.repeat(4)}` },
    'much output': { redis: "{% for i in range(9999) %}{{ 'x' * 99999 }}{% endfor %}" },
    'a doubling text': { redis: doubling("'x'", 'n.v ~ n.v') },
    'a doubling tree': { redis: doubling('[]', '[n.v, n.v]') },
    'a replacement': { redis: "{{ ('x' * 99999) | replace('x', 'y' * 99999) }}" },
    'a list in itself': { redis: '{% set a = [] %}{{ a.append(a) }}{{ a }}' },
    'a recursive macro': { redis: '{% macro f() %}{{ f() }}{% endmacro %}{{ f() }}' },
    'a recursive template': { redis: "{% include 'redis.j2' %}" },
    'a recursive variable': { variables: 'patience: "{{ other }}"\nother: "{{ patience }}"' },
    'recursive tasks': { tasks: '- include_tasks: main.yml' },
    'a recursive role': { files: { 'roles/redis/meta/main.yml': 'dependencies: [redis]' } },
    'a recursive playbook': { files: { 'site.yml': '- import_playbook: site.yml' } },
    'a recursive group': { files: { hosts: '[cache]\na\n[cache:children]\nb\n[b:children]\ncache' } },
    'a range of hosts': { files: { hosts: '[cache]\nc[0:99999999999]' } },
    'a sequence': { tasks: '- debug:\n  with_sequence: count=99999999999' },
    'a regular expression': { redis: "{{ (('a' * 99) ~ '!') | regex_replace('(a+)+\\\\1$', '') }}" },
  }),
)('%s without an end is refused', (_, parts) => {
  const { rule, message } = refusalOf(parts);
  expect(rule).toBe('unknown');
  expect(message).toMatch(/too (?:large|many|deeply)|expression takes over|recursive|more than/);
});

test('the limit of steps holds for one run of a task, and not for all hosts together', () => {
  const loops = (count) => `{% for i in range(${count}) %}{% for j in range(1000) %}{% endfor %}{% endfor %}`;
  expect(load({ redis: loops(100) }).redis).toHaveLength(3);
  expect(refusalOf({ redis: loops(300) }).message).toContain('too many steps');
});

test('no command runs, and no JavaScript object is reached', () => {
  const mark = join(writeFiles({}), 'mark');
  for (const code of [
    `lookup('pipe', 'touch ${mark}')`,
    "''.constructor.name",
    "range.constructor('return 1')()",
    '[].length',
    '1 | constructor',
    "lookup('env', 'PATH')",
  ])
    expect(uncheckedOf(load({ redis: `maxmemory {{ ${code} }}`, tasks: `- shell: touch ${mark}` }))).toEqual([
      'maxmemory',
    ]);
  expect(existsSync(mark)).toBe(false);
});

test.each(['absolute', 'relative', 'link'])('a file outside the project is not read: %s', (way) => {
  const outside = writeFiles({ conf: 'hz 77', 'vars.yml': 'patience: 77' });
  const path = { absolute: outside, relative: `../${basename(outside)}`, link: 'link' }[way];
  const loadLinked = (parts) => {
    const folder = project(parts);
    symlinkSync(outside, join(folder, 'link'));
    symlinkSync(join(outside, 'vars.yml'), join(folder, 'group_vars/all.yml'));
    return loadDeployment(folder);
  };
  for (const parts of [
    { redis: `{{ lookup('file', '${path}/conf') }}` },
    { redis: `{% include '${path}/conf' %}` },
    { redis: `include ${path}/conf` },
    { tasks: `- copy: src=${path}/conf dest=/etc/redis/redis.conf` },
  ])
    expect(diagnosticsOf(() => loadLinked(parts))[0].message).toMatch(/at that path in the project|no task/);
  const deployment = loadLinked({ tasks: `- include_vars: ${path}/vars.yml` });
  expect(deployment.sentinels[0].config.masters[0].downAfterMs).toBe(30000);
  expect(uncheckedOf(deployment)).toEqual(['ansible-variables', 'ansible-file']);
});
