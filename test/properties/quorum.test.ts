import fc from 'fast-check';
import { expect, test } from 'vitest';
import { assertProperty, runOf } from '../../properties/index.ts';
import { defineCluster } from '../../src/index.ts';
import { propertiesNamed } from './propertiesNamed.ts';

const TIMERS = { downAfter: '1s', failoverTimeout: '3s' };

test('a master is ODOWN exactly if a quorum is cut off from it', () => {
  const property = fc.property(
    fc.integer({ min: 1, max: 3 }),
    fc.nat(3),
    fc.nat(),
    (quorum, cutOff, seed) => {
      const run = defineCluster({ ...TIMERS, quorum }).start({ seed });
      for (const sentinel of run.sentinels.slice(0, cutOff))
        run.inject({ partition: '@master', from: sentinel });
      run.advance('5s');
      expect(run.summary().reached.includes('odown')).toBe(cutOff >= quorum);
    },
  );
  assertProperty(property, { numRuns: 10, mustReach: ['odown'] });
});

test('ODOWN follows the reports under crashes, partitions and SENTINEL SET', () => {
  const properties = propertiesNamed(
    'odown-needs-quorum',
    'odown-follows-reports',
    'odown-within',
    'asks-while-down',
    'truthful-replies',
    'no-failover-without-odown',
  );
  const runs = runOf(defineCluster({ ...TIMERS, quorum: 2 }), {
    kinds: ['crash', 'partition', 'set'],
    minFaults: 2,
    untilMs: 8000,
    durationMs: 25_000,
  });
  assertProperty(properties, runs, { numRuns: 12, mustReach: ['odown'] });
});
