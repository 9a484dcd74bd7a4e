/** A folder that mentions Sentinel, and cannot be simulated, always gets the same two ways out. */

import { expect, test } from 'vitest';
import { COPY_HINT } from '../../src/input/waysOut.ts';
import { parseArguments } from '../../src/main.ts';
import { runCli } from '../support/cli.ts';
import { writeFiles } from '../support/inputFiles.ts';

const WEB = 'services:\n  web: { image: nginx }\n';
const OPERATOR =
  'apiVersion: redis.redis.opstreelabs.in/v1beta2\nkind: RedisSentinel\nmetadata: { name: a }\n';
const PUPPET = { 'site/kv.pp': "include 'redis::sentinel'\n" };

async function printed(command, files) {
  const { status, out, err } = await runCli([command, '.'], { cwd: writeFiles(files) });
  return { status, text: (out + err).replaceAll(/\s+/g, ' ') };
}

test.each([
  ['boot/third.sh', { 'boot/third.sh': 'dnf install valkey\nsystemctl enable --now valkey-sentinel\n' }],
  ['kv.pp', { 'README.md': 'Redis with Sentinel\n', 'a.py': 'import redis.sentinel\n', ...PUPPET }],
  ['kv.pp', { 'compose.yaml': WEB, ...PUPPET }],
  ['kv.pp', { 'dev/compose.yaml': 'services:\n  kv: { image: redis }\n', ...PUPPET }],
  ['README.md', { 'README.md': 'We run Redis with three Sentinels.\n' }],
  ['kv.pp', { '.travis.yml': 'services:\n  # for redis\n  - docker\nscript: make\n', ...PUPPET }],
  ['kv.pp', { '.gitlab-ci.yml': 'image: ruby\nservices: [redis]\n', ...PUPPET }],
  ['kv.pp', { 'app.yaml': 'parameters: {}\nservices:\n  cache: { class: Redis }\n', ...PUPPET }],
  [
    'watch.txt.m4:2',
    { 'a.sh': 'pkill redis-sentinel\n', 'watch.txt.m4': '# redis\nsentinel monitor m WHERE\n' },
  ],
  ['kv.pp', { '.gitignore': 'redis-sentinel\n', ...PUPPET }],
  ['kv.yaml', { 'kv.yaml': OPERATOR }],
  ['sentinel.conf', { 'sentinel.conf': 'sentinel monitor m 10.1.1.1 6379 2\n' }],
])('a refusal names %s, and gives the way out once', async (name, files) => {
  for (const command of ['check', 'run']) {
    const { status, text } = await printed(command, files);
    expect([status, text.split(COPY_HINT).length - 1]).toEqual([2, 1]);
    expect(text).toContain(name);
    expect(text).not.toContain('example:');
  }
});

test.each([
  [{ 'list.c': 'int sentinel = -1;\n' }],
  [{ 'package.json': '{ "devDependencies": { "ioredis": "5", "sentinelsim": "0" } }' }],
  [{ 'compose.yaml': 'services: [\n', ...PUPPET }],
])('there is none without a mention, or for a mistake in a file: %j', async (files) => {
  const { status, text } = await printed('run', files);
  expect([status, text.includes(COPY_HINT)]).toEqual([2, false]);
});

test('a report on servers without Sentinels names the file that has them', async () => {
  const { text } = await printed('check', {
    'compose.yaml': 'services:\n  kv: { image: redis }\n',
    ...PUPPET,
  });
  expect(text).toContain('kv.pp');
  expect(text).toContain(COPY_HINT);
});

test('a target that loads is not blamed for another input', async () => {
  const cwd = writeFiles({
    'new/a/redis.conf': 'port 6379\n',
    'new/a/sentinel.conf': 'sentinel monitor m 127.0.0.1 6379 1\n',
    'old/notes.txt': 'empty\n',
  });
  const { status, err } = await runCli(['compare', 'new', 'old'], { cwd });
  expect([status, err]).toEqual([2, expect.stringMatching(/^old:.*no Compose file/)]);
});

test('its command is complete', () => {
  const [, ...words] = /sentinelsim (\S+) (\S+)/.exec(COPY_HINT);
  expect(parseArguments(words)).toMatchObject({ command: 'snapshot' });
});
