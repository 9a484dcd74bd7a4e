/**
 * The `Behaviour` of a Sentinel: one function for each kind of input. Each calls `begin` first, and ends with
 * `settle`, which schedules the next tick that has something to do.
 */

import { rejectRemoteConnection } from '../acl/remoteAccess.ts';
import type { Message, Request } from '../commands.ts';
import { entryOf } from '../connectionTable.ts';
import type { CloseReason, ConnectFailure, ConnectionId, Host, Signal } from '../process.ts';
import { receiveAnswer } from './answers.ts';
import { wallNow } from './clock.ts';
import { acceptClient, receiveRequest } from './commands/receiveRequest.ts';
import { exitGracefully } from './commands/shutdown.ts';
import { settle } from './due.ts';
import { connectionLost } from './links.ts';
import { dropClient } from './pubsub.ts';
import type { SentinelDisk, SentinelSpec, SentinelState } from './state.ts';
import { advanceTicks, nextTickUs } from './ticks.ts';
import { runTick } from './timer.ts';

/**
 * Skips the idle ticks before this input. If the wall clock has jumped, the next tick must run, so that it can detect
 * the jump and enter TILT mode.
 */
function begin(state: SentinelState, host: Host, untilUs: number): void {
  advanceTicks(state, untilUs);
  const offsetUs = wallNow(host) - host.nowUs;
  if (offsetUs === state.clockOffsetUs) return;
  state.clockOffsetUs = offsetUs;
  state.tickForced = true;
  state.dueStale = true;
}

/** Returns the disk before the first start, when Sentinel has not rewritten its config file yet. */
export function format(_spec: SentinelSpec): SentinelDisk {
  return { saved: null };
}

export function accepted(state: SentinelState, host: Host, connection: ConnectionId): void {
  begin(state, host, host.nowUs);
  if (!rejectRemoteConnection(state.spec.config, state, host, connection))
    acceptClient(state, host, connection);
  settle(state, host);
}

/** Changes nothing, because Sentinel treats a link as connected from the moment it starts to connect (S-LINK-6). */
export function connected(state: SentinelState, host: Host, _connection: ConnectionId): void {
  begin(state, host, host.nowUs);
  settle(state, host);
}

function lost(state: SentinelState, host: Host, connection: ConnectionId): void {
  begin(state, host, host.nowUs);
  const client = entryOf(state.clients, connection);
  if (client !== undefined) dropClient(state, client);
  else connectionLost(state, connection);
  settle(state, host);
}

export function failed(
  state: SentinelState,
  host: Host,
  connection: ConnectionId,
  _reason: ConnectFailure,
): void {
  lost(state, host, connection);
}

export function closed(
  state: SentinelState,
  host: Host,
  connection: ConnectionId,
  _reason: CloseReason,
): void {
  lost(state, host, connection);
}

export function receive(state: SentinelState, host: Host, connection: ConnectionId, message: Message): void {
  begin(state, host, host.nowUs);
  const outgoing = entryOf(state.outgoing, connection);
  if (outgoing !== undefined) receiveAnswer(state, host, outgoing, message);
  else receiveRequest(state, host, connection, message as Request);
  settle(state, host);
}

/** Runs the tick that is due. If SIGTERM has arrived since the last one, the process exits instead, as Redis does. */
export function wake(state: SentinelState, host: Host): void {
  begin(state, host, host.nowUs);
  state.dueTouched = true;
  if (nextTickUs(state.ticks) > host.nowUs) state.ticks.wakeUs = -1;
  else if (state.shutdownAsked) exitGracefully(state, host);
  else runTick(state, host);
  settle(state, host);
}

/** After a pause, one late tick runs, however many were missed (S-TIMER-6). */
export function resumed(state: SentinelState, host: Host, stoppedAtUs: number): void {
  begin(state, host, stoppedAtUs);
  state.ticks.wakeUs = -1;
  state.dueTouched = true;
  settle(state, host);
}

/** Schedules the next tick again, because its time was computed with the old wall clock. */
export function clockChanged(state: SentinelState, host: Host): void {
  begin(state, host, host.nowUs);
  settle(state, host);
}

export function signal(state: SentinelState, host: Host, _signal: Signal): void {
  begin(state, host, host.nowUs);
  state.shutdownAsked = true;
  state.dueTouched = true;
  settle(state, host);
}

/** Loses nothing, because Sentinel syncs its config file at every rewrite (S-PERSIST-1). */
export function powerLoss(_spec: SentinelSpec, _disk: SentinelDisk, _nowUs: number): void {}
