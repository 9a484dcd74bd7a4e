/**
 * The Redis server as a process. Every stimulus enters here, and ends with `endPass`, like a pass of Redis's
 * event loop.
 */

import type { Message, Request } from '../commands.ts';
import { entryOf } from '../connectionTable.ts';
import type { Behaviour, ConnectionId, Host } from '../process.ts';
import { drawFrom } from '../random.ts';
import { canLoadRdb } from '../serverTraits.ts';
import { bootServer, finishBootLoad } from './boot.ts';
import { acceptClient, closeDismissed, removeClient, unblockWithReply } from './clients.ts';
import { delayTick, passTicks, unixSeconds } from './clock.ts';
import { serveReadyKeys } from './commands/readyKeys.ts';
import { reschedule, serverCron, tickDueUs } from './cron.ts';
import { handleRequest, servePending } from './dispatch.ts';
import {
  delayLoad,
  finishSyncLoad,
  leaveLoad,
  onRdbReceived,
  rejectRdb,
  sendNewline,
  storesRdbOrReconnects,
} from './load.ts';
import { enforceMemoryLimit } from './memory/memoryLimit.ts';
import { releaseHeld } from './pause.ts';
import { completeSaveCommand, resumeSave } from './persistence/foregroundSave.ts';
import type { Load } from './persistence/persistenceState.ts';
import { completeFinalSave, onSignal, shutdownTick } from './persistence/shutdown.ts';
import { progressFailover } from './replication/failover.ts';
import { continueDiskTransfers, continueSocketTransfer } from './replication/fullSync.ts';
import { handleHandshake, linkConnected } from './replication/handshake.ts';
import { hasUnloadedRdb, linkClosed, linkFailed } from './replication/link.ts';
import {
  abortSocketLoad,
  awaitsRdb,
  beginSocketLoad,
  hasSocketLoadFailed,
  receiveWhileLoading,
} from './replication/socketLoad.ts';
import { handleStream } from './replication/stream.ts';
import { flushDueUs, flushStream } from './replication/streamFlow.ts';
import { formatDisk, losePower, type RedisDisk, type RedisSpec } from './spec.ts';
import type { Client, RedisState } from './state.ts';
import { settleWaiters } from './wait.ts';

/** What Redis does before it sleeps: waiting clients, failover, held clients, and the next wake-up. */
export function endPass(state: RedisState, host: Host): void {
  if (state.exited || state.save !== undefined) return;
  if (state.readyKeys.size > 0) serveReadyKeys(state, host);
  if (state.waiting.length > 0) settleWaiters(state, host);
  if (state.failover.phase === 'waiting-for-sync') progressFailover(state, host);
  if (state.dismissed.length > 0) closeDismissed(state, host);
  if (state.held.length > 0) releaseHeld(state);
  if (state.unblocked.length > 0) servePending(state, host);
  if (state.rescheduleNeeded) reschedule(state, host);
}

function receive(state: RedisState, host: Host, connection: ConnectionId, message: Message): void {
  if (connection === state.link.connection) receiveFromMaster(state, host, message);
  else {
    const client = entryOf(state.clients, connection);
    if (client !== undefined) receiveFromClient(state, host, client, message);
  }
  endPass(state, host);
}

function receiveFromMaster(state: RedisState, host: Host, message: Message): void {
  const link = state.link;
  if (awaitsRdb(state)) receiveWhileLoading(state, host, message);
  else if (hasUnloadedRdb(state)) link.unread.push(message);
  else if (link.phase === 'connected') handleStream(state, host, message);
  else if (link.phase === 'transfer') receiveTransfer(state, host, message);
  else handleHandshake(state, host, message);
}

/** The payload of a full sync: its first byte, its last, and between them signs of life or the stream (R-FULL-8, R-DUAL-2). */
function receiveTransfer(state: RedisState, host: Host, message: Message): void {
  if (message.kind === 'stream') state.link.unread.push(message);
  else state.link.ioSec = unixSeconds(host);
  if (message.kind !== 'rdb-begin' && message.kind !== 'rdb-end') return;
  if (!storesRdbOrReconnects(state, host, message.kind === 'rdb-end' ? message.snapshot.rdbBytes : 0)) return;
  if (message.kind === 'rdb-begin') {
    state.link.eofMarked = message.eofMarked;
    if (message.snapshot && canLoadRdb(state.traits.rdb, message.format))
      beginSocketLoad(state, host, message.snapshot);
  } else if (canLoadRdb(state.traits.rdb, message.format)) onRdbReceived(state, host, message.snapshot);
  else rejectRdb(state, host, message.snapshot, message.format!);
}

