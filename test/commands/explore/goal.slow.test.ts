import { expect, test } from 'vitest';
import { DEFAULT_TEST, testSetupOf } from '../../../src/cli/testSetup.ts';
import { describeGoal } from '../../../src/commands/explore/goal/describeGoal.ts';
import { repetitionsAfter } from '../../../src/commands/explore/goal/nearThresholds.ts';
import { searchGoal } from '../../../src/commands/explore/goal/searchGoal.ts';
import { prepare } from '../../../src/index.ts';
import { runCli } from '../../support/cli.ts';
import { NO_WORKER } from '../../support/commandHost.ts';
import { searchTest } from '../../support/judging.ts';
import { IN_EVERY_SHARE, runShareOfTests } from '../../support/share.ts';
import { temporaryFolder } from '../../support/temporaryFolder.ts';

runShareOfTests(9);

const SMALL = ['example:basic', '--workers', '1'];
const explored = (thresholds: string[], ...args: string[]) =>
  runCli([
    'explore',
    ...SMALL,
    '--out',
    temporaryFolder(),
    ...thresholds.flatMap((text) => ['--require', text]),
    ...args,
  ]);

test('changes one setting to a round value with a margin, and keeps the keys of a study', async () => {
  const { status, out } = await explored(['no failover when pause @master for 8s'], '--json');
  const { goalSearch, recommended, variants, advice, schema } = JSON.parse(out);
  const change = { name: 'down-after-milliseconds', value: '10000' };
  expect([status, schema, goalSearch.changes]).toEqual([0, 'sentinelsim/study/1', [change]]);
  expect(variants.find(({ name }) => name === recommended).settings).toMatchObject([change]);
  expect(advice).toEqual([{ setting: change.name, direction: 'raise' }]);
  expect(goalSearch.edits[0].at.map(({ line }) => line)).toEqual([3, 3, 3]);
  expect(goalSearch.costs[0]).toContain('write downtime from');
});

test('names only the thresholds that conflict', { tags: 'long' }, async () => {
  const conflict = ['failover within 4s when crash @master', 'no failover when pause @master for 4s'];
  const { status, out } = await explored([...conflict, 'lostWrites atMost 500'], '--md');
  expect(status).toBe(1);
  expect(out.split('**')[2]).toMatch(/^ "failover within 4s[^"]*" and "no failover[^"]*" conflict/);
});

test('limits lost writes with min-replicas-to-write, and not by never failing over', async () => {
  const { out } = await explored(
    ['lostWrites atMost 80 when partition @master for 20s'],
    '--change',
    'min-replicas-to-write=0',
  );
  expect(out).toMatch(/^PASS .* does not meet .*\n +Set min-replicas-to-write to 1 to meet/);
});

test('advises a down-after of 1 s or less only as a last resort, and with the warning of check', async () => {
  const { out } = await explored(['failover within 2800ms when crash @master'], '--md');
  expect(out).toMatch(
    /Set down-after-milliseconds to (500 ms|1 s).*last resort.*check then also reports down-after-too-short/s,
  );
});

test('recommends no variant that lacks a needed repair', async () => {
  const { status, out } = await explored(['downtime within 60s'], '--change', 'replica-priority=0', '--json');
  expect([status, JSON.parse(out)]).toMatchObject([
    0,
    {
      recommended: null,
      goalSearch: { needsRepairs: true, commandLacks: [expect.stringContaining('replica-priority')] },
    },
  ]);
});

test('repeats only the faults that came near a threshold', async () => {
  const require = ['lostWrites atMost 50', 'downtime within 60s'];
  const tested = await searchTest(prepare('example:basic'), { require });
  const { count, narrow } = repetitionsAfter(tested);
  const { requirements, space } = narrow(tested.plan);
  expect(count).toBeGreaterThan(0);
  expect(requirements).toMatchObject([{ text: require[0] }]);
  expect(new Set(space.cases.map(({ kind }) => kind))).toEqual(new Set(['partition']));
});

test('lowers a failover-timeout with which a split vote costs many times the goal', async () => {
  const { out } = await explored(
    ['failover within 9s when crash @master'],
    '--change',
    'failover-timeout=3m',
    '--md',
  );
  expect(out).toMatch(/^\*\*PASS: .*\*\* Set failover-timeout to 10 s.*split vote takes at least 6 min/s);
});

test('the nearest result meets the first threshold, whichever that is', async () => {
  const [fast, calm] = ['failover within 4s when crash @master', 'no failover when pause @master for 6s'];
  for (const thresholds of [
    [fast, calm],
    [calm, fast],
  ]) {
    const { out } = await explored(thresholds);
    expect(out).toContain(`✓ ${thresholds[0]}`);
    expect(out).toContain(`✗ ${thresholds[1]}`);
  }
});

test('an interruption keeps the best settings so far', async () => {
  const stop = new AbortController();
  const require = ['no failover when pause @master for 8s'];
  const result = await searchGoal(prepare('example:basic'), [], {
    seed: 1,
    setupOf: (seed) =>
      testSetupOf({ ...DEFAULT_TEST, require, seed, workers: 1 }, NO_WORKER, () => {}, stop.signal),
    isOver: () => stop.signal.aborted,
    onCandidate: () => stop.abort(),
  });
  expect(describeGoal(result, 'stopped')).toMatchObject({
    verdict: 'INCONCLUSIVE',
    changes: [{ name: 'down-after-milliseconds', value: '10000' }],
  });
});

test('recommends the current settings when they meet the goal', IN_EVERY_SHARE, async () => {
  const { status, out } = await explored(['no failover when pause @master for 1s'], '--json');
  expect([status, JSON.parse(out)]).toMatchObject([
    0,
    {
      decision: 'requirement',
      recommended: 'current',
      advice: [],
      variants: [{ name: 'current', isRecommended: true }],
      goalSearch: { changes: [] },
    },
  ]);
});
