import { appendFileSync, cpSync, readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { diagnoseTest } from '../../../src/diagnosis/repair/causeOfTest.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { expectScreen } from '../../cli/savedOutput.ts';
import { FORMS } from '../../mutations/forms.ts';
import { soundLayout, targetsOf } from '../../mutations/layout.ts';
import { DEFECTS } from '../../mutations/mutations.ts';
import { runCli } from '../../support/cli.ts';
import { writeFiles } from '../../support/inputFiles.ts';
import { chooseFixes, searchTest } from '../../support/judging.ts';
import { testResultOf } from '../../support/stages.ts';
import { commandProject, passingProject } from './projects.ts';

function copyOf(example, added = {}) {
  const path = writeFiles({});
  cpSync(`examples/${example}`, path, { recursive: true });
  for (const [file, line] of Object.entries(added)) appendFileSync(`${path}/${file}`, `${line}\n`);
  return path;
}

const textOf = async (args) => (await runCli(args)).out.replace(/\s+/g, ' ');
const adviceOn = async (path, ...flags) => (await testResultOf(path, '--runs', '12', ...flags)).advice;
const fix = (path, ...flags) => textOf(['check', path, '--fix', '--yes', ...flags]);
const writtenText = ({ files }) => [...files.values()].join('\n');

test('test names a setting that has no repair of its own, with its line', async () => {
  const path = copyOf('basic', { 'redis-1.conf': 'hz 20\nrename-command SLAVEOF ""' });
  const line = readFileSync(`${path}/redis-1.conf`, 'utf8').trimEnd().split('\n').length;
  expect(await adviceOn(path)).toMatchObject({
    repairs: [{ fix: expect.stringMatching(/^Remove rename-command SLAVEOF from redis-1$/i), line }],
    failedChecksAfter: [],
  });
});

test('test finds a fix for a threshold', async () => {
  const flags = ['--change', 'down-after-milliseconds=30s', '--require', 'downtime within 25s'];
  expect(await adviceOn('example:basic', ...flags)).toMatchObject({
    repairs: [{ fix: 'Set sentinel down-after-milliseconds mymaster 5000 on every Sentinel' }],
    failedChecksAfter: [],
  });
});

test('test finds no fix for a threshold that nothing meets', async () => {
  const { repairs, untried, searchRuns } = await adviceOn('example:basic', '--require', 'downtime within 1s');
  expect([repairs, untried]).toEqual([[], null]);
  expect(searchRuns).toBeGreaterThan(0);
});

test('plain --fix leaves the AOF alone, and says how to get it', async () => {
  const cwd = passingProject({ options: '', replicas: 1 });
  const args = ['check', '.', '--fix', '--yes'];
  expectScreen('check-fix', args, await runCli(args, { cwd }));
  expect(readFileSync(`${cwd}/compose.yaml`, 'utf8')).not.toMatch(/appendonly|ipv4_address|^volumes/m);
});

test('--unsafe-fixes repairs examples/redis-ha', { tags: 'long' }, async () => {
  const { judge } = await chooseFixes(copyOf('redis-ha'), { unsafeFixes: true });
  expect((await judge()).verdict).toBe('PASS');
});

test('--unsafe-fixes repairs a project with one read-only Sentinel and no AOF, once', async () => {
  const cwd = commandProject({ replicas: 1, sentinels: 1, sentinelCommand: 'redis-sentinel /seed.conf' });
  const args = ['check', '.', '--unsafe-fixes', '--yes'];
  expectScreen('check-unsafe-fixes', args, await runCli(args, { cwd }));
  // The screen has the verdict of the whole test.
  const { revision, judge } = await chooseFixes(cwd, { unsafeFixes: true }, { runs: 12 });
  expect([revision.repairs, (await judge()).verdict]).toEqual([[], 'PASS']);
});

test('a fix that would stop writes is left out', async () => {
  const path = passingProject();
  appendFileSync(
    `${path}/compose.yaml`,
    'x-sentinelsim:\n  hosts: { a: [db, db-1, sentinel-1], b: [db-2, sentinel-2], c: [sentinel-3] }\n',
  );
  const { withheld, revision } = await chooseFixes(path, {}, { runs: 1 });
  expect(withheld.map(({ repair }) => repair.move)).toContainEqual(
    expect.objectContaining({ setting: 'min-replicas-to-write', direction: 'raise' }),
  );
  expect(writtenText(revision)).not.toContain('min-replicas');
});

test('min-replicas-to-write stays on if a config volume allows another replica', async () => {
  const { size, plant } = DEFECTS['min-replicas-to-write 1 with one replica'];
  const layout = soundLayout(size);
  plant(targetsOf(layout, 0));
  const { revision, judge } = await chooseFixes(FORMS.Compose(layout), {
    unsafeFixes: true,
    errorsOnly: true,
  });
  const { redis } = revision.prepared().scenario.deployment;
  expect(redis.map(({ config }) => config.minReplicasToWrite)).toEqual([1, 1, 1]);
  expect((await judge()).verdict).toBe('PASS');
});

test('the command that test suggests writes the repair that test has tried, and no other', {
  tags: 'long',
}, async () => {
  const path = passingProject({ options: '', replicas: 1 });
  const before = readFileSync(`${path}/compose.yaml`, 'utf8');
  const { repairs, fixFlags } = await adviceOn(path);
  expect(repairs).toMatchObject([{ fix: 'Set appendonly yes on every server' }]);
  await fix(path, ...fixFlags);
  expect(readFileSync(`${path}/compose.yaml`, 'utf8')).toBe(
    before.replace(/redis-server.*/g, '$& --appendonly yes'),
  );
});

test('a cause describes the files as written', async () => {
  const args = ['test', '.', '--runs', '12'];
  const output = await runCli(args, { cwd: passingProject({ sentinels: 1, quorum: 1 }) });
  expectScreen('test-one-sentinel', args, output);
  expect(output.out).not.toContain('1 of 3');
});

test('the same mistake is repaired on every node', async () => {
  const path = passingProject();
  let port = 31000;
  const text = readFileSync(`${path}/compose.yaml`, 'utf8');
  writeFileSync(
    `${path}/compose.yaml`,
    text.replace(/s\.conf(?=")/g, () => `s.conf --sentinel announce-port ${port++}`),
  );
  expect((await adviceOn(path, '--fault', 'crash db for 20s', '--runs', '1')).repairs).toMatchObject([
    { fix: 'Remove sentinel announce-port from every Sentinel' },
  ]);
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

test('a shorter sync delay is preferred to turning min-replicas-to-write off', async () => {
  const flags = ['--fault', 'kill @master for 1s', '--require', 'downtime <= 5s', '--runs', '2'];
  const { repairs } = await adviceOn('example:basic', '--change', 'min-replicas-to-write=1', ...flags);
  expect(repairs.map(({ fix }) => fix)).toEqual(['Set repl-diskless-sync-delay 0 on every server']);
});

test('the diagnosis of a test has the defect behind each failed check, before any search for a fix', async () => {
  const prepared = prepare(passingProject({ options: '', quorum: 3 }));
  const diagnosis = await diagnoseTest(prepared, await searchTest(prepared, { runs: 12 }));
  expect(diagnosis.cause.defects).toMatchObject([{ rule: 'data-loss-on-restart' }]);
  expect(diagnosis.otherDefects.map(({ rule }) => rule)).toContain('quorum-needs-all');
});
