/** What follows from the role that INFO reports (S-ROLE-*). */
import type { Host } from '../process.ts';
import { refersToAddress } from './address.ts';
import { announce } from './announcing.ts';
import { wallNow } from './clock.ts';
import {
  COORDINATED_FAILOVER,
  CRASH_AFTER_PROMOTION,
  FAILOVER_IN_PROGRESS,
  MASTER,
  O_DOWN,
  PROMOTED,
  RECONF_DONE,
  RECONF_INPROG,
  RECONF_SENT,
  RECONF_SLAVES,
  S_DOWN,
  SLAVE,
  WAIT_PROMOTION,
} from './flags.ts';
import { forceHello } from './hello.ts';
import { flushConfig } from './persistence.ts';
import { scheduleReconfigScript } from './scripts.ts';
import { crashIfArmed } from './simulatedFailure.ts';
import { finishHandover, sendSlaveOf } from './slaveof.ts';
import { type Instance, markUnsaved, masterOf, NO_INSTANCE, type SentinelState } from './state.ts';

/** Records a change of the reported role, also in TILT mode (S-ROLE-1). */
export function noteRole(state: SentinelState, host: Host, instance: Instance, role: number): void {
  instance.roleReportedUs = wallNow(host);
  instance.roleReported = role;
  if (role === SLAVE) instance.slaveConfChangeUs = wallNow(host);
  const event = (instance.flags & role) !== 0 ? '+role-change' : '-role-change';
  announce(state, host, event, instance, `new reported role is ${role === MASTER ? 'master' : 'slave'}`);
}

/** True if the master is up, reports the master role, and has a recent INFO (S-ROLE-8). */
export function looksSane(state: SentinelState, host: Host, master: Instance): boolean {
  if (master.roleReported !== MASTER || (master.flags & (S_DOWN | O_DOWN)) !== 0) return false;
  return wallNow(host) - master.infoRefreshUs < 2 * state.periods.infoMs * 1000;
}

/** True if the instance's latest SDOWN or ODOWN began more than `waitMs` ago, or it had none (S-ROLE-9). */
function hadNoDownFor(host: Host, instance: Instance, waitMs: number): boolean {
  const sinceUs = Math.max(instance.sDownSinceUs, instance.oDownSinceUs);
  return sinceUs === 0 || wallNow(host) - sinceUs > waitMs * 1000;
}

function isExpectedPromotion(instance: Instance, master: Instance): boolean {
  if ((instance.flags & PROMOTED) === 0 || (master.flags & FAILOVER_IN_PROGRESS) === 0) return false;
  return master.failoverState === WAIT_PROMOTION;
}

/** Confirms the promotion of the selected replica. From here on the failover is never aborted (S-ROLE-4). */
function promotionDetected(state: SentinelState, host: Host, replica: Instance, master: Instance): void {
  master.configEpoch = master.failoverEpoch;
  master.failoverState = RECONF_SLAVES;
  master.failoverStateChangeUs = wallNow(host);
  markUnsaved(state, master);
  flushConfig(state, host);
  announce(state, host, '+promoted-slave', replica);
  if (crashIfArmed(state, host, CRASH_AFTER_PROMOTION)) return;
  if ((master.flags & COORDINATED_FAILOVER) !== 0) {
    finishHandover(state, host, master);
    finishHandover(state, host, replica);
  }
  announce(state, host, '+failover-state-reconf-slaves', master);
  scheduleReconfigScript(state, host, master, 'leader', master.address, replica.address);
  forceHello(state, master);
}

/**
 * How long a Sentinel waits before it demotes a replica that reports the master role: `waitMs` from
 * `sinceUs`.
 */
export interface DemotionWait {
  readonly waitMs: number;
  readonly sinceUs: number;
  /**
   * What `sinceUs` is: the first report of that role (S-ROLE-5), or the start of the last SDOWN (S-ROLE-9),
   * whichever is later.
   */
  readonly reason: 'role' | 'down';
}

