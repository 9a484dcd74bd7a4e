import fc from 'fast-check';
import { expect, test } from 'vitest';
import { assertProperty, runOf } from '../../properties/index.ts';
import { defineCluster } from '../../src/index.ts';
import { propertiesNamed } from './propertiesNamed.ts';

const TIMERS = { downAfter: '1s', failoverTimeout: '3s' };

test('a leader needs a majority, even with a quorum of 1', () => {
  const property = fc.property(fc.nat(2), fc.nat(), (lost, seed) => {
    const run = defineCluster({ ...TIMERS, quorum: 1 }).start({ seed });
    run.inject({ crash: ['@master', ...run.sentinels.slice(0, lost)] });
    run.advance('30s');
    expect(run.sentinel('sentinel-3').currentEpoch).toBeGreaterThan(0);
    expect(run.summary().elections > 0).toBe(lost < 2);
  });
  assertProperty(property, { numRuns: 10, mustReach: ['election', 'aborted-failover'] });
});

test('an epoch has one vote for each Sentinel and at most one leader', () => {
  const properties = propertiesNamed(
    'one-vote-an-epoch',
    'one-leader-an-epoch',
    'election-needs-majority',
    'majority-elects',
    'lone-candidate-elected',
    'epochs-grow',
    'restart-remembers',
  );
  const runs = runOf(defineCluster({ ...TIMERS, sentinels: 3 }), {
    kinds: ['crash', 'partition'],
    minFaults: 2,
    untilMs: 8000,
    durationMs: 25_000,
  });
  assertProperty(properties, runs, { numRuns: 15, mustReach: ['second-election'] });
});
