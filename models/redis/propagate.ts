/** Propagates a command to the dirty count, the append-only file and the replication stream. */

import type { StreamCommand, StreamItem } from '../commands.ts';
import type { Host } from '../process.ts';
import { EXEC_BYTES, GETACK_ITEM, MULTI_BYTES, selectItem, streamItem } from './bytes.ts';
import { fsync } from './clock.ts';
import { writesIn } from './keyspace.ts';
import { appendToAof } from './persistence/aof.ts';
import { feedStream } from './replication/replicas.ts';
import { isReplica, type RedisState } from './state.ts';

/**
 * Propagates an applied write. The AOF and the stream get it in the same pass as the client's reply
 * (R-ACKW-1).
 */
export function propagateWrite(state: RedisState, host: Host, command: StreamCommand, database = 0): void {
  countDirty(state, command);
  const wantsAof = state.persistence.aof !== 'off';
  const wantsStream = state.backlog !== null && !isReplica(state);
  if (!wantsAof && !wantsStream) return;
  const item = streamItem(command);
  if (wantsAof) appendToAof(state, host, command, item.bytes);
  if (wantsStream) feedItem(state, host, item, database);
}

/** PUBLISH goes to the stream of a master with a backlog only (R-OFF-2, R-OFF-2b). */
export function propagateMessage(state: RedisState, host: Host, command: StreamCommand): void {
  if (state.backlog !== null && !isReplica(state)) feedItem(state, host, streamItem(command), 0);
}

/** Counts the modifications since the last save (R-RDB-1). */
export function countDirty(state: RedisState, command: StreamCommand): void {
  state.persistence.dirty += writesIn(command, state.keyspace);
  if (state.persistence.dirty >= state.persistence.dirtyMark) state.rescheduleNeeded = true;
}

function feedItem(state: RedisState, host: Host, item: StreamItem, database: number): void {
  if (database !== state.streamDatabase) {
    state.streamDatabase = database;
    state.selectNext = true;
  }
  if (state.batch !== null) {
    if (state.selectNext) state.batch.push(selectItem(database));
    state.selectNext = false;
    state.batch.push(item);
  } else if (state.selectNext) {
    state.selectNext = false;
    feedStream(state, host, [selectItem(database), item]);
  } else {
    feedStream(state, host, [item]);
  }
}

/** Runs `body`, whose writes replicas get all or none of: an EXEC, a script, or a command with several effects. */
export function atomically<Result>(state: RedisState, host: Host, body: () => Result): Result {
  if (state.batch !== null) return body();
  const { persistence, config } = state;
  const dirtyBefore = persistence.dirty;
  const batch: StreamItem[] = [];
  state.batch = batch;
  try {
    return body();
  } finally {
    state.batch = null;
    if (config.appendfsync === 'always' && persistence.aof !== 'off' && persistence.dirty !== dirtyBefore)
      fsync(state, host);
    if (batch.length > 0) feedStream(state, host, wrapped(batch));
  }
}

/** Wraps several commands in MULTI and EXEC, by adding the bytes of those to the first and the last item. */
function wrapped(batch: StreamItem[]): StreamItem[] {
  const [first, last] = [batch[0]!.command.kind === 'SELECT' ? 1 : 0, batch.length - 1];
  if (last > first) {
    const transactionBytes = batch
      .slice(first)
      .reduce((sum, { bytes }) => sum + bytes, MULTI_BYTES + EXEC_BYTES);
    batch[first] = {
      command: batch[first]!.command,
      bytes: batch[first]!.bytes + MULTI_BYTES,
      transactionBytes,
    };
    batch[last] = { command: batch[last]!.command, bytes: batch[last]!.bytes + EXEC_BYTES };
  }
  return batch;
}

/** REPLCONF GETACK *: asks every replica for its offset (R-WAIT-3, R-SHUT-2). */
export function requestAcks(state: RedisState, host: Host): void {
  if (!isReplica(state)) feedStream(state, host, [GETACK_ITEM]);
}
