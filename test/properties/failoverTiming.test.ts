import * as fc from 'fast-check';
import { assertProperty, between, coverBoth, drawnClusters } from 'sentinelsim/properties';
import { expect, test } from 'vitest';

// To test your own deployment, pass its path.
const clusters = drawnClusters();
const { own } = clusters;

/** A timer of Redis or Sentinel fires within 100 ms. The rest allows for a round trip and a write of the config file. */
const TICK_MS = 110;
/** The period of PING, of a Sentinel's questions to its peers, of INFO in a failover, and of a replica's ACK. */
const PERIOD_MS = 1000;
const TEST_TIMEOUT = { timeout: 300_000 };

/** Sentinel adds a random delay of up to this to the start of an attempt. */
const DESYNC_MS = 1000;

test(
  'SDOWN takes down-after plus at most a PING period, and a promotion at most an INFO period',
  TEST_TIMEOUT,
  () => {
    const property = fc.property(clusters.cases(), (drawn) => {
      const { downAfterMs } = drawn;
      const { run, master, startMs, eventually } = clusters.start(drawn);
      run.inject({ pause: master });
      const sdown = run.waitFor('+sdown');
      const elected = run.waitFor('+elected-leader', eventually);
      const promoted = run.waitFor('+promoted-slave');

      expect(sdown.atMs - startMs).within(downAfterMs - TICK_MS, downAfterMs + PERIOD_MS + 2 * TICK_MS);
      // The selection and REPLICAOF NO ONE each take a tick, which is at least 50 ms.
      expect(promoted.atMs - elected.atMs).within(2 * 50, PERIOD_MS + 4 * TICK_MS);
      expect(run.server(promoted.subject).role).toBe('master');
    });
    assertProperty(property, { mustReach: ['failover'] });
  },
);

test(
  'a candidate gives up after min(failover-timeout, 10 s), and retries after 2 × failover-timeout',
  TEST_TIMEOUT,
  ({ skip }) => {
    if (own && own.quorum > own.sentinels / 2)
      skip('the quorum is a majority, so no minority starts an election');
    const cases = clusters.cases(() => ({ quorum: fc.constant(1) })).filter(({ sentinels }) => sentinels > 1);
    const property = fc.property(cases, (drawn) => {
      const [electionMs, retryMs] = [Math.min(drawn.failoverTimeoutMs, 10_000), 2 * drawn.failoverTimeoutMs];
      const { run, master, sentinels } = clusters.start(drawn);
      if (!own) coverBoth(run, 'failover-timeout < 10 s', drawn.failoverTimeoutMs < 10_000);
      run.inject({ crash: [master, ...sentinels.slice(drawn.quorum)] });
      const first = run.waitFor('+try-failover');
      const aborted = run.waitFor('-failover-abort-not-elected', { node: first.node });
      const second = run.waitFor('+try-failover', { where: ({ epoch }) => epoch > first.epoch });

      expect(aborted.atMs - first.atMs).within(electionMs, electionMs + DESYNC_MS + TICK_MS);
      expect(second.atMs - first.atMs).within(retryMs, retryMs + DESYNC_MS + TICK_MS);
      expect(second.epoch).toBe(first.epoch + 1);
    });
    assertProperty(property, { numRuns: 50, mustReach: ['aborted-failover'] });
  },
);

