/** The failover state machine. It takes at most one step in each tick (S-FSM-*). */
import type { Host } from '../process.ts';
import { announce } from './announcing.ts';
import { wallNow } from './clock.ts';
import { leaderOf } from './election.ts';
import {
  COORDINATED_FAILOVER,
  CRASH_AFTER_ELECTION,
  FAILOVER_IN_PROGRESS,
  FORCE_FAILOVER,
  NONE,
  PROMOTED,
  RECONF_SLAVES,
  SELECT_SLAVE,
  SEND_SLAVEOF_NOONE,
  WAIT_PROMOTION,
  WAIT_START,
} from './flags.ts';
import { reconfigureNextSlaves } from './reconfiguration.ts';
import { selectSlave } from './selection.ts';
import { crashIfArmed } from './simulatedFailure.ts';
import { sendHandover, sendSlaveOf } from './slaveof.ts';
import { type Instance, linkOf, NO_INSTANCE, type SentinelState } from './state.ts';

/** Changes the state, and restarts the time by which its timeout is measured. */
export function enterState(host: Host, master: Instance, failoverState: number): void {
  master.failoverState = failoverState;
  master.failoverStateChangeUs = wallNow(host);
}

/** Gives up a failover before its promotion. The start time stays, and so delays the next attempt (S-FSM-7). */
function abortFailover(state: SentinelState, host: Host, master: Instance): void {
  master.flags &= ~(FAILOVER_IN_PROGRESS | FORCE_FAILOVER | COORDINATED_FAILOVER);
  enterState(host, master, NONE);
  if (master.promotedSlaveId === NO_INSTANCE) return;
  state.instances[master.promotedSlaveId]!.flags &= ~PROMOTED;
  master.promotedSlaveId = NO_INSTANCE;
}

/** Gives up after the election timeout (S-FSM-3). A vote for another Sentinel restarts that timeout. */
function abortIfNotElected(state: SentinelState, host: Host, master: Instance): void {
  const timeoutMs = Math.min(state.periods.electionTimeoutMs, master.failoverTimeoutMs);
  if (wallNow(host) - master.failoverStartUs <= timeoutMs * 1000) return;
  announce(state, host, '-failover-abort-not-elected', master);
  abortFailover(state, host, master);
}

/** Counts the votes (S-FSM-2). Despite its name, the state WAIT_START has no delay (S-START-4). */
function waitStart(state: SentinelState, host: Host, master: Instance): void {
  const leader = leaderOf(state, host, master, master.failoverEpoch);
  const isLeader = leader !== '' && leader.toLowerCase() === state.myId.toLowerCase();
  if (!isLeader && (master.flags & FORCE_FAILOVER) === 0) {
    abortIfNotElected(state, host, master);
    return;
  }
  announce(state, host, '+elected-leader', master);
  if (crashIfArmed(state, host, CRASH_AFTER_ELECTION)) return;
  enterState(host, master, SELECT_SLAVE);
  announce(state, host, '+failover-state-select-slave', master);
}

/** Selects the replica to promote, or gives up if none is eligible (S-FSM-4). */
function chooseSlave(state: SentinelState, host: Host, master: Instance): void {
  const replica = selectSlave(state, host, master);
  if (replica === null) {
    announce(state, host, '-failover-abort-no-good-slave', master);
    abortFailover(state, host, master);
    return;
  }
  announce(state, host, '+selected-slave', replica);
  replica.flags |= PROMOTED;
  master.promotedSlaveId = replica.id;
  enterState(host, master, SEND_SLAVEOF_NOONE);
  announce(state, host, '+failover-state-send-slaveof-noone', replica);
}

/** Gives up after failover-timeout. Until then the leader waits for INFO, and does not repeat its command (S-FSM-6). */
function abortIfSlaveTimedOut(state: SentinelState, host: Host, master: Instance): void {
  if (wallNow(host) - master.failoverStateChangeUs <= master.failoverTimeoutMs * 1000) return;
  announce(state, host, '-failover-abort-slave-timeout', master);
  abortFailover(state, host, master);
}

/** Sends REPLICAOF NO ONE to the selected replica, as soon as it is connected (S-FSM-5). */
function sendSlaveofNoOne(state: SentinelState, host: Host, master: Instance): void {
  const promoted = state.instances[master.promotedSlaveId]!;
  if (linkOf(state, promoted).disconnected) {
    abortIfSlaveTimedOut(state, host, master);
    return;
  }
  if (!sendSlaveOf(state, host, promoted, null)) return;
  announce(state, host, '+failover-state-wait-promotion', promoted);
  enterState(host, master, WAIT_PROMOTION);
}

/** A coordinated failover is given up if less than this is left of failover-timeout. */
const MIN_HANDOVER_MS = 1000;

/**
 * In Valkey's coordinated failover, asks the master itself to hand over, within the rest of failover-timeout
 * (S-COORD-3, S-COORD-5).
 */
function requestHandover(state: SentinelState, host: Host, master: Instance): void {
  const leftMs = master.failoverTimeoutMs - Math.floor((wallNow(host) - master.failoverStateChangeUs) / 1000);
  if (leftMs < MIN_HANDOVER_MS) {
    announce(state, host, '-failover-abort-master-timeout', master);
    abortFailover(state, host, master);
    return;
  }
  if (linkOf(state, master).disconnected) return;
  const promoted = state.instances[master.promotedSlaveId]!;
  if (!sendHandover(state, host, master, promoted.address, leftMs)) return;
  announce(state, host, '+failover-state-wait-promotion', promoted);
  enterState(host, master, WAIT_PROMOTION);
}

/**
 * Takes one step of a running failover (S-FSM-1), even if the master is up again (S-FSM-8). The last state,
 * UPDATE_CONFIG, is handled at the end of the tick.
 */
export function stepFailover(state: SentinelState, host: Host, master: Instance): void {
  if ((master.flags & FAILOVER_IN_PROGRESS) === 0) return;
  switch (master.failoverState) {
    case WAIT_START:
      waitStart(state, host, master);
      break;
    case SELECT_SLAVE:
      chooseSlave(state, host, master);
      break;
    case SEND_SLAVEOF_NOONE:
      if ((master.flags & COORDINATED_FAILOVER) === 0) sendSlaveofNoOne(state, host, master);
      else requestHandover(state, host, master);
      break;
    case WAIT_PROMOTION:
      abortIfSlaveTimedOut(state, host, master);
      break;
    case RECONF_SLAVES:
      reconfigureNextSlaves(state, host, master);
      break;
  }
}
