import * as fc from 'fast-check';
import { assertProperty, between, coverBoth, drawnClusters, recordEvents } from 'sentinelsim/properties';
import { expect, test } from 'vitest';

// To test your own deployment, pass its path.
const clusters = drawnClusters();
const { own } = clusters;

const TEST_TIMEOUT = { timeout: 300_000 };

/** Redis frees its backlog in blocks of this size. */
const BLOCK_BYTES = 16_384;

test(
  'the highest offset is promoted, and min(parallel-syncs, other replicas) follow it at a time',
  TEST_TIMEOUT,
  ({ skip }) => {
    if (own?.sharesAddress) skip('no partition can separate servers that share an address');
    if (own?.replicas === 1) skip('there is only one replica');
    if (own?.unequal.includes('replica-priority')) skip('replica-priority decides before the offset');
    const cases = clusters.cases(({ replicas }) => ({ ahead: between(0, replicas - 1) }));
    const property = fc.property(cases, (drawn) => {
      const { run, master, replicas, eventually } = clusters.start(drawn);
      const behind = replicas.filter((_, index) => index !== drawn.ahead);
      if (behind.length > 0) coverBoth(run, 'the first replica is ahead', drawn.ahead === 0);
      if (!own && behind.length > 0)
        coverBoth(run, 'parallel-syncs < other replicas', drawn.parallelSyncs < behind.length);
      const leaders = recordEvents(run, '+elected-leader');
      const syncing = new Set();
      let mostSyncing = 0;
      run.on(
        '+slave-reconf-sent',
        ({ subject }) => (mostSyncing = Math.max(mostSyncing, syncing.add(subject).size)),
      );
      run.on('+slave-reconf-done', ({ subject }) => syncing.delete(subject));
      for (const replica of behind) run.inject({ partition: replica, from: master });
      run.advance('500ms');
      run.inject({ crash: master });

      expect(run.waitFor('+selected-slave', eventually).subject).toBe(replicas[drawn.ahead]);
      run.waitFor('+failover-end');
      // The limit applies to each leader, and the leader of a later epoch can overtake the first.
      fc.pre(leaders.length === 1);
      expect(mostSyncing).toBe(Math.min(drawn.parallelSyncs, behind.length));
    });
    assertProperty(property, { mustReach: ['partial-resync'] });
  },
);

test('a resync is partial ⇔ missed bytes ≤ repl-backlog-size', TEST_TIMEOUT, ({ skip }) => {
  if (own?.sharesAddress) skip('no partition can separate servers that share an address');
  if (own && own.minReplicas >= own.replicas)
    skip('min-replicas-to-write needs every replica, so none misses a write');
  const cases = clusters.cases(() => ({ cutMs: between(200, 4000), minReplicas: fc.constant(0) }));
  const property = fc.property(cases, (drawn) => {
    const { backlogBytes } = drawn;
    // This load fills the backlog in two seconds.
    const { run, master, replicas } = clusters.start(drawn, {
      load: `${Math.ceil(backlogBytes / 2048)}kb/s`,
    });
    const [replica] = replicas;
    run.inject({ partition: replica, from: master, for: drawn.cutMs });
    run.inject({ command: [master, 'CLIENT', 'KILL', 'TYPE', 'replica'] });
    run.advance(drawn.cutMs);
    run.inject({ command: [replica, 'CLIENT', 'KILL', 'TYPE', 'master'] });
    run.waitFor('replica-link-lost', { node: replica });
    const { offset } = run.server(replica);
    const missedBytes = () => run.server(master).offset - offset;
    const missedAtFirst = missedBytes();
    const { event } = run.waitFor(['partial-resync', 'full-resync-needed']);

    if (coverBoth(run, 'the resync is partial', event === 'partial-resync'))
      expect(missedAtFirst).toBeLessThanOrEqual(backlogBytes + BLOCK_BYTES);
    else expect(missedBytes()).toBeGreaterThan(backlogBytes);
  });
  assertProperty(property);
});

test('replicas have what their offsets, INFO and WAIT say', TEST_TIMEOUT, () => {
  const properties = [
    'same-data-at-the-same-offset',
    'in-step-with-its-master',
    'partial-resync-if-covered',
    'history-is-kept',
    'replication-keeps-periods',
    'truthful-info',
    'truthful-wait',
  ];
  assertProperty(properties, clusters.randomRuns(['crash', 'partition', 'client-kill'], { wait: 1 }), {
    mustReach: ['partial-resync', 'full-resync'],
  });
});
