import fc from 'fast-check';
import { expect, test } from 'vitest';
import { assertProperty, runOf } from '../../properties/index.ts';
import { defineCluster } from '../../src/index.ts';
import { propertiesNamed } from './propertiesNamed.ts';

const TIMERS = { downAfter: '1s', failoverTimeout: '3s' };

test('min-replicas-max-lag limits the writes that a partition loses', () => {
  const property = fc.property(fc.integer({ min: 2, max: 6 }), fc.nat(), (lagSec, seed) => {
    const run = defineCluster({ ...TIMERS, minReplicasToWrite: 1, minReplicasMaxLag: `${lagSec}s` }).start({
      seed,
    });
    run.inject({ partition: '@master', for: '12s' });
    run.advance('45s');
    // The client beside the master writes ten times a second.
    expect(run.summary().lostWrites).toBeLessThanOrEqual(10 * (lagSec + 2.2));
  });
  assertProperty(property, { numRuns: 5, mustReach: ['lost-writes', 'writes-refused'] });
});

test('a master refuses writes exactly while it lacks good replicas', () => {
  const properties = propertiesNamed(
    'acknowledged-with-good-replicas',
    'fenced-in-time',
    'refused-for-a-reason',
  );
  const runs = runOf(defineCluster({ ...TIMERS, minReplicasToWrite: 1, minReplicasMaxLag: '2s' }), {
    kinds: ['partition', 'pause', 'config-set'],
    minFaults: 2,
    untilMs: 8000,
    durationMs: 25_000,
  });
  assertProperty(properties, runs, { numRuns: 12, mustReach: ['writes-refused'] });
});
