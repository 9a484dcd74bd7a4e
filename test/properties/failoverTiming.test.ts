import fc from 'fast-check';
import { expect, test } from 'vitest';
import { assertProperty, runOf } from '../../properties/index.ts';
import { defineCluster } from '../../src/index.ts';
import { propertiesNamed } from './propertiesNamed.ts';

const TIMERS = { downAfter: '1s', failoverTimeout: '3s' };

test('a paused master is marked as down within one PING period after down-after', () => {
  const property = fc.property(fc.integer({ min: 1000, max: 5000 }), fc.nat(), (downAfter, seed) => {
    const run = defineCluster({ ...TIMERS, downAfter }).start({ seed });
    run.inject({ pause: '@master' });
    expect(run.waitFor('+sdown', { within: downAfter + 1300 }).atMs).toBeGreaterThan(downAfter - 1);
    expect(run.server(run.waitFor('+switch-master').to).role).toBe('master');
  });
  assertProperty(property, { numRuns: 8, mustReach: ['failover'] });
});

test('each step of a failover comes in time, and writes resume', () => {
  const properties = propertiesNamed(
    'sdown-within',
    'failover-starts',
    'election-within',
    'promotion-within',
    'promoted-soon',
    'switch-within',
    'sentinel-keeps-periods',
    'role-change-has-cause',
    'writes-resume',
  );
  const runs = runOf(defineCluster({ ...TIMERS, replicas: 2 }), {
    kinds: ['crash', 'pause'],
    maxFaults: 2,
    untilMs: 8000,
    durationMs: 100_000,
  });
  assertProperty(properties, runs, { numRuns: 12, mustReach: ['failover'] });
});