function receiveFromClient(state: RedisState, host: Host, client: Client, message: Message): void {
  client.lastInputSec = unixSeconds(host);
  const replica = client.replica;
  if (replica !== null) replica.lastInputSec = client.lastInputSec;
  if (message.kind === 'newline') {
    // A newline of a loading replica counts as a sign of life, not as an offset (R-FULL-10).
    if (replica !== null) replica.ackSec = client.lastInputSec;
  } else if (state.load !== null) {
    state.load.input.push({ connection: client.connection, message: message as Request });
    state.rescheduleNeeded = true;
  } else {
    handleRequest(state, host, client, message as Request);
  }
}

/** A progress callback, or the end of the load (R-CLK-5). */
function continueLoad(state: RedisState, host: Host, load: Load): void {
  const over = host.nowUs >= load.endUs;
  if (over) {
    if (enforceMemoryLimit(state, host)) return;
    leaveLoad(state, host, load);
    if (load.kind === 'boot') finishBootLoad(state, host);
    else finishSyncLoad(state, host, load.snapshot, load.oldData !== undefined);
  } else if (hasSocketLoadFailed(state, host)) {
    abortSocketLoad(state, host, load);
  } else {
    sendNewline(state, host, load);
    if (state.shutdown.phase === 'requested' && shutdownTick(state, host)) return;
  }
  state.rescheduleNeeded = true;
  const input = load.input;
  load.input = [];
  for (const { connection, message } of input) {
    const client = entryOf(state.clients, connection);
    if (client !== undefined) handleRequest(state, host, client, message);
  }
}

function wake(state: RedisState, host: Host): void {
  const load = state.load;
  state.rescheduleNeeded = true;
  if (load !== null) {
    continueLoad(state, host, load);
  } else {
    const child = state.child;
    if (child?.kind === 'rdb-socket' && !child.sent && host.nowUs >= child.doneUs) {
      continueSocketTransfer(state, host, child);
    }
    continueDiskTransfers(state, host);
    for (const replica of state.replicas)
      if (host.nowUs >= flushDueUs(replica)) flushStream(state, host, replica);
    if (host.nowUs >= tickDueUs(state)) serverCron(state, host);
  }
  endPass(state, host);
}

export const redisBehaviour: Behaviour<RedisSpec, RedisState, RedisDisk> = {
  format: formatDisk,
  boot(spec, disk, host) {
    const state = bootServer(spec, disk, host);
    endPass(state, host);
    return state;
  },
  accepted(state, host, connection) {
    acceptClient(state, host, connection);
    endPass(state, host);
  },
  connected(state, host, connection) {
    if (connection === state.link.connection) linkConnected(state, host);
    endPass(state, host);
  },
  failed(state, host, connection, reason) {
    if (connection === state.link.connection) linkFailed(state, host, reason);
    endPass(state, host);
  },
  closed(state, host, connection) {
    const client = entryOf(state.clients, connection);
    if (connection === state.link.connection) linkClosed(state, host);
    // The client is unknown if the server has itself closed the connection in the meantime.
    else if (client !== undefined) removeClient(state, host, client);
    endPass(state, host);
  },
  receive,
  wake,
  resumed(state, host, stoppedAtUs) {
    passTicks(state, stoppedAtUs);
    if (state.save !== undefined) resumeSave(state, host, state.save, stoppedAtUs);
    else if (state.load === null) {
      host.stall(drawFrom(host.stream('resume'), state.machine.resumeUs));
      delayTick(state, host.nowUs);
      state.cron.resumedLoops = state.cron.loops;
    } else {
      delayLoad(state.load, host.nowUs - stoppedAtUs);
      if (awaitsRdb(state)) state.link.ioSec = unixSeconds(host);
    }
    state.rescheduleNeeded = true;
    endPass(state, host);
  },
  stallEnded(state, host) {
    const { client } = state.save!;
    if (client === null) completeFinalSave(state, host);
    else unblockWithReply(state, host, client, completeSaveCommand(state, host));
    state.rescheduleNeeded = true;
    endPass(state, host);
  },
  clockChanged(state, host) {
    state.rescheduleNeeded = true;
    endPass(state, host);
  },
  signal(state, host, signal) {
    onSignal(state, host, signal);
    endPass(state, host);
  },
  powerLoss(_spec, disk, nowUs, ranUntilUs) {
    losePower(disk, nowUs, ranUntilUs);
  },
};
