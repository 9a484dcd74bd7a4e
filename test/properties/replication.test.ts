import fc from 'fast-check';
import { expect, test } from 'vitest';
import { assertProperty, runOf } from '../../properties/index.ts';
import { defineCluster } from '../../src/index.ts';
import { propertiesNamed } from './propertiesNamed.ts';

const TIMERS = { downAfter: '1s', failoverTimeout: '3s' };

test('the replica with the highest offset is promoted, and the other continues from its backlog', () => {
  const property = fc.property(
    fc.shuffledSubarray(['redis-2', 'redis-3'], { minLength: 2 }),
    fc.nat(),
    ([ahead, behind], seed) => {
      const run = defineCluster(TIMERS).start({ seed });
      run.inject({ partition: behind, from: '@master' });
      run.advance('2s');
      expect(run.server(behind).offset).toBeLessThan(run.server(ahead).offset);
      run.inject({ crash: '@master' });
      expect(run.waitFor('partial-resync').node).toBe(behind);
      expect(run.server(behind).master).toBe(ahead);
    },
  );
  assertProperty(property, { numRuns: 6, mustReach: ['partial-resync'] });
});

test('replicas have what their offsets, INFO and WAIT say', () => {
  const properties = propertiesNamed(
    'same-data-at-the-same-offset',
    'in-step-with-its-master',
    'partial-resync-if-covered',
    'history-is-kept',
    'replication-keeps-periods',
    'truthful-info',
    'truthful-wait',
  );
  const runs = runOf(defineCluster({ ...TIMERS, wait: 1 }), {
    kinds: ['crash', 'partition', 'client-kill'],
    minFaults: 2,
    untilMs: 8000,
    durationMs: 25_000,
  });
  assertProperty(properties, runs, { numRuns: 10, mustReach: ['partial-resync', 'full-resync'] });
});
