/** replicationCron: once a second, in Redis's order (R-CLK-3, R-CLK-4). */

import type { Host } from '../../process.ts';
import { drawHexId } from '../../random.ts';
import { PING_ITEM } from '../bytes.ts';
import { SECOND_US, unixSeconds } from '../clock.ts';
import { log, replicaName } from '../log.ts';
import { writesPaused } from '../pause.ts';
import { isReplica, NO_REPLID, type RedisState, type Replica } from '../state.ts';
import { progressFailover } from './failover.ts';
import { startPendingSync } from './fullSync.ts';
import { attemptConnection, checkLinkTimeouts } from './link.ts';
import { isStalled, transferTo } from './rdbTransfer.ts';
import { dropReplica, enforceOutputLimit, feedStream, refreshGoodReplicas } from './replicas.ts';
import { sendAck } from './stream.ts';
import { throughputTo } from './streamFlow.ts';

/**
 * If the RDB has a connection of its own, a stalled transfer lasts about this many times repl-timeout on real
 * servers: the child writes to the socket itself, and restarts a write that times out after some bytes.
 */
const BLOCKING_WRITE_TIMEOUTS = 3;

export function replicationCron(state: RedisState, host: Host): void {
  if (state.failover.phase !== 'none') progressFailover(state, host);
  checkLinkTimeouts(state, host);
  if (state.link.phase === 'connect') attemptConnection(state, host);
  if (state.link.phase === 'connected') sendAck(state, host, state.offset);
  pingReplicas(state, host);
  sendKeepalives(state, host);
  dropSilentReplicas(state, host);
  expireBacklog(state, host);
  startPendingSync(state, host);
  removeSyncFile(state);
  refreshGoodReplicas(state, host);
  state.cron.replicationLoops++;
}

/**
 * Adds a PING to the stream each period, counted from the start of the process (R-TMO-3). A replica only
 * relays its master's.
 */
function pingReplicas(state: RedisState, host: Host): void {
  if (isReplica(state) || state.replicas.length === 0) return;
  if (state.cron.replicationLoops % state.config.replPingReplicaPeriodSec !== 0) return;
  const timedFailover = state.failover.phase !== 'none' && Number.isFinite(state.failover.deadlineUs);
  if (timedFailover && writesPaused(state)) return;
  feedStream(state, host, [PING_ITEM]);
}

/**
 * Sends a newline to each replica that waits for an RDB (R-FULL-5). A stalled transfer is silent, so all its
 * replicas can time out.
 */
function sendKeepalives(state: RedisState, host: Host): void {
  for (const replica of state.replicas) {
    if (replica.phase !== 'online' && !isStalled(transferTo(state, replica)))
      host.send(replica.connection, { kind: 'newline' });
  }
}

/**
 * Disconnects the replicas that have timed out (R-TMO-1), or whose output buffer is over its limit
 * (R-OBUF-1).
 */
function dropSilentReplicas(state: RedisState, host: Host): void {
  if (state.replicas.length === 0) return;
  const now = unixSeconds(host);
  for (const replica of state.replicas.slice()) {
    const isOnline = replica.phase === 'online';
    if (
      isOnline ? now - replica.ackSec > state.config.replTimeoutSec : hasBlockedFork(state, host, replica)
    ) {
      log(
        state,
        host,
        `# Disconnecting timedout replica (${isOnline ? 'streaming' : 'full'} sync): ${replicaName(replica)}`,
      );
      host.announce('replica-timeout', '');
      dropReplica(state, host, replica, 'timeout');
    } else if (replica.bufferBytes > 0) enforceOutputLimit(state, host, replica);
  }
}

/**
 * True if the replica has blocked a diskless transfer for too long (R-FULL-12). A transfer from disk has no
 * such timeout.
 */
function hasBlockedFork(state: RedisState, host: Host, replica: Replica): boolean {
  const transfer = transferTo(state, replica);
  if (replica.phase !== 'wait-end' || transfer === undefined || !isStalled(transfer)) return false;
  const progressSec = Math.floor((transfer.progressUs + host.wallUs - host.nowUs) / SECOND_US);
  const timeouts = replica.secondConnection === null ? 1 : BLOCKING_WRITE_TIMEOUTS;
  return (
    unixSeconds(host) - progressSec > state.config.replTimeoutSec * timeouts &&
    throughputTo(state, host, replica).isBlocked
  );
}

/** R-BKLG-4: a master without replicas forgets its history. */
function expireBacklog(state: RedisState, host: Host): void {
  const ttlSec = state.config.replBacklogTtlSec;
  if (isReplica(state) || state.backlog === null || state.replicas.length > 0 || ttlSec === 0) return;
  if (unixSeconds(host) - state.noReplicasSinceSec <= ttlSec) return;
  state.replId = drawHexId(state.idRandom);
  state.replId2 = NO_REPLID;
  state.secondOffset = -1;
  state.backlog = null;
}

/** `rdb-del-sync-files`, for servers without any persistence (R-RDB-2). */
function removeSyncFile(state: RedisState): void {
  const { config } = state;
  if (!config.rdbDelSyncFiles || config.appendonly || config.save.length > 0) return;
  if (state.replicas.every((replica) => replica.phase === 'online')) state.disk.rdb = null;
}
