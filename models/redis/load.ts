/**
 * Loading a data set, at start-up or in a full resync. Meanwhile the server runs only in progress callbacks
 * (R-CLK-5, R-FULL-8, R-LOAD-1).
 */

import type { Snapshot } from '../commands.ts';
import type { Host } from '../process.ts';
import { savedRdbFormat } from '../serverTraits.ts';
import { beginInitialRewrite } from './child.ts';
import { delayTick, fsync, passTicks, SHORT_STALL_US, stall, unixSeconds } from './clock.ts';
import { signalFlush } from './data/signals.ts';
import { clearKeyspace, keyspaceSize, loadSnapshot, snapshotSize } from './keyspace.ts';
import { log } from './log.ts';
import { stopAof } from './persistence/aof.ts';
import { fitsOnDisk } from './persistence/diskAccount.ts';
import { blockedTickCount, timeSyncLoad } from './persistence/loadTiming.ts';
import type { Load, LoadTiming } from './persistence/persistenceState.ts';
import { createBacklog } from './replication/backlog.ts';
import { linkUp } from './replication/handshake.ts';
import { loseMaster, reconnectAfterFailure, retryLater } from './replication/link.ts';
import { forgetHistory } from './replication/replicas.ts';
import { handleStream, sendAck } from './replication/stream.ts';
import { writeRdb } from './spec.ts';
import { NO_REPLID, type RedisState } from './state.ts';

/** Starts a load. Returns true if it is so short that it has already ended. */
export function beginLoad(
  state: RedisState,
  host: Host,
  kind: Load['kind'],
  snapshot: Snapshot,
  timing: LoadTiming,
): boolean {
  const { lastingUs } = timing;
  if (lastingUs < SHORT_STALL_US) {
    countBlockedTicks(state, timing, host.wallUs);
    stall(state, host, lastingUs);
    return true;
  }
  passTicks(state, host.nowUs);
  state.load = {
    kind,
    startedUs: host.nowUs,
    endUs: host.nowUs + lastingUs,
    timing,
    input: [],
    newlineSec: 0,
    snapshot,
  };
  state.rescheduleNeeded = true;
  host.announce('loading', '');
  return false;
}

function countBlockedTicks(state: RedisState, timing: LoadTiming, startWallUs: number): void {
  state.cron.loops += blockedTickCount(timing, startWallUs, Math.floor(state.cron.periodUs / 1000));
}

/** Postpones a load by the time for which the process was paused. */
export function delayLoad(load: Load, byUs: number): void {
  load.startedUs += byUs;
  load.endUs += byUs;
}

/** Ends the loading state, and resumes the cron. */
export function leaveLoad(state: RedisState, host: Host, load: Load): void {
  state.load = null;
  state.roomBytes = -1;
  countBlockedTicks(state, load.timing, host.wallUs - load.timing.lastingUs);
  delayTick(state, host.nowUs);
  state.rescheduleNeeded = true;
  host.announce('loaded', '');
}

/**
 * True if the replica can store the RDB. If its disk is full, it gives up the transfer and reconnects at once
 * (R-FULL-8).
 */
export function storesRdbOrReconnects(state: RedisState, host: Host, receivedBytes: number): boolean {
  if (loadsFromSocket(state) || fitsOnDisk(state, host, receivedBytes)) return true;
  log(
    state,
    host,
    '# Write error or short write writing to the DB dump file needed for MASTER <-> REPLICA synchronization: No space left on device',
  );
  host.announce('full-resync-failed', 'No space left on device');
  reconnectAfterFailure(state, host);
  return false;
}

/** The whole RDB has arrived. If a thread has saved it, the next replicationCron notices (R-FULL-11). */
export function onRdbReceived(state: RedisState, host: Host, snapshot: Snapshot): void {
  host.limitReading?.(state.link.connection!, 0);
  if (state.traits.savesRdbInThread && !loadsFromSocket(state)) state.link.receivedRdb = snapshot;
  else loadRdb(state, host, snapshot);
}

export const rdbFormatError = (format: number): string => `Can't handle RDB format version ${format}`;

/**
 * Rejects an RDB of an unknown format, whose file has already replaced `dump.rdb` (R-RST-6). Redis retries at
 * once. Here the next attempt waits for replicationCron, which bounds the number of events.
 */
