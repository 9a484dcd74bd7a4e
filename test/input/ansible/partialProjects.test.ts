import { expect, test } from 'vitest';
import { load, refusalOf, uncheckedOf } from './project.ts';

test('a play without hosts is blamed before a missing file of another playbook', () => {
  const files = {
    'site.yml': '- hosts: redis\n  roles: [redis]\n',
    'a.yml': '- import_playbook: absent.yml\n',
  };
  const { at, hint } = refusalOf({ files });
  expect(at.file).toMatch(/site\.yml$/);
  const pairs = /--hosts (\S+)/.exec(hint)[1].split(',');
  const hosts = new Map(pairs.map((pair) => pair.split('=')));
  expect(load({ files }, { hosts }).sentinels).toHaveLength(3);
});

test('a role for Sentinel that no play has run is named', () => {
  const { hint } = refusalOf({ files: { 'site.yml': '- hosts: cache\n  roles: [web]\n' } });
  expect(hint).toMatch(/playbook that runs \S*roles.redis/);
});

test.each([
  'echo replicaof {{ first }} 6379 | redis-cli',
  'cat /opt/commands | /opt/{{ release }}/valkey-cli -p 6379',
  'redis-cli -p 6379 < /opt/commands',
])('no replica is said to be missing after %s', (command) => {
  const { at } = refusalOf({ replicaof: '', tasks: `- shell: ${command}` });
  expect(at).toMatchObject({ file: expect.stringMatching(/tasks.main\.yml$/), line: 3 });
});

test.each([
  'echo PING | redis-cli',
  'echo yes | redis-cli --cluster fix a:1',
  'false || redis-cli ping',
  'redis-cli info | grep role',
])('%s changes nothing', (command) =>
  expect(uncheckedOf(load({ tasks: `- shell: ${command}` }))).toEqual([]),
);

test("an edit may give a line of a package's file the value that it has", () => {
  const tasks = `
- template: src=sentinel.j2 dest=/etc/redis/sentinel.conf
- replace: { path: /etc/redis/redis.conf, regexp: '^{{ item.split()[0] }} .*', replace: '{{ item }}' }
  loop: [bind 0.0.0.0, protected-mode no, port 6379]
- lineinfile: { path: /etc/redis/redis.conf, line: 'replicaof {{ first }} 6379' }
  when: inventory_hostname != 'c1'`;
  expect(uncheckedOf(load({ files: { 'roles/redis/tasks/main.yml': tasks } }))).toEqual(['ansible-file']);
});

test('sample configs in a role do not prove that nodes are missing', () => {
  const files = {
    'roles/redis/redis.conf': 'port 6379\n',
    'roles/redis/sentinel.conf': 'sentinel monitor m 127.0.0.1 6379 2\n',
  };
  expect(load({ files }).notes).toContainEqual(expect.objectContaining({ code: 'unknown-roles' }));
});
