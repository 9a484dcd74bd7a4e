/**
 * Pauses of clients. Their commands are held, not refused, after all checks of R-ROLE-1 have passed
 * (R-SHUT-7).
 */

import type { Request } from '../commands.ts';
import { entryOf } from '../connectionTable.ts';
import type { Host } from '../process.ts';
import type { Client, RedisState } from './state.ts';
import { flagsOf } from './syntax/requestFlags.ts';

export function writesPaused(state: RedisState): boolean {
  const { clientUs, shutdownUs, failoverUs } = state.pauses;
  return clientUs > 0 || shutdownUs > 0 || failoverUs > 0;
}

/** Whether this command must wait; replicas are exempt. */
export function mustHold(state: RedisState, client: Client, request: Request): boolean {
  if (!writesPaused(state) || client.replica !== null) return false;
  if (state.pauses.clientUs > 0 && state.pauses.clientAll) return true;
  return request.kind === 'EXEC' ? (client.queued ?? []).some(mayReplicate) : mayReplicate(request);
}

function mayReplicate(request: Request): boolean {
  const flags = flagsOf(request);
  return flags.write || flags.mayReplicate;
}

/** Holds a request until the pause ends. The client's later requests wait behind it. */
export function holdClient(state: RedisState, client: Client, request: Request): void {
  client.blocked = 'pause';
  client.pending.unshift(request);
  state.held.push(client.connection);
}

/** CLIENT PAUSE: never shortens a pause in force. */
export function pauseClients(state: RedisState, host: Host, timeoutMs: number, writesOnly: boolean): void {
  const pauses = state.pauses;
  const active = pauses.clientUs > 0;
  pauses.clientUs = Math.max(pauses.clientUs, host.nowUs + timeoutMs * 1000);
  pauses.clientAll = !writesOnly || (active && pauses.clientAll);
  state.rescheduleNeeded = true;
  host.announce('writes-paused', String(timeoutMs));
}

/** CLIENT UNPAUSE, or the end of CLIENT PAUSE's time. */
export function unpauseClients(state: RedisState, host: Host): void {
  if (state.pauses.clientUs > 0) host.announce('writes-unpaused', '');
  state.pauses.clientUs = 0;
  state.pauses.clientAll = false;
}

/** Ends a CLIENT PAUSE whose time is over. Called by serverCron. */
export function expirePause(state: RedisState, host: Host): void {
  if (state.pauses.clientUs > 0 && host.nowUs >= state.pauses.clientUs) unpauseClients(state, host);
}

/** With no pause left, held clients may go on in the order in which they were held. */
export function releaseHeld(state: RedisState): void {
  if (state.held.length === 0 || writesPaused(state)) return;
  for (const connection of state.held) {
    const client = entryOf(state.clients, connection);
    if (client === undefined || client.blocked !== 'pause') continue;
    client.blocked = 'no';
    state.unblocked.push(connection);
  }
  state.held = [];
}
