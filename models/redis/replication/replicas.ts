/** A master's replicas: sends them the stream, counts the good ones and disconnects them. */

import type { StreamItem } from '../../commands.ts';
import { deleteEntry } from '../../connectionTable.ts';
import type { Host } from '../../process.ts';
import { killChild } from '../child.ts';
import { unixSeconds } from '../clock.ts';
import type { RedisConfig } from '../config/config.ts';
import { log, replicaName } from '../log.ts';
import { isOverLimit } from '../outputLimit.ts';
import { isReplica, type RedisState, type Replica } from '../state.ts';
import { appendToBacklog, trimBacklog } from './backlog.ts';
import { flushStream, outputBufferBytes, sendStream } from './streamFlow.ts';

/** Appends to the backlog, and to the stream of each replica whose snapshot has begun. Needs a backlog (R-OFF-3). */
export function feedStream(state: RedisState, host: Host, items: readonly StreamItem[]): void {
  const backlog = state.backlog;
  if (backlog === null) return;
  let bytes = 0;
  for (let i = 0; i < items.length; i++) {
    const item = items[i]!;
    appendToBacklog(backlog, item);
    bytes += item.bytes;
  }
  state.offset += bytes;
  const replicas = state.replicas;
  for (let i = replicas.length - 1; i >= 0; i--) {
    const replica = replicas[i]!;
    if (replica.phase === 'wait-start') continue;
    sendStream(state, host, replica, items, bytes);
    if (replica.bufferBytes > 0) enforceOutputLimit(state, host, replica);
  }
  if (backlog.histlen > state.config.replBacklogSizeBytes) trimBacklog(backlog, backlogLimitBytes(state));
}

/** Since Redis 7, replicas share the backlog's buffer, so it also keeps what any of them still needs (R-BKLG-7). */
function backlogLimitBytes({ config, traits, replicas }: RedisState): number {
  let bytes = config.replBacklogSizeBytes;
  if (!traits.copiesStreamPerReplica)
    for (const replica of replicas) bytes = Math.max(bytes, outputBufferBytes(replica));
  return bytes;
}

/** The effective output buffer limit of replicas: newer servers raise it to the size of the backlog (R-OBUF-3). */
export function replicaOutputLimit({
  config,
  traits,
}: Pick<RedisState, 'config' | 'traits'>): RedisConfig['outputBufferLimits']['replica'] {
  const { hardBytes, softBytes, softSeconds } = config.outputBufferLimits.replica;
  const raised = (bytes: number): number => bytes && Math.max(bytes, config.replBacklogSizeBytes);
  return {
    hardBytes: traits.copiesStreamPerReplica ? hardBytes : raised(hardBytes),
    softBytes: traits.raisesSoftLimit ? raised(softBytes) : softBytes,
    softSeconds,
  };
}

/** Disconnects a replica whose output buffer is over the limit (R-OBUF-1). */
export function enforceOutputLimit(
  state: RedisState,
  host: Host,
  replica: Replica,
  bytes = outputBufferBytes(replica),
): void {
  const limit = replicaOutputLimit(state);
  if (!isOverLimit(limit, replica, host, bytes)) return;
  const client = `addr=${replicaName(replica)} flags=S omem=${bytes} cmd=psync`;
  log(state, host, `# Client ${client} scheduled to be closed ASAP for overcoming of output buffer limits.`);
  const cause = limit.hardBytes > 0 && bytes >= limit.hardBytes ? 'hard-limit' : 'soft-limit';
  host.announce('replica-buffer-overrun', `${replicaName(replica)} ${cause}`);
  dropReplica(state, host, replica, cause);
}

/** Starts to send the writes that were buffered during a replica's full resync. */
export function releaseStream(state: RedisState, host: Host, replica: Replica): void {
  replica.heldUntilAck = false;
  flushStream(state, host, replica);
}

/** Marks a replica as online, so that it counts towards min-replicas-to-write (R-FULL-9, R-PSYNC-3). */
export function putOnline(state: RedisState, host: Host, replica: Replica): void {
  replica.phase = 'online';
  replica.ackSec = unixSeconds(host);
  refreshGoodReplicas(state, host);
}

type DropCause = 'closed' | 'timeout' | 'hard-limit' | 'soft-limit' | 'save-failed' | 'new-history';

/** R-MREP-1: removes a replica, whichever side ended its connection. */
export function dropReplica(
  state: RedisState,
  host: Host,
  replica: Replica,
  cause: DropCause = 'closed',
): void {
  const index = state.replicas.indexOf(replica);
  if (index < 0) return;
  state.replicas.splice(index, 1);
  deleteEntry(state.clients, replica.connection);
  host.close(replica.connection);
  log(state, host, `# Connection with replica ${replicaName(replica)} lost.`);
  host.announce('master-lost-replica', '');
  host.announce('replica-dropped', `${replicaName(replica)} ${cause}`);
  if (state.backlog !== null) trimBacklog(state.backlog, backlogLimitBytes(state));
  if (replica.phase === 'wait-end' && isSaveUnneeded(state, host)) killChild(state, host);
  if (state.replicas.length === 0) state.noReplicasSinceSec = unixSeconds(host);
  refreshGoodReplicas(state, host);
}

/** R-FULL-12: without save points, a snapshot on disk serves only the replicas that wait for it. */
function isSaveUnneeded({ child, config, replicas }: RedisState, host: Host): boolean {
  const isSaving = child?.kind === 'rdb-disk' && host.nowUs < child.doneUs;
  return isSaving && config.save.length === 0 && replicas.every(({ phase }) => phase !== 'wait-end');
}

/** Disconnects every replica, as `disconnectSlaves` does when the replication history changes. */
export function dropAllReplicas(state: RedisState, host: Host): void {
  while (state.replicas.length > 0) dropReplica(state, host, state.replicas[0]!, 'new-history');
}

/**
 * Counts the replicas whose lag is within min-replicas-max-lag. The count is not updated while that option or
 * min-replicas-to-write is 0 (R-MINREP-1, R-MINREP-2).
 */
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

/**
 * Discards the cached master, the replicas and the backlog, so that no partial resync is possible any more.
 */
export function forgetHistory(state: RedisState, host: Host): void {
  state.link.cached = null;
  dropAllReplicas(state, host);
  state.backlog = null;
}
