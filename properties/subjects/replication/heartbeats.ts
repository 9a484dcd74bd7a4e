/** Property: both sides of a replication link send their signs of life, and time out by repl-timeout. */

import type { Message } from '../../../models/commands.ts';
import { callbackAfter } from '../../../models/redis/persistence/loadTiming.ts';
import { awaitsRdb } from '../../../models/redis/replication/socketLoad.ts';
import type { Replica } from '../../../models/redis/state.ts';
import { defineProperty, type PropertyScope } from '../../definition/defineProperty.ts';
import { isOpen, onMessage } from '../../records/messages.ts';
import { sameClock, steadyNode } from '../../records/preconditions.ts';
import { NEVER } from '../../records/processRecord.ts';
import type { ServerRecord } from '../../records/serverRecord.ts';
import { onEachServer, stateOf } from './onEachServer.ts';

/**
 * The longest that one second of replicationCron may take, since each tick ends late by its own run time
 * (R-CLK-2).
 */
const CRON_MS = 1300;

/** The time of the last message of these kinds on each connection. */
function lastMessageTimes(
  scope: PropertyScope,
  server: ServerRecord,
  direction: 'sent' | 'read',
  kinds: readonly Message['kind'][],
): (connection: number | null) => number {
  const timesMs: number[] = [];
  onMessage(scope, server.index, direction, kinds, (_, { id }, atMs) => {
    timesMs[id] = atMs;
  });
  return (connection) => timesMs[connection ?? 0] ?? NEVER;
}

/** Returns a function that tells since when it has been called with the same value. */
function createAgeTracker(server: ServerRecord): (value: string) => number {
  let [last, sinceMs] = ['', NEVER];
  return (value) => {
    if (value !== last) [last, sinceMs] = [value, server.nowMs];
    return sinceMs;
  };
}

function assertActed(
  scope: PropertyScope,
  server: ServerRecord,
  sinceMs: number,
  limitMs: number,
  what: string,
): void {
  const elapsedMs = server.nowMs - Math.max(sinceMs, steadyNode.sinceMs(server));
  if (elapsedMs >= 0) scope.assertAtMost(elapsedMs, limitMs, () => `${server.node} did not ${what} in time`);
}

/** The latest time at which a timeout is noticed: Redis compares whole seconds, once a second. */
const timeoutNoticedMs = (seconds: number): number => 1000 * (seconds + 1) + CRON_MS;

function checkReplica(scope: PropertyScope, server: ServerRecord): void {
  const sentMs = lastMessageTimes(scope, server, 'sent', ['REPLCONF', 'newline']);
  const readMs = lastMessageTimes(scope, server, 'read', [
    'stream',
    'newline',
    'continue',
    'fullresync',
    'rdb-begin',
    'rdb-end',
  ]);
  const phaseSinceMs = createAgeTracker(server);
  let syncedMs = NEVER;
  let withoutInputMs = NEVER;
  scope.on(['full-resync-done', 'master-timeout'], ({ event, atMs }, { process }) => {
    if (process !== server.index) return;
    const { link, config } = stateOf(server)!;
    const sinceMs = Math.max(readMs(link.connection), syncedMs);
    if (event === 'full-resync-done') syncedMs = atMs;
    else if (sameClock.sinceMs(server) < sinceMs)
      scope.assertAtLeast(
        atMs - sinceMs,
        1000 * config.replTimeoutSec,
        `${server.node} gave up its master too soon`,
      );
  });
  scope.everySecond(() => {
    const state = stateOf(server);
    if (state === null || state.link.connection === null) return;
    const {
      link: { phase, connection },
      config,
      load,
    } = state;
    const sinceMs = phaseSinceMs(`${phase} ${connection}`);
    const lastSentMs = Math.max(sentMs(connection), sinceMs);
    if (phase === 'connected') assertActed(scope, server, lastSentMs, CRON_MS, 'send an ACK');
    const silentFromMs = Math.max(readMs(connection), sinceMs);
    if (sameClock.sinceMs(server) < silentFromMs - 1000)
      assertActed(
        scope,
        server,
        silentFromMs,
        timeoutNoticedMs(config.replTimeoutSec),
        'give up its silent master',
      );
    if (load?.kind !== 'sync' || !isOpen(server.process.ends[connection] ?? null)) return;
    // A loading server runs only in its progress callbacks, and a load from the socket has none without input.
    if (awaitsRdb(state) && server.nowMs - readMs(connection) > 1000) withoutInputMs = server.nowMs;
    const earliestMs = Math.max(lastSentMs, withoutInputMs) + 1000;
    const dueUs = callbackAfter(load, Math.max(load.startedUs, scope.zeroUs + 1000 * earliestMs));
    if (
      dueUs + 1000 * CRON_MS < scope.cluster.world.nowUs &&
      steadyNode.holds(server, server.nowMs - lastSentMs)
    )
      scope.fail(`${server.node} sent no sign of life while it loaded`);
  });
}

