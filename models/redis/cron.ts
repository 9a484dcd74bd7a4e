/**
 * serverCron, and the scheduling of wake-ups. Ticks that have nothing to do are skipped, unless `literalCron`
 * is set (R-CLK-2).
 */

import { entryOf } from '../connectionTable.ts';
import type { Host } from '../process.ts';
import { startBackgroundSave, startRewrite } from './child.ts';
import { closeIdleClients } from './clients.ts';
import { passTicks, SECOND_US, unixSeconds } from './clock.ts';
import { dropExpired, expiryDueUs } from './data/activeExpiry.ts';
import { hasExpiries } from './keyspace.ts';
import { loadRdb } from './load.ts';
import { enforceMemoryLimit } from './memory/memoryLimit.ts';
import { expirePause } from './pause.ts';
import { retryAofWrite } from './persistence/aof.ts';
import { callbackAfter } from './persistence/loadTiming.ts';
import type { Load } from './persistence/persistenceState.ts';
import { shutdownTick } from './persistence/shutdown.ts';
import { finishChild } from './replication/fullSync.ts';
import { replicationCron } from './replication/replicationCron.ts';
import { socketLoadDueUs } from './replication/socketLoad.ts';
import { flushDueUs } from './replication/streamFlow.ts';
import { isReplica, type RedisState } from './state.ts';
import { checkOutputBuffers } from './subscriberOutput.ts';

/** A failed BGSAVE is tried again after this many seconds. */
const SAVE_RETRY_SEC = 5;

/** The time of the tick for which the server has scheduled a wake-up. */
export function tickDueUs(state: RedisState): number {
  const cron = state.cron;
  return cron.nextUs + (cron.dueLoops - cron.loops) * cron.periodUs;
}

/** Runs the scheduled tick. The next one is due a period after its end. */
export function serverCron(state: RedisState, host: Host): void {
  const cron = state.cron;
  cron.loops = cron.dueLoops;
  cron.nextUs = host.nowUs;
  if (shutdownTick(state, host)) return;
  const everySecond = cron.loops % cron.loopsPerSecond === 0;
  const isChildDone = state.child !== null && host.nowUs >= childDeadlineUs(state, host);
  if ((everySecond || isChildDone) && enforceMemoryLimit(state, host)) return;
  if (everySecond) closeIdleClients(state, host);
  if (everySecond && state.outputBuffers.size > 0) checkOutputBuffers(state, host);
  if (hasExpiries(state.keyspace)) dropExpired(state, host);
  reapOrStartChild(state, host);
  retryAofWrite(state, host);
  expirePause(state, host);
  if (everySecond || state.failover.phase !== 'none') replicationCron(state, host);
  cron.loops++;
  cron.nextUs = host.nowUs + cron.periodUs;
  state.rescheduleNeeded = true;
  // Last, because a load stops the ticks (R-FULL-11).
  if (everySecond && state.link.receivedRdb !== null) loadRdb(state, host, state.link.receivedRdb);
}

/** Reaps the child, or starts the one that is due. */
function reapOrStartChild(state: RedisState, host: Host): void {
  const { child, persistence } = state;
  if (child !== null) {
    if (host.nowUs >= childDeadlineUs(state, host)) finishChild(state, host, child);
    return;
  }
  if (rewriteDue(state) && host.nowUs >= persistence.rewriteNotBeforeUs) startRewrite(state, host);
  else if (unixSeconds(host) >= savePointDueSec(state)) startBackgroundSave(state, host);
}

/** True if an AOF rewrite is scheduled, or the AOF has grown enough for an automatic one (R-AOF-9). */
function rewriteDue(state: RedisState): boolean {
  const { aof, aofRewriteAtBytes, rewriteScheduled } = state.persistence;
  if (rewriteScheduled) return true;
  return aof === 'on' && state.disk.aof !== null && state.disk.aof.commandBytes >= aofRewriteAtBytes;
}

/** The first second at which a save point is due with the changes so far (R-RDB-1); Infinity: none. */
function savePointDueSec(state: RedisState): number {
  const { persistence, config } = state;
  let dueSec = Number.POSITIVE_INFINITY;
  for (const { seconds, changes } of config.save) {
    if (persistence.dirty >= changes) dueSec = Math.min(dueSec, persistence.lastSaveSec + seconds + 1);
  }
  return persistence.lastSaveOk ? dueSec : Math.max(dueSec, persistence.lastSaveTrySec + SAVE_RETRY_SEC + 1);
}

