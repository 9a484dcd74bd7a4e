/** The transactions with which a Sentinel changes the roles of nodes (S-RECONF-1, S-COORD-3, S-COORD-4). */
import type { Request } from '../commands.ts';
import type { Host } from '../process.ts';
import { announced } from './address.ts';
import { ASKED_NOTHING, sendCounted } from './outbox.ts';
import { type Address, type Instance, linkOf, NO_CONNECTION, type SentinelState } from './state.ts';

const MULTI: Request = { kind: 'MULTI' };
const REWRITE: Request = { kind: 'CONFIG REWRITE' };
const KILL_NORMAL: Request = { kind: 'CLIENT KILL', type: 'normal', skipMe: true };
const KILL_PUBSUB: Request = { kind: 'CLIENT KILL', type: 'pubsub', skipMe: true };
const UNPAUSE: Request = { kind: 'CLIENT UNPAUSE' };
const EXEC: Request = { kind: 'EXEC' };
export const FAILOVER_ABORT: Request = {
  kind: 'FAILOVER',
  to: null,
  force: false,
  abort: true,
  timeoutMs: 0,
};

/**
 * Sends the requests in MULTI and EXEC. False without a command connection. The replies are ignored, so a
 * refusal goes unnoticed.
 */
function sendTransaction(
  state: SentinelState,
  host: Host,
  instance: Instance,
  requests: readonly Request[],
): boolean {
  const link = linkOf(state, instance);
  if (link.cc === NO_CONNECTION) return false;
  for (const request of [MULTI, ...requests, EXEC]) {
    sendCounted(state, host, instance, link, link.cc, request, ASKED_NOTHING);
  }
  return true;
}

/**
 * True if FAILOVER ABORT must precede SLAVEOF, which a server refuses during a FAILOVER. Valkey 9.0.0 sends
 * it even if none is running (S-COORD-7, S-COORD-8).
 */
function abortsHandover({ traits }: SentinelState, { handover }: Instance): boolean {
  return handover === 'running' || (handover === 'none' && traits.alwaysAbortsFailover);
}

/** The commands between MULTI and EXEC that change the role of the node. */
export function roleChangeRequests(state: SentinelState, instance: Instance, to: Address | null): Request[] {
  const target = to === null ? null : { host: announced(state, to), port: to.port };
  const role: Request = { kind: 'REPLICAOF', word: 'SLAVEOF', to: target };
  const abort = abortsHandover(state, instance) ? [FAILOVER_ABORT] : [];
  return [...abort, role, REWRITE, KILL_NORMAL, KILL_PUBSUB];
}

/** Makes the node a replica of `to`, or a master if that is null. */
export function sendSlaveOf(
  state: SentinelState,
  host: Host,
  instance: Instance,
  to: Address | null,
): boolean {
  return sendTransaction(state, host, instance, roleChangeRequests(state, instance, to));
}

/**
 * Sends CLIENT PAUSE and FAILOVER. That pause outlasts FAILOVER's own, so that the held clients are
 * disconnected rather than refused (S-COORD-3).
 */
export function sendHandover(
  state: SentinelState,
  host: Host,
  master: Instance,
  to: Address,
  timeoutMs: number,
): boolean {
  const target = { host: announced(state, to), port: to.port };
  return sendTransaction(state, host, master, [
    { kind: 'CLIENT PAUSE', timeoutMs, writesOnly: true },
    { kind: 'FAILOVER', to: target, force: false, abort: false, timeoutMs },
  ]);
}

/** FAILOVER neither saves the new role nor disconnects clients, so the leader does both (S-COORD-4). */
export function finishHandover(state: SentinelState, host: Host, instance: Instance): void {
  sendTransaction(state, host, instance, [REWRITE, KILL_NORMAL, KILL_PUBSUB, UNPAUSE]);
}