export function demotionWait({ periods }: SentinelState, replica: Instance): DemotionWait {
  const { roleReportedUs, sDownSinceUs, oDownSinceUs } = replica;
  const downUs = Math.max(sDownSinceUs, oDownSinceUs);
  const reason = downUs > roleReportedUs ? 'down' : 'role';
  return { waitMs: 4 * periods.publishMs, sinceUs: Math.max(downUs, roleReportedUs), reason };
}

/**
 * Demotes a replica that reports the master role, if the real master is healthy and the wait is over
 * (S-ROLE-5).
 */
function convertToSlave(state: SentinelState, host: Host, replica: Instance, master: Instance): void {
  if ((replica.flags & PROMOTED) !== 0 || !looksSane(state, host, master)) return;
  const { waitMs, sinceUs } = demotionWait(state, replica);
  if (wallNow(host) - sinceUs <= waitMs * 1000) return;
  if (sendSlaveOf(state, host, replica, master.address)) announce(state, host, '+convert-to-slave', replica);
}

/**
 * Repoints a replica that follows another server than the master's address, which during a failover is still
 * the old one (S-ROLE-6).
 */
function fixSlaveConfig(state: SentinelState, host: Host, replica: Instance, master: Instance): void {
  const follows =
    replica.slaveMasterPort === master.address.port &&
    refersToAddress(state, host, replica.slaveMasterHost, master.address);
  if (follows || !looksSane(state, host, master)) return;
  if (!hadNoDownFor(host, replica, master.failoverTimeoutMs)) return;
  if (wallNow(host) - replica.slaveConfChangeUs <= master.failoverTimeoutMs * 1000) return;
  if (sendSlaveOf(state, host, replica, master.address)) announce(state, host, '+fix-slave-config', replica);
}

/** Repoints a former master whose FAILOVER has not ended within failover-timeout (S-COORD-7). */
function fixStuckHandover(state: SentinelState, host: Host, replica: Instance, master: Instance): void {
  if (replica.handover !== 'running' || !looksSane(state, host, master)) return;
  if (!hadNoDownFor(host, replica, master.failoverTimeoutMs)) return;
  if (wallNow(host) - replica.handoverChangeUs <= master.failoverTimeoutMs * 1000) return;
  if (sendSlaveOf(state, host, replica, master.address)) announce(state, host, '+fix-slave-config', replica);
}

function followsPromoted(state: SentinelState, host: Host, replica: Instance, master: Instance): boolean {
  if (master.promotedSlaveId === NO_INSTANCE || replica.slaveMasterHost === '') return false;
  const { address } = state.instances[master.promotedSlaveId]!;
  return (
    replica.slaveMasterPort === address.port && refersToAddress(state, host, replica.slaveMasterHost, address)
  );
}

/** Advances a replica from sent to in progress, and on to done. One INFO may show both steps (S-ROLE-7). */
function reconfigurationProgress(
  state: SentinelState,
  host: Host,
  replica: Instance,
  master: Instance,
): void {
  if ((replica.flags & RECONF_SENT) !== 0 && followsPromoted(state, host, replica, master)) {
    replica.flags = (replica.flags & ~RECONF_SENT) | RECONF_INPROG;
    announce(state, host, '+slave-reconf-inprog', replica);
  }
  if ((replica.flags & RECONF_INPROG) !== 0 && replica.slaveMasterLinkUp) {
    replica.flags = (replica.flags & ~RECONF_INPROG) | RECONF_DONE;
    announce(state, host, '+slave-reconf-done', replica);
  }
}

/** Acts on the role in each INFO of a replica entry. Does nothing for a master entry (S-ROLE-3). */
export function actOnRole(state: SentinelState, host: Host, instance: Instance, role: number): void {
  if ((instance.flags & SLAVE) === 0) return;
  const master = masterOf(state, instance);
  if (role === MASTER) {
    if (isExpectedPromotion(instance, master)) promotionDetected(state, host, instance, master);
    else convertToSlave(state, host, instance, master);
    return;
  }
  fixStuckHandover(state, host, instance, master);
  fixSlaveConfig(state, host, instance, master);
  if ((instance.flags & (RECONF_SENT | RECONF_INPROG)) !== 0) {
    reconfigurationProgress(state, host, instance, master);
  }
}