/** The next higher `dirty` count at which a save point can become due. */
function nextDirtyMark(state: RedisState): number {
  let mark = Number.POSITIVE_INFINITY;
  for (const { changes } of state.config.save) {
    if (changes > state.persistence.dirty) mark = Math.min(mark, changes);
  }
  return mark;
}

/** Schedules the next wake-up. */
export function reschedule(state: RedisState, host: Host): void {
  state.rescheduleNeeded = false;
  if (state.exited) return;
  if (state.load !== null) {
    host.wakeAt(socketLoadDueUs(state, host, loadDueUs(state, host, state.load)));
    return;
  }
  passTicks(state, host.nowUs);
  state.persistence.dirtyMark = nextDirtyMark(state);
  const cron = state.cron;
  const isLiteral = state.literalCron || cron.loops === cron.resumedLoops;
  cron.dueLoops = isLiteral ? cron.loops : nextDueLoops(state, host);
  host.wakeAt(Math.min(tickDueUs(state), transferDueUs(state)));
}

/** The next step of an RDB transfer or of a buffered stream. These do not wait for a tick. */
function transferDueUs(state: RedisState): number {
  let dueUs = Number.POSITIVE_INFINITY;
  if (state.child?.kind === 'rdb-socket' && !state.child.sent) dueUs = state.child.doneUs;
  for (const replica of state.replicas) dueUs = Math.min(dueUs, replica.bulkEndUs, flushDueUs(replica));
  return dueUs;
}

/**
 * The number of the first tick with something to do: that of replicationCron, or the first after a deadline.
 */
function nextDueLoops(state: RedisState, host: Host): number {
  const { cron } = state;
  const phase = cron.loops % cron.loopsPerSecond;
  const replicationTick = phase === 0 ? cron.loops : cron.loops + cron.loopsPerSecond - phase;
  const deadlineUs = tickDeadlineUs(state, host);
  if (deadlineUs === Number.POSITIVE_INFINITY) return replicationTick;
  const wait = Math.max(0, Math.ceil((deadlineUs - cron.nextUs) / cron.periodUs));
  return Math.min(replicationTick, cron.loops + wait);
}

/** The earliest time at which a tick has something to do besides replicationCron. */
function tickDeadlineUs(state: RedisState, host: Host): number {
  if (state.shutdown.phase !== 'none' || state.failover.phase !== 'none') return host.nowUs;
  let deadlineUs = Number.POSITIVE_INFINITY;
  if (state.pauses.clientUs > 0) deadlineUs = state.pauses.clientUs;
  for (const connection of state.waiting) {
    deadlineUs = Math.min(deadlineUs, entryOf(state.clients, connection)?.wait?.deadlineUs ?? deadlineUs);
  }
  if (!state.persistence.aofWriteOk) return host.nowUs;
  if (hasExpiries(state.keyspace) && !isReplica(state)) {
    deadlineUs = Math.min(deadlineUs, expiryDueUs(state.keyspace, host));
  }
  return Math.min(deadlineUs, childDeadlineUs(state, host));
}

function childDeadlineUs(state: RedisState, host: Host): number {
  if (state.child?.kind === 'rdb-socket' && !state.child.sent) return Number.POSITIVE_INFINITY;
  if (state.child !== null) return state.child.doneUs;
  const rewriteUs = rewriteDue(state) ? state.persistence.rewriteNotBeforeUs : Number.POSITIVE_INFINITY;
  const saveUs = savePointDueSec(state) * SECOND_US - (host.wallUs - host.nowUs);
  return Math.min(rewriteUs, saveUs);
}

/** During a load: its end, or the next progress callback that has something to do (R-CLK-5). */
function loadDueUs(state: RedisState, host: Host, load: Load): number {
  if (load.input.length > 0 || state.shutdown.phase === 'requested') {
    return Math.min(load.endUs, callbackAfter(load, host.nowUs));
  }
  if (load.kind === 'boot') return load.endUs;
  const newlineUs = (load.newlineSec + 1) * SECOND_US - (host.wallUs - host.nowUs);
  return Math.min(load.endUs, callbackAfter(load, Math.max(newlineUs, host.nowUs)));
}