export function rejectRdb(state: RedisState, host: Host, snapshot: Snapshot, format: number): void {
  if (!loadsFromSocket(state)) writeRdb(state.disk, { snapshot, repl: null, format });
  if (!state.traits.rdb!.checksBeforeFlush && state.config.replDisklessLoad !== 'swapdb') {
    stopPersistence(state, host);
    discardData(state, host);
  }
  const reason = rdbFormatError(format);
  log(state, host, `# ${reason}`);
  host.announce('full-resync-failed', reason);
  retryLater(state, host);
}

function stopPersistence(state: RedisState, host: Host): void {
  stopAof(state, host);
  if (state.child?.kind === 'rdb-disk') state.child = null;
}

function discardData(state: RedisState, host: Host, action = 'Flushing old data'): void {
  log(state, host, `* MASTER <-> REPLICA sync: ${action}`);
  forgetHistory(state, host);
  if (state.areKeysObserved) signalFlush(state);
  clearKeyspace(state.keyspace);
}

/**
 * Begins to load a master's RDB: stops the AOF, flushes the old data unless `swapdb` keeps it, and stores the
 * file (R-FULL-8, R-FULL-14).
 */
export function loadRdb(state: RedisState, host: Host, snapshot: Snapshot): void {
  const { link, config, traits } = state;
  const swaps = config.replDisklessLoad === 'swapdb';
  const usesFile = !loadsFromSocket(state);
  const timing = timeSyncLoad(state, snapshot);
  link.receivedRdb = null;
  stopPersistence(state, host);
  if (!swaps) discardData(state, host);
  if (usesFile) {
    fsync(state, host);
    writeRdb(state.disk, {
      snapshot,
      repl: { replId: link.replId, offset: link.offset },
      format: savedRdbFormat(traits),
    });
  }
  log(state, host, '* MASTER <-> REPLICA sync: Loading DB in memory');
  log(state, host, '* Loading RDB produced by version 7.0.15');
  if (beginLoad(state, host, 'sync', snapshot, timing)) finishSyncLoad(state, host, snapshot, swaps);
  else if (swaps)
    state.load!.oldData =
      link.replId === state.replId && !traits.forgetsHistoryBeforeSync ? 'served' : 'kept';
}

/**
 * True if the replica loads the RDB straight from the socket, so that the old `dump.rdb` stays (R-FULL-8).
 */
export function loadsFromSocket({ config, keyspace }: RedisState): boolean {
  if (config.replDisklessLoad === 'on-empty-db') return keyspaceSize(keyspace) === 0;
  return config.replDisklessLoad === 'swapdb';
}

/**
 * Ends the load of a full resync: installs the data and the master's history, and restarts the AOF
 * (R-FULL-8).
 */
export function finishSyncLoad(state: RedisState, host: Host, snapshot: Snapshot, swaps: boolean): void {
  const link = state.link;
  if (swaps) discardData(state, host, 'Swapping active DB with loaded DB');
  host.limitReading?.(link.connection!, Number.POSITIVE_INFINITY);
  loadSnapshot(state.keyspace, snapshot);
  state.roomBytes = -1;
  state.replId = link.replId;
  state.replId2 = NO_REPLID;
  state.secondOffset = -1;
  state.offset = link.offset;
  state.backlog = createBacklog(state.offset + 1);
  linkUp(state, host);
  log(state, host, `* Done loading RDB, keys loaded: ${snapshotSize(snapshot)}, keys expired: 0.`);
  log(state, host, '* MASTER <-> REPLICA sync: Finished with success');
  host.announce('full-resync-done', '');
  // R-ACK-2: a diskless resync is acknowledged at once.
  if (link.eofMarked) sendAck(state, host, state.offset);
  if (state.config.appendonly) beginInitialRewrite(state, host);
  readDeferredInput(state, host);
}

/** Applies the stream that arrived during the load, and handles a loss of the link in that time. */
function readDeferredInput(state: RedisState, host: Host): void {
  const link = state.link;
  const unread = link.unread;
  const lost = link.lostWhileLoading;
  link.unread = [];
  link.lostWhileLoading = false;
  for (const message of unread) handleStream(state, host, message);
  if (lost) {
    link.connection = null;
    loseMaster(state, host);
  }
}

/**
 * Sends the master a newline, at most once a second, so that it does not time out a loading replica
 * (R-ACK-4).
 */
export function sendNewline(state: RedisState, host: Host, load: Load): void {
  const now = unixSeconds(host);
  if (load.kind !== 'sync' || load.newlineSec === now || state.link.connection === null) return;
  load.newlineSec = now;
  host.send(state.link.connection, { kind: 'newline' });
}
