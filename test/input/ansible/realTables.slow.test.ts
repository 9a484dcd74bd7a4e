/** Holds the table of keywords, and the values of templates, against ansible-core. */
import { spawnSync } from 'node:child_process';
import { dirname, join } from 'node:path';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { coverageOf, kindOfModule } from '../../../src/input/ansible/coverage.ts';
import { unknownIn } from '../../../src/input/ansible/jinja/values.ts';
import { findProject } from '../../../src/input/ansible/project.ts';
import { renderWithinLimits } from '../../../src/input/ansible/readAnsible.ts';
import { filesOfRepository } from '../../../src/load/ansibleSource.ts';
import { writeFiles } from '../../support/inputFiles.ts';
import { ANSIBLE_PLAYBOOK, hasProgram } from '../../support/programs.ts';
import { temporaryFolder } from '../../support/temporaryFolder.ts';

const withAnsible = test.runIf(hasProgram(ANSIBLE_PLAYBOOK));

function run(program, args, cwd = temporaryFolder()) {
  const env = { PATH: process.env.PATH, HOME: temporaryFolder(), LC_ALL: 'C.UTF-8' };
  const options = { cwd, env, encoding: 'utf8', maxBuffer: 2 ** 26 };
  const { status, stdout, stderr } = spawnSync(join(dirname(ANSIBLE_PLAYBOOK), program), args, options);
  expect(status, stdout + stderr).toBe(0);
  return stdout;
}

withAnsible('the table decides each keyword of ansible-doc', () => {
  const keywords = Object.keys(JSON.parse(run('ansible-doc', ['-t', 'keyword', '--list', '--json'])));
  expect(keywords.length).toBeGreaterThan(50);
  expect(keywords.filter((name) => coverageOf(name) === undefined)).toEqual([]);
});

withAnsible('the table decides each argument of the modules that it simulates', () => {
  const modules =
    `template copy lineinfile blockinfile replace file service systemd_service apt package command shell
    script include_vars include_role import_role include_tasks`.split(/\s+/);
  const names = Object.entries(JSON.parse(run('ansible-doc', ['--json', ...modules]))).flatMap(
    ([module, { doc }]) =>
      Object.entries(doc.options)
        .flatMap(([name, { aliases = [] }]) => [name, ...aliases])
        .map((name) => `${kindOfModule(module.split('.').at(-1))}.${name}`),
  );
  expect(names.length).toBeGreaterThan(200);
  expect(names.filter((name) => coverageOf(name) === undefined)).toEqual([]);
});

const VARIABLES = `
tagged: !!str 010
octal: 010
word: yes
clock: 1:30
ratio: 1.0
empty: ""
nothing: ~
switches: { on: 1, "off": 2, no: 3 }
names: [a, A, b, "10", "9"]
numbers: [3, 1, 2, 1]
ports: { b: 6380, a: 6379 }
numbered: { 10: a, 9: b, "8": c, 7.0: d }
sorted: { 10: a, 9: b }
computed: "{{ 5 * 1000 }}"
optional: { a: "{{ missing | default(omit) }}", b: 1 }
blank: "{{ 1 if false }}"
verbatim: [!unsafe "{{ a }}"]
`;
const OPERANDS =
  `tagged octal word clock ratio empty nothing names numbers ports computed optional blank verbatim missing
  0 7 -3 2.5 true 'Ab' '12' '1.5' 'no' []`.split(/\s+/);
const FILTERS =
  `int float bool string length list first last min max sort unique reverse|list lower upper trim round
  join(',') default(4) default(4,true) ternary(1,2) flatten dict2items quote to_json basename replace('1','x')
  split('.') regex_replace('.$','z') select|list map('string')|list`.split(/\s+/);
