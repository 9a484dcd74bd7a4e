import fc from 'fast-check';
import { expect, test } from 'vitest';
import { defineCluster, parseScenario, prepare, simulate } from '../../../src/index.ts';
import { propertiesOf } from '../../../src/properties.ts';
import { forAllFaults, withCluster } from '../../../src/testing.ts';

const checkOnce = ({ property }) => fc.check(property, { numRuns: 1 });
const cluster = defineCluster({ settings: { maxclients: 50 } });
const notChecked = expect.arrayContaining([
  expect.objectContaining({ text: expect.stringContaining('maxclients') }),
]);

test('one run answers for all faults, and its counterexample fails when replayed', () => {
  // A master crash, which is the first fault, stays below both limits.
  const [tight, loose] = propertiesOf(cluster, ['downtime within 15s', 'downtime within 60s']).slice(-2);
  const [run] = checkOnce(tight).counterexample;
  expect(simulate(parseScenario(fc.stringify(run)), run.seed).verdict).toBe('FAIL');
  expect(checkOnce(loose).failed).toBe(false);
  expect(loose.knownFailures).toEqual(notChecked);
});

test('the timeline of a scenario is checked too', () => {
  const target = prepare('example:basic', { fault: ['crash @sentinels', 'crash redis-1'] });
  expect(checkOnce(propertiesOf(target).find(({ name }) => name === 'takes-over')).failed).toBe(true);
});

test('a threshold does not pass on a timeline that is cut short', () => {
  const target = parseScenario(
    'deployment: example:basic\nduration: 2s\ntimeline: [{ at: 1s, pause: redis-2, for: 9s }]',
  );
  const { errorInstance } = checkOnce(propertiesOf(target, ['downtime within 60s']).at(-1));
  expect(errorInstance.message).toContain('INCONCLUSIVE: the run ends before');
});

test('tests of applications learn what is not checked', async () => {
  expect(await withCluster(cluster, (each) => each.result().knownFailures)).toEqual(notChecked);
  expect((await forAllFaults(cluster, { numRuns: 1, kinds: ['crash'] }, () => {})).knownFailures).toEqual(
    notChecked,
  );
});

test('a known failure fails one property, whose message has the option that accepts it', () => {
  const failing = (...args) =>
    propertiesOf(...args)
      .map(checkOnce)
      .filter(({ failed }) => failed);
  const [{ errorInstance }, ...others] = failing(cluster);
  expect(others).toEqual([]);
  const allow = JSON.parse(/allow: (\[.*\])/.exec(errorInstance.message)[1]);
  expect(allow).toContain('not-checked/maxclients');
  expect(failing(cluster, [], { allow })).toEqual([]);
  expect(defineCluster({ from: cluster, allow }).knownFailures).toEqual([]);
});