test(
  'the write downtime of a crash = detection + agreement + election + promotion + replicas + client',
  TEST_TIMEOUT,
  ({ skip }) => {
    if (own && own.minReplicas >= own.replicas)
      skip('min-replicas-to-write needs every replica, so writes wait for the old master');
    const cases = clusters.cases(({ replicas }) => ({ minReplicas: between(0, replicas - 1) }));
    const property = fc.property(cases, (drawn) => {
      const { downAfterMs, minReplicas, parallelSyncs } = drawn;
      // The leader repoints parallel-syncs replicas, and needs up to two INFO replies to see that they are done.
      const rounds = Math.ceil(minReplicas / parallelSyncs);
      const terms = [
        // The time counts from the last reply, or from the first PING without one.
        {
          conditions: ['detection'],
          minMs: downAfterMs - PERIOD_MS - TICK_MS,
          maxMs: downAfterMs + PERIOD_MS + TICK_MS,
        },
        { conditions: ['agreement'], minMs: 0, maxMs: PERIOD_MS + 2 * TICK_MS },
        { conditions: ['election'], minMs: 0, maxMs: 2 * TICK_MS },
        { conditions: ['promotion'], minMs: 50, maxMs: PERIOD_MS + 4 * TICK_MS },
        {
          conditions: ['replica-not-repointed', 'replica-connecting', 'replica-lag'],
          minMs: 0,
          maxMs: rounds * 2 * (PERIOD_MS + TICK_MS),
        },
        // The client may ask a Sentinel that is down, or that has yet to get the leader's next hello.
        {
          conditions: ['old-answer', 'sentinel-timeout', 'reconnect', 'write-interval', 'other'],
          minMs: 0,
          maxMs: 2 * PERIOD_MS + 2 * TICK_MS,
        },
      ];
      const maxMs = terms.reduce((sum, term) => sum + term.maxMs, 0);
      const { run, master } = clusters.start(drawn);
      if (!own) coverBoth(run, 'writes need a replica', minReplicas > 0);
      run.inject({ crash: master });
      run.advance(maxMs);
      const summary = run.summary();
      // A split vote adds the time to the next attempt, and a second leader another promotion.
      fc.pre(!summary.reached.includes('split-vote') && summary.elections <= 1);

      const parts = summary.breakdown?.parts ?? [];
      let sumMs = 0;
      for (const term of terms) {
        const ms = parts
          .filter(({ condition }) => term.conditions.includes(condition))
          .reduce((sum, part) => sum + part.ms, 0);
        expect(ms, term.conditions.join(' + ')).within(term.minMs, term.maxMs);
        sumMs += ms;
      }
      // Each part is rounded to milliseconds.
      expect(summary.downtimeMs, parts.map(({ condition }) => condition).join(' + ')).closeTo(
        sumMs,
        parts.length,
      );
    });
    assertProperty(property, { numRuns: 50, mustReach: ['failover'] });
  },
);

test(
  'whatever faults came and went, the next crash is failed over within the bound of the first',
  TEST_TIMEOUT,
  () => {
    const cases = clusters.cases(({ downAfterMs, sentinels, replicas }) => ({
      faults: fc.array(
        fc.record({
          kind: fc.constantFrom('crash', 'shutdown', 'pause', 'partition'),
          node: between(0, sentinels + replicas),
          waitMs: between(0, downAfterMs + 4000),
          forMs: between(500, 2 * downAfterMs + 10_000),
        }),
        { minLength: 1, maxLength: 4 },
      ),
    }));
    const property = fc.property(cases, (drawn) => {
      const { run, master, replicas, sentinels } = clusters.start(drawn);
      const nodes = [master, ...replicas, ...sentinels];
      for (const { kind, node, waitMs, forMs } of drawn.faults) {
        const name = nodes[node];
        const faults = {
          crash: { crash: name },
          shutdown: { shutdown: name },
          pause: { pause: name },
          partition: { partition: name },
        };
        run.inject({ ...faults[kind], for: `${forMs}ms` });
        run.advance(`${waitMs}ms`);
      }
      // A start has no effect on a node that is still shutting down, so each gets another.
      run.advance(`${Math.max(...drawn.faults.map(({ forMs }) => forMs)) + 30_000}ms`);
      run.inject({ start: nodes });

      const { trial, survives, isSpoilt } = run.nextCrash();
      expect(trial).toBeTruthy();
      expect(isSpoilt).toBe(false);
      // Without the old master, min-replicas-to-write may need more replicas than are left.
      expect(survives).toBe(drawn.minReplicas < drawn.replicas);
      // A split vote adds the time to the next attempt.
      fc.pre(trial?.splitVotes === 0);
      // Detection, agreement, election and promotion, as above.
      expect(trial?.failoverMs).within(0, drawn.downAfterMs + 3 * PERIOD_MS + 9 * TICK_MS);
    });
    assertProperty(property, { numRuns: 20, mustReach: ['failover'] });
  },
);

test('each step of a failover comes in time under crashes and pauses', TEST_TIMEOUT, () => {
  const properties = [
    'sdown-within',
    'failover-starts',
    'election-within',
    'promotion-within',
    'promoted-soon',
    'switch-within',
    'sentinel-keeps-periods',
    'role-change-has-cause',
  ];
  assertProperty(properties, clusters.randomRuns(['crash', 'pause']), { mustReach: ['failover'] });
});
