/** SDOWN: failure detection by one Sentinel (S-SDOWN-*). */
import type { Host } from '../process.ts';
import { announce } from './announcing.ts';
import { wallNow } from './clock.ts';
import { MASTER, MASTER_REBOOT, S_DOWN, SCRIPT_KILL_SENT, SLAVE } from './flags.ts';
import { closeCommandConnection, closePubsubConnection } from './links.ts';
import { type Instance, type Link, linkOf, NO_CONNECTION, type SentinelState } from './state.ts';

/**
 * Why an instance is marked as down (S-SDOWN-5): no valid reply, or a master that reports the replica role or
 * has rebooted.
 */
export type DownReason = 'silent' | 'says-slave' | 'rebooted';

/** The time since which Sentinel has waited for a valid reply, or 0 if it is not waiting (S-SDOWN-1). */
export function silentSinceUs(link: Link): number {
  if (link.actPingUs !== 0) return link.actPingUs;
  return link.disconnected ? link.lastAvailUs : 0;
}

function silence(link: Link, nowUs: number): number {
  const sinceUs = silentSinceUs(link);
  return sinceUs === 0 ? 0 : nowUs - sinceUs;
}

/** A master that replies is still down if it has reported the replica role, or a reboot, for too long (S-SDOWN-5). */
function masterDownReason(state: SentinelState, instance: Instance, nowUs: number): DownReason | null {
  if (instance.roleReported === SLAVE) {
    const waitUs = (instance.downAfterMs + 2 * state.periods.infoMs) * 1000;
    if (nowUs - instance.roleReportedUs > waitUs) return 'says-slave';
  }
  if ((instance.flags & MASTER_REBOOT) === 0) return null;
  const rebootedUs = nowUs - instance.masterRebootSinceUs;
  return rebootedUs > instance.masterRebootDownAfterMs * 1000 ? 'rebooted' : null;
}

/** Replicas and Sentinels are down only if they do not reply (S-SDOWN-9). */
function reasonAfter(
  state: SentinelState,
  instance: Instance,
  silenceUs: number,
  nowUs: number,
): DownReason | null {
  if (silenceUs > instance.downAfterMs * 1000) return 'silent';
  return (instance.flags & MASTER) !== 0 ? masterDownReason(state, instance, nowUs) : null;
}

/** Null if the instance is not down at this wall-clock time (S-SDOWN-5). */
export function downReason(
  state: SentinelState,
  instance: Instance,
  link: Link,
  nowUs: number,
): DownReason | null {
  return reasonAfter(state, instance, silence(link, nowUs), nowUs);
}

/** True if a PING has been unanswered for half of down-after, so that Sentinel reconnects (S-SDOWN-3). */
function commandIsHalfOpen(state: SentinelState, instance: Instance, link: Link, nowUs: number): boolean {
  if (link.cc === NO_CONNECTION || link.actPingUs === 0) return false;
  if (nowUs - link.ccConnUs <= state.periods.minLinkReconnectMs * 1000) return false;
  const halfUs = Math.floor(instance.downAfterMs / 2) * 1000;
  return nowUs - link.actPingUs > halfUs && nowUs - link.lastPongUs > halfUs;
}

/** True if no message has arrived for three hello periods, so that Sentinel subscribes again (S-SDOWN-4). */
function pubsubIsHalfOpen(state: SentinelState, link: Link, nowUs: number): boolean {
  if (link.pc === NO_CONNECTION) return false;
  if (nowUs - link.pcConnUs <= state.periods.minLinkReconnectMs * 1000) return false;
  return nowUs - link.pcLastActivityUs > 3 * state.periods.publishMs * 1000;
}

/** Marks the instance as down in the view of this Sentinel alone (S-SDOWN-6). */
function becomeSubjectivelyDown(state: SentinelState, host: Host, instance: Instance): void {
  announce(state, host, '+sdown', instance);
  instance.sDownSinceUs = wallNow(host);
  instance.flags |= S_DOWN;
}

/** Ends SDOWN, but keeps the time at which it began (S-SDOWN-7). */
function becomeSubjectivelyUp(state: SentinelState, host: Host, instance: Instance): void {
  announce(state, host, '-sdown', instance);
  instance.flags &= ~(S_DOWN | SCRIPT_KILL_SENT);
}

/** Updates SDOWN. The time without a reply is measured before half-open connections are closed (S-SDOWN-1). */
export function checkSubjectivelyDown(state: SentinelState, host: Host, instance: Instance): void {
  const link = linkOf(state, instance);
  const nowUs = wallNow(host);
  const silenceUs = silence(link, nowUs);
  if (commandIsHalfOpen(state, instance, link, nowUs)) closeCommandConnection(state, host, link);
  if (pubsubIsHalfOpen(state, link, nowUs)) closePubsubConnection(state, host, link);
  const down = reasonAfter(state, instance, silenceUs, nowUs) !== null;
  if (down === ((instance.flags & S_DOWN) !== 0)) return;
  if (down) becomeSubjectivelyDown(state, host, instance);
  else becomeSubjectivelyUp(state, host, instance);
}