function checkMaster(scope: PropertyScope, server: ServerRecord): void {
  const sentMs = lastMessageTimes(scope, server, 'sent', ['newline']);
  const onlineMs = lastMessageTimes(scope, server, 'sent', ['continue', 'rdb-end']);
  const readMs = lastMessageTimes(scope, server, 'read', ['REPLCONF', 'newline']);
  const phases = new WeakMap<Replica, { readonly phase: string; readonly sinceMs: number }>();
  const childSinceMs = createAgeTracker(server);
  scope.on('replica-timeout', ({ atMs }, { process }) => {
    if (process !== server.index) return;
    const { replicas, config } = stateOf(server)!;
    const sinceMs = Math.min(
      ...replicas.map(({ connection }) => Math.max(readMs(connection), onlineMs(connection))),
    );
    if (sameClock.sinceMs(server) < sinceMs && replicas.every(({ phase }) => phase !== 'wait-end'))
      scope.assertAtLeast(
        atMs - sinceMs,
        1000 * config.replTimeoutSec,
        `${server.node} gave up a replica too soon`,
      );
  });
  scope.everySecond(() => {
    const state = stateOf(server);
    if (state === null || state.replicas.length === 0) return;
    const { replicas, config, child, forks } = state;
    const idleSinceMs = childSinceMs(`${forks} ${child?.kind}`);
    for (const replica of replicas) {
      const { phase, connection } = replica;
      if (phases.get(replica)?.phase !== phase) phases.set(replica, { phase, sinceMs: server.nowMs });
      const { sinceMs } = phases.get(replica)!;
      if (phase === 'wait-start' || (phase === 'wait-end' && child?.kind !== 'rdb-socket'))
        assertActed(
          scope,
          server,
          Math.max(sentMs(connection), sinceMs),
          CRON_MS,
          'signal a waiting replica',
        );
      const silentFromMs = Math.max(readMs(connection), sinceMs);
      if (sameClock.sinceMs(server) >= silentFromMs - 1000) continue;
      if (phase === 'online')
        assertActed(
          scope,
          server,
          silentFromMs,
          timeoutNoticedMs(config.replTimeoutSec),
          'give up a silent replica',
        );
      if (child === null && (phase === 'wait-start' || phase === 'wait-end'))
        assertActed(
          scope,
          server,
          Math.max(sinceMs, idleSinceMs),
          timeoutNoticedMs(config.replDisklessSyncDelaySec),
          'serve a waiting replica',
        );
    }
  });
}

/**
 * Checks the master's PING period. It sees PINGs only when they are sent, so it skips times in which the
 * stream is delayed.
 */
function checkPings(scope: PropertyScope, server: ServerRecord): void {
  let [pingMs, interruptedMs] = [NEVER, 0];
  onMessage(scope, server.index, 'sent', ['stream'], ({ items }, _, atMs) => {
    if (!items.some(({ command }) => command.kind === 'PING') || atMs === pingMs) return;
    const { config } = stateOf(server)!;
    // A PING that is sent with other items has waited in the output buffer. A replica only relays its master's.
    if (items.length > 1 || config.replicaof !== null) interruptedMs = Math.max(interruptedMs, atMs);
    if (Math.max(interruptedMs, steadyNode.sinceMs(server)) < pingMs)
      scope.assertAtLeast(
        atMs - pingMs,
        900 * config.replPingReplicaPeriodSec,
        `${server.node} sent PING too soon`,
      );
    pingMs = atMs;
  });
  onMessage(scope, server.index, 'read', ['PSYNC', 'REPLICAOF', 'FAILOVER'], () => {
    // The state of the replicas is sampled only from time zero on.
    interruptedMs = Math.max(0, server.nowMs + 1000);
  });
  scope.everySecond(() => {
    const state = stateOf(server);
    const isStreaming =
      state?.config.replicaof === null &&
      state.failover.phase === 'none' &&
      state.replicas.length > 0 &&
      state.replicas.every(
        ({ phase, heldUntilAck, bufferBytes }) => phase === 'online' && !heldUntilAck && bufferBytes === 0,
      );
    if (isStreaming)
      assertActed(
        scope,
        server,
        Math.max(pingMs, interruptedMs),
        CRON_MS * state.config.replPingReplicaPeriodSec,
        'send PING to its replicas',
      );
    else interruptedMs = server.nowMs + 1000;
  });
}

/**
 * Checks that a master sends no PING while FAILOVER waits: it would move the offset that the target must
 * reach.
 */
function checkPausedPings(scope: PropertyScope, server: ServerRecord): void {
  let last = { deadlineUs: Infinity, offset: 0 };
  scope.everySecond(() => {
    const state = stateOf(server);
    if (state?.failover.phase !== 'waiting-for-sync') return;
    const {
      offset,
      failover: { deadlineUs },
    } = state;
    if (
      Number.isFinite(deadlineUs) &&
      deadlineUs === last.deadlineUs &&
      state.backlog?.items.at(-1)?.command.kind === 'PING'
    )
      scope.assert(offset === last.offset, `${server.node} sent PING while FAILOVER waited for a replica`);
    last = { deadlineUs, offset };
  });
}

export const replicationKeepsPeriods = defineProperty({
  name: 'replication-keeps-periods',
  statement:
    'Replicas send ACKs and masters send PINGs at their periods, and both send newlines during a full resync. Each gives up a silent peer after repl-timeout, never earlier.',
  preconditions: [sameClock, steadyNode],
  parameters: ['repl-ping-replica-period', 'repl-timeout', 'repl-diskless-sync-delay'],
  formula: 'a second of a period may take 1.3 s; repl-timeout ≤ silence ≤ repl-timeout + 2.3 s',
  exercisedWhen: 'a replica was connected',
  rules: ['R-ACK-1', 'R-ACK-4', 'R-TMO-1', 'R-TMO-3', 'R-FULL-3', 'R-FULL-5'],
  check: onEachServer(checkReplica, checkMaster, checkPings, checkPausedPings),
});
