import { readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { prepareScenario } from '../../../src/domain/scenario/preparedRun.ts';
import { staleReadsOf } from '../../../src/experiment/runner/staleReads.ts';
import { parseScenario, simulate } from '../../../src/index.ts';
import { runCli } from '../../support/cli.ts';
import { copyOf } from '../../support/editedExamples.ts';

const run = (...args) => runCli(['run', 'example:basic', ...args]);

test('two failovers have their total downtime and the final master', async () => {
  const args = [
    '--fault',
    'crash @master for 20s',
    '--fault',
    'crash @master at 90s',
    '--require',
    'lostWrites atMost 9',
  ];
  const { totalDowntimeMs, outages, finalMasters, failovers, clients } = JSON.parse(
    (await run(...args, '--json')).out,
  );
  const [[a, b], [c, d]] = clients[0].gaps;
  expect([totalDowntimeMs, outages, finalMasters]).toEqual([
    Math.round(b - a + d - c),
    2,
    [failovers.at(-1).to],
  ]);
  expect((await run(...args)).out).toMatch(
    new RegExp(
      `in total, in 2 outages.*as down.*agree.*elected.*promoted.*After +${finalMasters} is the master`,
      's',
    ),
  );
});

test.each([
  ['redis-2', 'yes', 20],
  ['redis-3', 'yes', 0],
  ['redis-2', 'no', 13],
])('reads from %s, with replica-serve-stale-data %s, are up to %i s stale', (node, servesStale, sec) => {
  const prepared = prepareScenario(
    parseScenario(`
deployment: { path: examples/basic, change: { replica-serve-stale-data: "${servesStale}", repl-timeout: 12 } }
clients: [{ name: app, write: 100ms }, { name: reader, connect: ${node}, reads: 100ms }]
timeline: [{ at: 0s, cut: [redis-1, redis-2] }]
duration: 20s`),
  );
  const stale = staleReadsOf(prepared, simulate(prepared, 1).document);
  expect(stale).toMatchObject({ node, client: 'reader' });
  expect(Math.abs(stale.maxStaleMs / 1000 - sec)).toBeLessThanOrEqual(1);
});

test('a threshold with --client is that of the library', async () => {
  const args = ['--client', 'lettuce', '--require', 'downtime within 8s', '--quiet'];
  expect([(await run(...args)).status, (await run(...args.slice(2))).status]).toEqual([1, 0]);
});

test('--client neither hides a failed built-in test, nor is ignored for a scenario', async () => {
  const args = ['--client', 'ioredis', '--require', 'lostWrites atMost 5', '--quiet'];
  expect((await run(...args, '--change', 'replica-priority=0')).status).toBe(1);
  expect(
    (await runCli(['run', 'examples/causes/master-is-replica.yaml', ...args, '--runs', '2'])).status,
  ).toBe(2);
});

test('--out replaces its earlier result, but no input, even through a link', async () => {
  const folder = copyOf('basic', []);
  const [input, link, result] = ['redis-1.conf', 'link', 'run.json'].map((name) => join(folder, name));
  const before = readFileSync(input, 'utf8');
  symlinkSync(input, link);
  const statuses = [];
  for (const out of [input, link, result, result])
    statuses.push((await runCli(['run', folder, '--quiet', '--out', out])).status);
  expect([statuses, readFileSync(input, 'utf8')]).toEqual([[2, 2, 0, 0], before]);
});
