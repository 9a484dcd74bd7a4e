/** SAVE and the final save of a shutdown. They block the server, and the old file stays until they end (R-CLK-6, R-RDB-2). */

import { errorReply, OK, type Reply } from '../../commands.ts';
import type { ConnectionId, Host } from '../../process.ts';
import { recordSave, replicationInfo } from '../child.ts';
import { durationUs, fsync, SHORT_STALL_US, stall } from '../clock.ts';
import { rdbBytes, takeSnapshot } from '../keyspace.ts';
import { log } from '../log.ts';
import type { Client, RedisState } from '../state.ts';
import { fitsOnDisk } from './diskAccount.ts';
import type { ForegroundSave } from './persistenceState.ts';

const SAVE_FAILED = errorReply('ERR');

/** Returns true if the save is over at once. Otherwise it is completed by `stallEnded`. */
export function beginSave(state: RedisState, host: Host, client: ConnectionId | null): boolean {
  const lastingUs = stallForSave(state, host);
  if (lastingUs < SHORT_STALL_US || state.batch !== null || host.awaitStallEnd === undefined) return true;
  state.save = { endUs: host.nowUs, client };
  host.awaitStallEnd();
  return false;
}

function stallForSave(state: RedisState, host: Host): number {
  const lastingUs = durationUs(rdbBytes(state.keyspace), state.machine.rdbBytesPerSecond);
  stall(state, host, lastingUs);
  return lastingUs;
}

/** A save makes no progress while its process is stopped. */
export function resumeSave(state: RedisState, host: Host, save: ForegroundSave, stoppedAtUs: number): void {
  stall(state, host, save.endUs - stoppedAtUs);
  save.endUs = host.nowUs;
}

/** Returns false if the file does not fit on the disk. */
export function completeSave(state: RedisState, host: Host): boolean {
  state.save = undefined;
  const snapshot = takeSnapshot(state.keyspace);
  if (!fitsOnDisk(state, host, snapshot.rdbBytes)) {
    log(state, host, '# Write error saving DB on disk: No space left on device');
    host.announce('disk-error', 'Error saving the data set');
    return false;
  }
  fsync(state, host);
  log(state, host, '* DB saved on disk');
  recordSave(state, host, snapshot, replicationInfo(state), state.persistence.dirty);
  return true;
}

/** Null if the reply has to wait for the end of the save. */
export function saveCommand(state: RedisState, host: Host, client: Client): Reply | null {
  if (beginSave(state, host, client.connection)) return completeSaveCommand(state, host);
  client.blocked = 'save';
  return null;
}

export function completeSaveCommand(state: RedisState, host: Host): Reply {
  if (!completeSave(state, host)) return SAVE_FAILED;
  state.counts.saves++;
  return OK;
}

/** FLUSHALL with a save point replaces the RDB too, on replicas as well, so that no restart brings the data back (R-RDB-1). */
export function saveAfterFlush(state: RedisState, host: Host): void {
  if (state.config.save.length === 0) return;
  stallForSave(state, host);
  completeSave(state, host);
}
