/** One tick of Sentinel's timer: it checks every master, replica and other Sentinel that it knows (S-TIMER-7..11). */
import type { Host } from '../process.ts';
import { announce } from './announcing.ts';
import { askOtherSentinels } from './asking.ts';
import { wallNow } from './clock.ts';
import { refreshAll, refreshDue, ticksAreLiteral } from './due.ts';
import { stepFailover } from './failover.ts';
import { MASTER, UPDATE_CONFIG } from './flags.ts';
import { reconnectInstance } from './links.ts';
import { checkObjectivelyDown } from './objectiveDown.ts';
import { sendPeriodicCommands } from './periodic.ts';
import { startFailoverIfNeeded } from './starting.ts';
import type { Instance, SentinelState } from './state.ts';
import { checkSubjectivelyDown } from './subjectiveDown.ts';
import { switchToPromotedSlave } from './switching.ts';
import { finishTick } from './ticks.ts';
import { checkTilt, tiltHolds } from './tilt.ts';

/** Updates ODOWN, and starts or advances a failover (S-TIMER-9). A new one requests votes at once (S-START-5). */
function actOnMaster(state: SentinelState, host: Host, master: Instance): void {
  checkObjectivelyDown(state, host, master);
  if (startFailoverIfNeeded(state, host, master)) askOtherSentinels(state, host, master, true);
  stepFailover(state, host, master);
  if (!state.exited) askOtherSentinels(state, host, master, false);
}

/**
 * Reconnects, sends PING, INFO and hello, and detects failures (S-TIMER-9). A link that has just reconnected gets its
 * commands in the same tick (S-LINK-7). In TILT mode, Sentinel only collects information.
 */
function handleInstance(state: SentinelState, host: Host, instance: Instance): void {
  reconnectInstance(state, host, instance);
  sendPeriodicCommands(state, host, instance);
  if (tiltHolds(state, host)) return;
  checkSubjectivelyDown(state, host, instance);
  if ((instance.flags & MASTER) !== 0) actOnMaster(state, host, instance);
}

/** Skips an instance that has nothing to do before `dueUs`. With `literal`, none is skipped. */
function handleIfDue(state: SentinelState, host: Host, instance: Instance, literal: boolean): void {
  if (!literal && !state.dueStale && instance.dueUs > wallNow(host)) return;
  handleInstance(state, host, instance);
  if (!state.dueStale) refreshDue(state, instance);
}

function handleTable(state: SentinelState, host: Host, ids: readonly number[], literal: boolean): void {
  for (let i = 0; i < ids.length && !state.exited; i++) {
    handleIfDue(state, host, state.instances[ids[i]!]!, literal);
  }
}

/**
 * Handles each master with its replicas and Sentinels. Of the failovers that have ended, only the last switches its
 * master's address in this tick (S-TIMER-8).
 */
function handleMasters(state: SentinelState, host: Host, literal: boolean): void {
  let switching: Instance | null = null;
  for (let i = 0; i < state.masterIds.length && !state.exited; i++) {
    const master = state.instances[state.masterIds[i]!]!;
    handleIfDue(state, host, master, literal);
    handleTable(state, host, master.replicaIds, literal);
    handleTable(state, host, master.sentinelIds, literal);
    if (master.failoverState === UPDATE_CONFIG) switching = master;
  }
  if (switching !== null && !state.exited) switchToPromotedSlave(state, host, switching);
}

function announceMasters(state: SentinelState, host: Host): void {
  for (const id of state.masterIds) {
    const master = state.instances[id]!;
    announce(state, host, '+monitor', master, `quorum ${master.quorum}`);
  }
  state.started = true;
}

/** Runs one tick (S-TIMER-7). The first begins with a `+monitor` event for each master (S-PERSIST-6). */
export function runTick(state: SentinelState, host: Host): void {
  const literal = ticksAreLiteral(state);
  if (!state.started) announceMasters(state, host);
  state.tickForced = false;
  checkTilt(state, host);
  handleMasters(state, host, literal);
  if (literal || state.dueStale) refreshAll(state);
  state.dueTouched = true;
  finishTick(state.ticks, host.nowUs);
}
