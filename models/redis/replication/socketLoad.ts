/** `repl-diskless-load`: a replica loads the RDB while it arrives (R-FULL-13). */

import type { Message, Snapshot } from '../../commands.ts';
import type { Host } from '../../process.ts';
import { SECOND_US, SHORT_STALL_US, unixSeconds } from '../clock.ts';
import { leaveLoad, loadRdb, loadsFromSocket } from '../load.ts';
import { log } from '../log.ts';
import { timeSyncLoad } from '../persistence/loadTiming.ts';
import type { Load } from '../persistence/persistenceState.ts';
import type { RedisState } from '../state.ts';
import { reconnectAfterFailure } from './link.ts';

const UNKNOWN = Number.POSITIVE_INFINITY;

export function awaitsRdb({ load }: RedisState): boolean {
  return load !== null && load.endUs === UNKNOWN;
}

/** Starts the load at the first byte of the RDB. A very short load is instead done at the last byte. */
export function beginSocketLoad(state: RedisState, host: Host, snapshot: Snapshot): void {
  if (!loadsFromSocket(state) || timeSyncLoad(state, snapshot).lastingUs < SHORT_STALL_US) return;
  loadRdb(state, host, snapshot);
  const load = state.load!;
  host.limitReading?.(state.link.connection!, (snapshot.rdbBytes * SECOND_US) / load.timing.lastingUs);
  load.endUs = UNKNOWN;
  load.timing = { ...load.timing, rdbUs: UNKNOWN };
}

function setEnd(load: Load, endUs: number): void {
  const lastingUs = endUs - load.startedUs;
  load.endUs = endUs;
  load.timing = { ...load.timing, lastingUs, rdbUs: lastingUs };
}

export function receiveWhileLoading(state: RedisState, host: Host, message: Message): void {
  const load = state.load!;
  if (message.kind === 'stream') state.link.unread.push(message);
  else state.link.ioSec = unixSeconds(host);
  if (message.kind === 'rdb-end') setEnd(load, Math.max(host.nowUs, load.startedUs + load.timing.lastingUs));
  state.rescheduleNeeded = true;
}

/** When the master will have been silent for more than so many whole seconds. */
function silentUs({ link }: RedisState, host: Host, seconds: number): number {
  return (link.ioSec + seconds + 1) * SECOND_US - (host.wallUs - host.nowUs);
}

function failureUs(state: RedisState, host: Host): number {
  return state.link.lostWhileLoading ? host.nowUs : silentUs(state, host, state.config.replTimeoutSec);
}

/**
 * The next wake-up of a load. A load from the socket blocks in its read, so without input it has no progress
 * callback, and answers nobody.
 */
export function socketLoadDueUs(state: RedisState, host: Host, callbackUs: number): number {
  if (!awaitsRdb(state)) return callbackUs;
  return Math.min(callbackUs < silentUs(state, host, 1) ? callbackUs : UNKNOWN, failureUs(state, host));
}

export function hasSocketLoadFailed(state: RedisState, host: Host): boolean {
  return awaitsRdb(state) && host.nowUs >= failureUs(state, host);
}

export function abortSocketLoad(state: RedisState, host: Host, load: Load): void {
  const reason = 'Failed trying to load the MASTER synchronization DB from socket';
  setEnd(load, host.nowUs);
  leaveLoad(state, host, load);
  log(state, host, `# ${reason}`);
  host.announce('full-resync-failed', reason);
  reconnectAfterFailure(state, host);
}
