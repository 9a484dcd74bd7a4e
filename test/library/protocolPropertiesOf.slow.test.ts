import fc from 'fast-check';
import { expect, test } from 'vitest';
import { defineCluster } from '../../src/index.ts';
import { protocolPropertiesOf } from '../../src/properties.ts';

const TIMERS = { downAfter: '1s', failoverTimeout: '3s' };
const entriesOf = (definition, constraints = {}) =>
  Object.fromEntries(
    protocolPropertiesOf(defineCluster({ ...TIMERS, ...definition }), constraints).map((entry) => [
      entry.name,
      entry,
    ]),
  );
const crashes = entriesOf(
  {},
  { kinds: ['kill-master'], maxFaults: 1, untilMs: 0, durationMs: 4000, atEvents: false },
);

test('the properties share their runs, and a second seed of one property draws others', () => {
  const runsOf = (name, seed) =>
    fc
      .check(crashes[name]!.property, { seed, numRuns: 3, verbose: 2 })
      .executionSummary.map(({ value: [run] }) => run);
  const first = runsOf('one-leader-an-epoch', 1);
  expect(runsOf('odown-needs-quorum', 2).map((run) => first.indexOf(run))).toEqual([0, 1, 2]);
  expect(runsOf('one-leader-an-epoch', 3).map((run) => first.indexOf(run))).toEqual([-1, -1, -1]);
  expect(runsOf('one-leader-an-epoch', 1).map((run) => first.indexOf(run))).toEqual([0, 1, 2]);
});

test('a property that no run exercises says that it does not apply', () => {
  expect(crashes['tilt-lasts']!.title).toMatch(/^Does not apply: /);
  expect(crashes['tilt-lasts']!.notApplicable).toContain('tilt-lasts does not apply');
  expect(crashes['one-leader-an-epoch']!.notApplicable).toBeNull();
});

test('convergence fails if the first master has no masterauth', () => {
  const settings = { requirepass: 'tulip-bulb', masterauth: 'tulip-bulb', 'auth-pass': 'tulip-bulb' };
  const { convergence } = entriesOf({ settings, nodes: { 'redis-1': { masterauth: '' } } });
  const { errorInstance } = fc.check(convergence!.property, { seed: 1, endOnFailure: true });
  expect(String(errorInstance)).toMatch(/convergence: .*redis-1 is not connected/);
});
