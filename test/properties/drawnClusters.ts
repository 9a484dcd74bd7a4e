/** The settings over which the protocol's guarantees are tested. Copy this file along with any test that imports it. */
import * as fc from 'fast-check';
import { defineCluster } from 'sentinelsim';
import { runOf } from 'sentinelsim/properties';
import { expect } from 'vitest';

/** A timer of Redis or Sentinel fires within 100 ms. The rest allows for a round trip and a write of the config file. */
export const TICK_MS = 110;
/** The period of PING, of a Sentinel's questions to its peers, of INFO in a failover, and of a replica's ACK. */
export const PERIOD_MS = 1000;
/** Votes can split in any attempt, so no formula limits the time of an election. This allows for at least 20 attempts. */
export const EVENTUALLY = { within: '130m' };
export const TEST_TIMEOUT = { timeout: 300_000 };

export const between = (min, max) => fc.noBias(fc.integer({ min, max }));

/** A count up to `max`. Two in three are at the threshold or one below it. */
export const around = (threshold, max) => {
  const edge = between(Math.max(0, threshold - 1), threshold);
  return fc.oneof(between(0, max), edge, edge);
};

/** Four in five are at most `small`, because a run costs in proportion to its timers and connections. */
const mostlySmall = (min, small, max) =>
  fc.noBias(
    fc.oneof(
      { weight: 24, arbitrary: between(min, small) },
      { weight: 5, arbitrary: between(small, max) },
      { weight: 1, arbitrary: fc.constant(max) },
    ),
  );

/** `more` adds or replaces arbitraries, which may depend on the other settings. */
export const settings = (more = (_drawn) => ({})) =>
  fc
    .tuple(mostlySmall(1, 4, 7), mostlySmall(1, 3, 5))
    .chain(([sentinels, replicas]) =>
      fc.record({
        sentinels: fc.constant(sentinels),
        replicas: fc.constant(replicas),
        quorum: between(1, sentinels),
        downAfter: mostlySmall(1000, 2000, 30_000),
        failoverTimeout: mostlySmall(3000, 6000, 180_000),
        minReplicas: between(0, replicas),
        // With a lag of 1 s, a healthy master refuses some writes (R-MINREP-10).
        maxLagSec: mostlySmall(2, 4, 10),
        parallelSyncs: between(1, 4),
        backlogKb: between(64, 4096),
        afterFailover: between(0, 3).map((rank) => rank === 3),
        seed: fc.noShrink(between(0, 1_000_000)),
      }),
    )
    .chain((drawn) => fc.record(more(drawn)).map((added) => ({ ...drawn, ...added })));

const clusterWith = (drawn, options) =>
  defineCluster({
    sentinels: drawn.sentinels,
    replicas: drawn.replicas,
    quorum: drawn.quorum,
    downAfter: drawn.downAfter,
    failoverTimeout: drawn.failoverTimeout,
    minReplicasToWrite: drawn.minReplicas,
    minReplicasMaxLag: `${drawn.maxLagSec}s`,
    settings: { 'parallel-syncs': drawn.parallelSyncs, 'repl-backlog-size': `${drawn.backlogKb}kb` },
    ...options,
  });

/** Runs with overlapping faults of these kinds, which last long enough to detect two failures in a row. */
export const randomRuns = (kinds, options = {}) =>
  settings().chain((drawn) =>
    runOf(clusterWith(drawn, options), {
      kinds,
      minFaults: 2,
      untilMs: drawn.downAfter + 4000,
      durationMs: 2 * drawn.downAfter + 12_000,
    }),
  );

function isHealthy(run) {
  const master = run.currentMaster();
  const follows = (view) => view.node === master || (view.master === master && view.link === 'up');
  const agrees = (view) => view.master === master && view.flags.join() === 'master';
  return (
    run.servers.every((name) => follows(run.server(name))) &&
    run.sentinels.every((name) => agrees(run.sentinel(name)))
  );
}

/** A healthy cluster. With `afterFailover`, its first master has crashed and has come back as a replica. */
export function start(drawn, options = {}) {
  const run = clusterWith(drawn, options).start({ seed: drawn.seed });
  if (drawn.afterFailover) {
    run.inject({ crash: '@master' });
    const { from, to } = run.waitFor('+switch-master', EVENTUALLY);
    run.inject({ start: from });
    for (let seconds = 0; seconds < 300 && !isHealthy(run); seconds++) run.advance('1s');
    // Until its next INFO, a Sentinel takes the old master for a master, and could undo its promotion (S-ROLE-5).
    run.advance(10_000 + TICK_MS);
    expect(isHealthy(run), `healthy after the failover to ${to}`).toBe(true);
  }
  const master = run.currentMaster();
  return { run, master, replicas: run.servers.filter((name) => name !== master), startMs: run.nowMs };
}

/** A list that grows with each such event from now on. */
export function record(run, names) {
  const events = [];
  run.on(names, (event) => events.push(event));
  return events;
}

/** Advances the run. Each write of the clients adds a key. */
export function acceptsWrites(run, server) {
  const { keys } = run.server(server);
  run.advance('1s');
  return run.server(server).keys > keys;
}

export function expectBetween(value, min, max) {
  expect(value).toBeGreaterThanOrEqual(min);
  expect(value).toBeLessThanOrEqual(max);
}
