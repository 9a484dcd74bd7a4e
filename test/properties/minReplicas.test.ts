import * as fc from 'fast-check';
import {
  around,
  assertProperty,
  between,
  coverBoth,
  drawnClusters,
  recordEvents,
} from 'sentinelsim/properties';
import { expect, test } from 'vitest';

// To test your own deployment, pass its path.
const clusters = drawnClusters();
const { own } = clusters;

/** A timer of Redis or Sentinel fires within 100 ms. The rest allows for a round trip and a write of the config file. */
const TICK_MS = 110;
/** The period of PING, of a Sentinel's questions to its peers, of INFO in a failover, and of a replica's ACK. */
const PERIOD_MS = 1000;
const TEST_TIMEOUT = { timeout: 300_000 };

/** The last ACK is up to a period old. Redis rounds the lag to seconds, and counts its replicas once a period. */
const [EARLY_MS, LATE_MS] = [PERIOD_MS + TICK_MS, 2 * PERIOD_MS + TICK_MS];

const isOff = own?.minReplicas === 0 || own?.maxLagSec === 0;

/** Fails unless the other servers agree with the first master, because any of them can become the master. */
function confirmOff() {
  const unequal = own?.unequal.filter((name) => name.startsWith('min-replicas-'));
  expect(unequal, 'the limit is off on the first master, but the servers differ').toEqual([]);
  return 'min-replicas-to-write is off, so the master refuses no write and nothing limits the loss';
}

test(
  'writes are accepted ⇔ replicas within min-replicas-max-lag ≥ min-replicas-to-write',
  TEST_TIMEOUT,
  ({ skip }) => {
    if (isOff) skip(confirmOff());
    const cases = clusters.cases(({ minReplicas, replicas }) => ({ good: around(minReplicas, replicas) }));
    const property = fc.property(cases, (drawn) => {
      const { good, minReplicas } = drawn;
      const [earliestMs, latestMs] = [1000 * drawn.maxLagSec - EARLY_MS, 1000 * drawn.maxLagSec + LATE_MS];
      const { run, master, replicas, startMs } = clusters.start(drawn);
      // Each write of the clients adds a key.
      const acceptsWrites = () => {
        const { keys } = run.server(master);
        run.advance('1s');
        return run.server(master).keys > keys;
      };
      if (minReplicas > 0) coverBoth(run, 'good replicas ≥ min-replicas-to-write', good >= minReplicas);
      const refusals = recordEvents(run, 'writes-refused');
      run.inject({ pause: replicas.slice(good) });
      run.advance(latestMs);

      expect(acceptsWrites(), `${master} accepts writes with ${good} good replicas`).toBe(
        good >= minReplicas,
      );
      expect(refusals.length > 0).toBe(good < minReplicas);
      if (good >= minReplicas) return;
      expect(refusals[0].atMs - startMs).within(earliestMs, latestMs);
      run.inject({ resume: replicas.slice(good, minReplicas) });
      run.advance(2 * (PERIOD_MS + TICK_MS));
      expect(acceptsWrites()).toBe(true);
    });
    assertProperty(property, { mustReach: ['writes-refused'] });
  },
);

test('a partitioned master loses the writes of min-replicas-max-lag', TEST_TIMEOUT, ({ skip }) => {
  if (own?.sharesAddress) skip('no partition can separate servers that share an address');
  if (isOff) skip(confirmOff());
  const cases = clusters.cases(({ replicas }) => ({ minReplicas: between(1, replicas) }));
  const property = fc.property(cases, (drawn) => {
    const [earliestMs, latestMs] = [1000 * drawn.maxLagSec - EARLY_MS, 1000 * drawn.maxLagSec + LATE_MS];
    const { run, master, eventually } = clusters.start(drawn);
    run.inject({ partition: master });
    run.waitFor('+switch-master', eventually);
    run.advance(latestMs);
    run.inject({ crash: master });
    run.advance('1s');

    // The client beside the master writes every 100 ms. Each of the two clients may have a write under way.
    expect(run.summary().lostWrites).within(earliestMs / 100 - 2, latestMs / 100 + 2);
  });
  assertProperty(property, { mustReach: ['lost-writes'] });
});

test('a master refuses writes exactly while it lacks good replicas', TEST_TIMEOUT, ({ skip }) => {
  if (isOff) skip(confirmOff());
  const properties = ['acknowledged-with-good-replicas', 'fenced-in-time', 'refused-for-a-reason'];
  assertProperty(properties, clusters.randomRuns(['partition', 'pause', 'config-set']), {
    mustReach: ['writes-refused'],
  });
});
