import fc from 'fast-check';
import { expect, test } from 'vitest';
import { SITUATION_NAMES } from '../../src/domain/metrics/situations.ts';
import { defineCluster } from '../../src/index.ts';
import { assertProperty, runOf } from '../../src/properties.ts';

function errorOf(options, faults, mustReach) {
  const cluster = defineCluster({ downAfter: '1s', failoverTimeout: '3s', ...options });
  const property = fc.property(fc.noBias(fc.nat()), (seed) => {
    const run = cluster.start({ seed });
    for (const fault of faults) run.inject(fault);
    run.advance('15s');
  });
  try {
    assertProperty(property, { seed: 1, numRuns: 3, maxRuns: 3, mustReach: [mustReach] });
  } catch (error) {
    return error.message;
  }
}

test.each([
  ['a slow detection', { downAfter: '14950ms' }, ['crash @master'], 'failover', /the run ends before/],
  ['no fault', {}, [], 'failover', /No fault has begun/],
  ['a short fault', {}, ['pause @master for 200ms'], 'failover', /no Sentinel marked a master as down/],
  ['no quorum', {}, ['crash sentinel-1,sentinel-2,redis-1'], 'odown', /In 3, a Sentinel marked.*quorum/s],
  [
    'no majority',
    { quorum: 1 },
    ['crash sentinel-1,sentinel-2,redis-1'],
    'failover',
    /odown \(3\).*majority/s,
  ],
  ['no replica', {}, ['crash @master,@replicas'], 'failover', /aborted-failover \(3\).*replica/s],
  [
    'priority 0',
    { settings: { 'replica-priority': 0 } },
    ['crash @master'],
    'failover',
    /No failover is possible.*\nFix: .*priority/s,
  ],
  ['a dead master', {}, ['crash @master'], 'two-masters', /failover \(3\).*it takes an old master/s],
  ['no pause', {}, ['crash @master'], 'tilt', /it takes a Sentinel that is paused/],
])(
  'with %s, the error says what stopped the runs, and asks for no more',
  (_, options, faults, situation, reason) => {
    const message = errorOf(options, faults, situation);
    expect(message).toMatch(reason);
    expect(message).not.toMatch(/Runs/);
  },
);

test.each(SITUATION_NAMES)('without a fault, no further run is advised for %s', (situation) => {
  expect(errorOf({}, [], situation)).toMatch(/\nFix: inject one/);
});

test('it asks for more runs if the situation is a matter of chance', () => {
  expect(errorOf({}, ['crash @master'], 'split-vote')).toMatch('Fix: raise maxRuns');
});

test('it explains drawn runs of a cluster that cannot promote a replica', () => {
  const runs = runOf(defineCluster({ downAfter: '1s', settings: { 'replica-priority': 0 } }), {
    kinds: ['crash'],
  });
  const options = { seed: 1, numRuns: 10, maxRuns: 10, mustReach: ['failover'] };
  expect(() => assertProperty('one-leader-an-epoch', runs, options)).toThrow(
    /aborted-failover.*No failover is possible: [^\n]*\nFix: [^\n]*priority/s,
  );
});
