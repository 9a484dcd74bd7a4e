/** A master's replicas: sends them the stream, counts the good ones and disconnects them. */

import type { StreamItem } from '../commands.ts';
import { deleteEntry } from '../connectionTable.ts';
import type { Host } from '../process.ts';
import { appendToBacklog } from './backlog.ts';
import { unixSeconds } from './clock.ts';
import { log, replicaName } from './log.ts';
import { isOverLimit } from './outputLimit.ts';
import { isReplica, type RedisState, type Replica } from './state.ts';

/** Appends to the backlog, and to the stream of each replica whose snapshot has begun. Needs a backlog (R-OFF-3). */
export function feedStream(state: RedisState, host: Host, items: readonly StreamItem[]): void {
  const backlog = state.backlog;
  if (backlog === null) return;
  const size = state.config.replBacklogSizeBytes;
  let bytes = 0;
  for (let i = 0; i < items.length; i++) {
    const item = items[i]!;
    appendToBacklog(backlog, item, size);
    bytes += item.bytes;
  }
  state.offset += bytes;
  const replicas = state.replicas;
  if (replicas.length === 0) return;
  const message = { kind: 'stream', items } as const;
  for (let i = replicas.length - 1; i >= 0; i--) {
    const replica = replicas[i]!;
    if (replica.phase === 'online' && !replica.heldUntilAck) host.send(replica.connection, message);
    else if (replica.phase !== 'wait-start') holdBack(state, host, replica, items, bytes);
  }
}

/**
 * Buffers the stream during a full resync (R-FULL-4), up to the output limit (R-OBUF-1). With a second
 * connection, only what exceeds the replica's own buffer waits here (R-DUAL-2, R-DUAL-3).
 */
function holdBack(
  state: RedisState,
  host: Host,
  replica: Replica,
  items: readonly StreamItem[],
  bytes: number,
): void {
  if (replica.buffer.length === 0 && bytes <= replica.roomBytes) {
    replica.roomBytes -= bytes;
    host.send(replica.connection, { kind: 'stream', items });
    return;
  }
  for (const item of items) replica.buffer.push(item);
  replica.bufferBytes += bytes;
  if (!overOutputLimit(state, host, replica)) return;
  const client = `addr=${replicaName(replica)} flags=S omem=${replica.bufferBytes} cmd=psync`;
  log(state, host, `# Client ${client} scheduled to be closed ASAP for overcoming of output buffer limits.`);
  dropReplica(state, host, replica);
}

/** R-OBUF-1. A hard limit below the size of the backlog counts as that size. */
export function overOutputLimit({ config }: RedisState, host: Host, replica: Replica): boolean {
  const limit = config.outputBufferLimits.replica;
  const hardBytes = limit.hardBytes === 0 ? 0 : Math.max(limit.hardBytes, config.replBacklogSizeBytes);
  return isOverLimit({ ...limit, hardBytes }, replica, host);
}

/** Sends what was held back. */
export function releaseStream(host: Host, replica: Replica): void {
  replica.heldUntilAck = false;
  if (replica.buffer.length > 0) host.send(replica.connection, { kind: 'stream', items: replica.buffer });
  replica.buffer = [];
  replica.bufferBytes = 0;
  replica.overSoftSec = 0;
}

/** From now on the replica counts towards min-replicas-to-write (R-FULL-9, R-PSYNC-3). */
export function putOnline(state: RedisState, host: Host, replica: Replica): void {
  replica.phase = 'online';
  replica.ackSec = unixSeconds(host);
  refreshGoodReplicas(state, host);
}

/** R-MREP-1: removes a replica, whoever ended its connection. */
export function dropReplica(state: RedisState, host: Host, replica: Replica): void {
  const index = state.replicas.indexOf(replica);
  if (index < 0) return;
  state.replicas.splice(index, 1);
  deleteEntry(state.clients, replica.connection);
  host.close(replica.connection);
  log(state, host, `# Connection with replica ${replicaName(replica)} lost.`);
  host.announce('master-lost-replica', '');
  if (state.replicas.length === 0) state.noReplicasSinceSec = unixSeconds(host);
  refreshGoodReplicas(state, host);
}

/** `disconnectSlaves`. */
export function dropAllReplicas(state: RedisState, host: Host): void {
  while (state.replicas.length > 0) dropReplica(state, host, state.replicas[0]!);
}

/** R-MINREP-1, R-MINREP-2: recounts; does nothing while either option is 0. */
export function refreshGoodReplicas(state: RedisState, host: Host): void {
  const { minReplicasToWrite, minReplicasMaxLagSec } = state.config;
  if (minReplicasToWrite > 0 && minReplicasMaxLagSec > 0) {
    const now = unixSeconds(host);
    let good = 0;
    for (const replica of state.replicas) {
      if (replica.phase === 'online' && now - replica.ackSec <= minReplicasMaxLagSec) good++;
    }
    state.goodReplicas = good;
  }
  refreshFence(state, host);
}

/** Emits an event when the master starts or stops refusing writes (R-MINREP-3). */
export function refreshFence(state: RedisState, host: Host): void {
  const { minReplicasToWrite, minReplicasMaxLagSec } = state.config;
  const fenced =
    minReplicasToWrite > 0 &&
    minReplicasMaxLagSec > 0 &&
    state.goodReplicas < minReplicasToWrite &&
    !isReplica(state);
  if (fenced === state.fenced) return;
  state.fenced = fenced;
  if (isReplica(state)) return;
  host.announce(
    fenced ? 'writes-refused' : 'writes-accepted',
    `good replicas: ${state.goodReplicas} of ${minReplicasToWrite}`,
  );
}
