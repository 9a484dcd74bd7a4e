import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { defineCluster, prepare, simulate } from '../../src/index.ts';
import { generateRun } from '../../src/verdict/search/generateRuns.ts';
import { runCli } from '../support/cli.ts';
import { judgeTest } from '../support/judging.ts';
import { temporaryFolder } from '../support/temporaryFolder.ts';

const SOUND = 'examples/kubernetes/redis.yaml';
const MANIFEST = readFileSync(SOUND, 'utf8');
const DRAIN = 'drain @master for 20s';

function write(text) {
  const path = join(temporaryFolder(), 'redis.yaml');
  writeFileSync(path, text);
  return path;
}

const blocked = () => write(MANIFEST.replace('maxUnavailable: 1', 'maxUnavailable: 0'));
const reasonsOf = ({ knownFailures }) =>
  knownFailures.flatMap((each) => each.ineffectiveAction?.reason ?? []);

test.each([
  ['WARN', 'run', '--fault', DRAIN],
  ['', 'explain', '--fault', DRAIN],
  ['', 'explain', '--fault', DRAIN, '--verbose'],
  ['WARN', 'run', '--fault', DRAIN, '--require', 'downtime within 30s', '--runs', '2'],
  ['FAIL', 'run', '--fault', DRAIN, '--require', 'failover'],
  ['WARN', 'run', '--fault', 'pause redis-1 for 1s', '--require', `no failover when ${DRAIN}`],
  ['WARN', 'test', '--fault', DRAIN, '--runs', '1'],
  ['WARN', 'explore', '--fault', DRAIN, '--runs', '1', '--vary', 'quorum=1,2'],
  ['FAIL', 'explore', '--fault', DRAIN, '--runs', '1', '--vary', 'quorum=1,2', '--require', 'failover'],
])('a blocked drain is told first: %s %s %s %s %s', async (verdict, command, ...flags) => {
  const { out } = await runCli([command, blocked(), ...flags], { cwd: temporaryFolder() });
  expect(out).toMatch(new RegExp(`^${verdict} *The drain does not evict redis-0`));
});

test('the library warns of it, unless it is allowed', () => {
  const run = defineCluster({ from: blocked() }).start();
  run.inject({ drain: '@master' });
  run.advance('1s');
  expect(reasonsOf(run)).toEqual(['budget']);
  const set = [{ key: 'allow', value: 'not-checked/drain' }];
  expect(reasonsOf(simulate(prepare(blocked(), { fault: [DRAIN], set }), 1))).toEqual([]);
});

test('each drain is judged, also if another fault removes the pod', () => {
  const fault = [DRAIN, 'drain redis-0 at 30s for 20s', 'delete-pod redis-0 at 35s'];
  const { ineffectiveActions } = simulate(prepare(blocked(), { fault }), 1).document;
  expect(ineffectiveActions.map(({ t }) => t)).toEqual([0, 30_000]);
});

test('a drain that only has to wait takes effect', () => {
  const run = simulate(prepare(SOUND, { fault: ['delete-pod redis-1', 'drain redis-2 at 1s for 90s'] }), 1);
  expect(run.document.events.map(({ event }) => event)).toContain('eviction-blocked');
  expect(reasonsOf(run)).toEqual([]);
});

test('a pod that two budgets select is not evicted, although each allows it', () => {
  const budget = MANIFEST.split('---\n').find((text) => text.includes('PodDisruptionBudget'));
  const path = write(`${MANIFEST}---\n${budget.replace('name: redis', 'name: second')}`);
  const run = simulate(prepare(path, { fault: [DRAIN] }), 1);
  expect(reasonsOf(run)).toEqual(['several-budgets']);
  expect(run.document.failovers).toEqual([]);
});

test('a drain that is drawn at random gets no warning', async () => {
  const tested = await judgeTest(prepare(blocked()), { faults: 'drain', runs: 2 });
  const { prepared, seed } = generateRun(tested.plan, 0);
  const run = simulate(prepared, seed);
  expect(run.document.ineffectiveActions).toMatchObject([{ reason: 'budget' }]);
  expect([...reasonsOf(tested), ...reasonsOf(run)]).toEqual([]);
});

test('a stored run tells it first too', async () => {
  const { document } = simulate(prepare(blocked(), { fault: [DRAIN] }), 1);
  const path = join(temporaryFolder(), 'run.json');
  writeFileSync(path, JSON.stringify(document));
  for (const flags of [[], ['--verbose']])
    expect((await runCli(['explain', path, ...flags])).out).toMatch(/^The drain does not evict redis-0/);
  const { out } = await runCli(['explain', path, '--json']);
  expect(JSON.parse(out).ineffectiveActions).toEqual(document.ineffectiveActions);
});