const TESTS = 'defined none string number mapping iterable sequence truthy even boolean integer'.split(' ');
const SIGNS = '+ - * / // % ~ == != < >= in and or'.split(' ');
const CHOSEN = [
  ...OPERANDS,
  'switches',
  'switches.on',
  'switches.off',
  ...['switches', 'numbered', 'sorted', "{1: 'a', false: 'b'}"].flatMap((mapping) =>
    `X; X | list; X.keys() | list; X | dict2items; X | sort; X | first * 2; X | first is string; X[9]; X['9']; X[8];
    X[7]; X[true]; X[1]; 9 in X; '9' in X; X.get('no'); X | combine({9: 1, 7: 2}); X == {9: 'b', 10: 'a'}`
      .split(/;\s+/)
      .map((each) => each.replace('X', mapping)),
  ),
  'names | unique',
  'ratio | bool',
  'omit',
  'optional.a == omit',
  'word != omit',
  'blank | default(2)',
  "'a' ~ omit",
  '(1 if false) is defined',
  '(1 if false) | default(2)',
  "'a' ~ (1 if false)",
  'blank is defined',
  '1 + 2 ~ 3',
  '(1 + 2) ~ 3',
  "'a' + 'b' ~ 3",
  'computed * 2',
  'computed + 1',
  ...['omit', 'optional.a', 'blank'].flatMap((value) =>
    ['1 if X else 2', 'X is none', "X == ''", 'X or 5', 'X | trim', 'X | int', 'omit != X'].map((each) =>
      each.replace('X', value),
    ),
  ),
];

function expressions() {
  const one = (list) => fc.constantFrom(...list);
  const joined = (...parts) => fc.tuple(...parts).map((words) => words.join(' '));
  const filtered = joined(one(OPERANDS), one(['|']), one(FILTERS));
  const any = fc.oneof(
    filtered,
    joined(filtered, one(['|']), one(FILTERS)),
    joined(one(OPERANDS), one(['is']), one(TESTS)),
    joined(one(OPERANDS), one(SIGNS), one(OPERANDS)),
    joined(one(OPERANDS), one(SIGNS), filtered, one(SIGNS), one(OPERANDS)),
  );
  return [
    ...new Set([...CHOSEN, ...fc.sample(any, { numRuns: 1500, seed: Number(process.env.FC_SEED ?? 1) })]),
  ];
}

/** One process renders each template by itself, as the module does, because one that fails would end a play. */
const RENDER = `
import json, sys
from ansible.parsing.dataloader import DataLoader
from ansible.plugins.loader import init_plugin_loader
from ansible.template import Templar, trust_as_template
init_plugin_loader()
loader = DataLoader()
templar = Templar(loader, loader.load_from_file('group_vars/all.yml', trusted_as_template=True))
def render(text):
    try:
        return templar.template(trust_as_template(text), escape_backslashes=False)
    except Exception:
        return None
print(json.dumps([render(line) for line in open('redis.j2').read().splitlines()]))
`;

withAnsible('a value is that of Ansible, or else unknown or not checked', () => {
  const all = expressions();
  const folder = writeFiles({
    hosts: '[all]\nc1\n',
    'group_vars/all.yml': VARIABLES,
    'site.yml': '- hosts: all\n  tasks:\n  - template: src=redis.j2 dest=/sentinel/redis\n',
    'redis.j2': all.map((each) => `# <{{ ${each} }}>\n`).join(''),
  });
  const real = JSON.parse(run('python', ['-c', RENDER], folder));
  const project = findProject(folder, { file: [join(folder, 'site.yml')] }, filesOfRepository);
  const { hosts, doubts } = renderWithinLimits(project).walk;
  const { lines } = hosts.get('c1').machine.files.get('/sentinel/redis');
  const assumed = new Set(doubts.map(({ at }) => at.line - 1));
  const known = all.flatMap((expression, index) =>
    unknownIn(lines[index].text) || assumed.has(index)
      ? []
      : { expression, ours: lines[index].text, real: real[index] },
  );
  expect(known.length).toBeGreaterThan(all.length / 3);
  expect(known.map(({ expression }) => expression)).toContain('numbered | list');
  expect(known.filter((each) => each.ours !== each.real).map((each) => JSON.stringify(each))).toEqual([]);
});
