import { appendFileSync, cpSync, readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { FORMS } from '../../mutations/forms.ts';
import { soundLayout, targetsOf } from '../../mutations/layout.ts';
import { DEFECTS } from '../../mutations/mutations.ts';
import { writeFiles } from '../../support/inputFiles.ts';
import { runWithoutReplay } from '../../support/stages.ts';
import { commandProject, passingProject } from './projects.ts';

function copyOf(example, added = {}) {
  const path = writeFiles({});
  cpSync(`examples/${example}`, path, { recursive: true });
  for (const [file, line] of Object.entries(added)) appendFileSync(`${path}/${file}`, `${line}\n`);
  return path;
}

const textOf = async (args) => (await runWithoutReplay(args)).out.replace(/\s+/g, ' ');
const runTest = (path, ...flags) => textOf(['test', path, '--runs', '12', ...flags]);
const fix = (path, ...flags) => textOf(['check', path, '--fix', '--yes', ...flags]);

test('test names a setting that has no repair of its own, with its line', async () => {
  const path = copyOf('basic', { 'redis-1.conf': 'hz 20\nrename-command SLAVEOF ""' });
  const line = readFileSync(`${path}/redis-1.conf`, 'utf8').trimEnd().split('\n').length;
  expect(JSON.parse(await runTest(path, '--json')).advice).toMatchObject({
    repairs: [{ fix: expect.stringMatching(/^Remove rename-command SLAVEOF from redis-1$/i), line }],
    failedChecksAfter: [],
  });
});

test('test finds a fix for a threshold', async () => {
  const text = await runTest(
    'example:basic',
    '--change',
    'down-after-milliseconds=30s',
    '--require',
    'downtime within 25s',
  );
  expect(text).toMatch(
    /Fix Set sentinel down-after-milliseconds \S+ 5000 on every Sentinel\..* Tried: no check fails/,
  );
});

test('test says that it found no fix', async () => {
  expect(await runTest('example:basic', '--require', 'downtime within 1s')).toMatch(
    /Fix None was found in \d+ trial runs/,
  );
});

test('plain --fix leaves the AOF alone, and says how to get it', async () => {
  const path = passingProject({ options: '', replicas: 1 });
  expect(await fix(path)).toContain('Add --unsafe-fixes for more');
  expect(readFileSync(`${path}/compose.yaml`, 'utf8')).not.toMatch(/appendonly|ipv4_address|^volumes/m);
});

test('--unsafe-fixes repairs examples/redis-ha', async () => {
  expect(await fix(copyOf('redis-ha'), '--unsafe-fixes')).toMatch(
    /Before FAIL.* After PASS.*docker compose -f \S+ down/,
  );
});

test('--unsafe-fixes repairs a project with one read-only Sentinel and no AOF, once', async () => {
  const path = commandProject({ replicas: 1, sentinels: 1, sentinelCommand: 'redis-sentinel /seed.conf' });
  expect(await fix(path, '--unsafe-fixes')).toMatch(
    /After PASS.*CONFIG SET appendonly yes.*docker compose -f \S+ cp db:.* down/,
  );
  expect(await fix(path, '--unsafe-fixes')).toMatch(
    /No finding has an automatic fix|No fix is left to write/,
  );
});

test('a fix that would stop writes is left out', async () => {
  const path = passingProject();
  appendFileSync(
    `${path}/compose.yaml`,
    'x-sentinelsim:\n  hosts: { a: [db, db-1, sentinel-1], b: [db-2, sentinel-2], c: [sentinel-3] }\n',
  );
  expect(await fix(path)).toContain('Left out Set min-replicas-to-write 1');
  expect(readFileSync(`${path}/compose.yaml`, 'utf8')).not.toContain('min-replicas');
});

test('min-replicas-to-write stays on if a config volume allows another replica', async () => {
  const { size, plant } = DEFECTS['min-replicas-to-write 1 with one replica'];
  const layout = soundLayout(size);
  plant(targetsOf(layout, 0));
  const text = await fix(FORMS.Compose(layout), '--unsafe-fixes', '--errors-only');
  expect(text).toMatch(/Fixes .*Add 1 replica.*After PASS/);
  expect(text).not.toMatch(/Fixes .*min-replicas-to-write to 0/);
});

test('the command that test suggests writes the repair that test has tried, and no other', async () => {
  const path = passingProject({ options: '', replicas: 1 });
  const before = readFileSync(`${path}/compose.yaml`, 'utf8');
  const { repairs, fixFlags } = JSON.parse(await runTest(path, '--json')).advice;
  expect(repairs).toMatchObject([{ fix: 'Set appendonly yes on every server' }]);
  await fix(path, ...fixFlags);
  expect(readFileSync(`${path}/compose.yaml`, 'utf8')).toBe(
    before.replace(/redis-server.*/g, '$& --appendonly yes'),
  );
});

test('a cause describes the files as written', async () => {
  const text = await runTest(passingProject({ sentinels: 1, quorum: 1 }));
  expect(text).toMatch(
    /Cause Only \S+ monitors .* Fix Run three .* The tested edit: Add 2 Sentinels\. Set the quorum to 2/,
  );
  expect(text).not.toContain('1 of 3');
});

test('the same mistake is repaired on every node', async () => {
  const path = passingProject();
  let port = 31000;
  const text = readFileSync(`${path}/compose.yaml`, 'utf8');
  writeFileSync(
    `${path}/compose.yaml`,
    text.replace(/s\.conf(?=")/g, () => `s.conf --sentinel announce-port ${port++}`),
  );
  expect(await runTest(path)).toContain('Remove sentinel announce-port from every Sentinel');
});

test('if the result cannot start, --yes writes only what removes a start error', async () => {
  const conf = 'sentinel monitor main db 6379 2\n';
  const path = commandProject({ options: ' --hz often', files: { 'sentinel.conf': conf } });
  expect(await fix(path, '--unsafe-fixes')).toMatch(
    /still cannot start.*\+ ?sentinel resolve-hostnames.*removes no start error/,
  );
  expect(readFileSync(`${path}/sentinel.conf`, 'utf8')).toBe(`sentinel resolve-hostnames yes\n${conf}`);
  expect(readFileSync(`${path}/compose.yaml`, 'utf8')).not.toContain('appendonly');
});

test('a lone config file gets the repairs of its warnings, marked as untested', async () => {
  const conf = 'sentinel monitor main 10.0.0.1 6379 2\nsentinel down-after-milliseconds main 100\n';
  const path = `${writeFiles({ 'sentinel.conf': conf })}/sentinel.conf`;
  expect(await fix(path, '--errors-only')).toContain('No error has an automatic fix');
  expect(await fix(path)).toMatch(/Optional .*main 5000 on every Sentinel \(untested\)\. Trade-off/);
  expect(readFileSync(path, 'utf8')).toContain('main 5000');
});

test('run and explain do not advise an AOF that is on', async () => {
  const path = passingProject();
  writeFileSync(
    `${path}/s.yaml`,
    'deployment: compose.yaml\nduration: 25s\nclients:\n  - { name: app, write: 20ms }\ntimeline:\n  - { at: 5900ms, power-off: db }\n  - { at: 6400ms, start: db }\n',
  );
  for (const command of ['run', 'explain']) {
    const text = await textOf([command, `${path}/s.yaml`]);
    expect(text).toMatch(/set appendfsync always/i);
    expect(text).not.toMatch(/set appendonly/i);
  }
});
