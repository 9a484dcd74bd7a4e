/** Decides whether a run leaves a cluster that can still fail over: it crashes the master once more, in a copy. */

import { withOtherHarms } from '../../domain/runResult/followUp.ts';
import type { CrashTrial, NextCrash, NoTrialReason } from '../../domain/runResult/nextCrash.ts';
import { hasResumed, longestDowntimeMsOf, worstNextCrash } from '../../domain/runResult/nextCrash.ts';
import { isWorseTrial, mayBeWorse, trialHarmsOf } from '../../domain/runResult/trialHarm.ts';
import { promptFailoverMs } from '../../domain/scenario/timeSpans.ts';
import { trialPlanOf } from './faultTrial.ts';
import { type GroupState, groupStateOf } from './groupState.ts';
import type { MasterGroup } from './masterGroups.ts';
import { masterGroupOf } from './masterGroups.ts';
import { referenceRunOf, referenceTimelineOf, type Simulate, touchedGroupsOf } from './referenceRun.ts';
import { idleUntil, latestSettledUs, settle, type TrialSimulation } from './settling.ts';
import { MASTER_CRASH } from './trialFaults.ts';
import { unfinishedPartOf } from './unfinishedTimeline.ts';
import { closeMarginsOf, ELECTION_MS, marginsOf, worstTrialOf } from './worstTrial.ts';

/** True for a late failover or a loss. Writes that do not resume after a promotion would not in a second trial either. */
function mayBeChance({ cluster }: TrialSimulation, group: MasterGroup, trial: CrashTrial): boolean {
  if (trial.promoted === null || trial.splitVotes > 0) return true;
  if ((trial.lostWrites ?? 0) > marginsOf(cluster, group).lostWrites) return true;
  return longestDowntimeMsOf(trial) > promptFailoverMs(cluster.scenario.deployment) + ELECTION_MS;
}

/** Advances the simulation. If a passing state or a split vote may have caused the result, a clearly better second trial counts. */
function settleAndCrash(
  simulation: TrialSimulation,
  group: MasterGroup,
  notBeforeUs = 0,
): CrashTrial | NoTrialReason {
  const { cluster } = simulation;
  const crash = (): CrashTrial | NoTrialReason =>
    worstTrialOf(simulation, trialPlanOf(cluster, group, [MASTER_CRASH])) ?? 'limit';
  const latestUs = latestSettledUs(simulation);
  const first = settle(simulation, group, notBeforeUs) ?? crash();
  if (typeof first === 'string' || simulation.nowUs >= latestUs) return first;
  if (!mayBeChance(simulation, group, first)) return first;
  const second = idleUntil(simulation, group, latestUs) ?? crash();
  if (typeof second === 'string') return first;
  return isWorseTrial(first, second, closeMarginsOf(cluster, group)) ? second : first;
}

const withoutTrial = (state: GroupState, noTrial: NoTrialReason): NextCrash => ({
  ...state,
  survives: false,
  downtimeMs: null,
  isSpoilt: false,
  trial: null,
  noTrial,
});

function nextCrashOfGroup(
  simulation: TrialSimulation,
  group: MasterGroup,
  simulate: Simulate | null,
): NextCrash {
  const { cluster, prepared, said } = simulation;
  const atEnd = groupStateOf(cluster, group);
  if (unfinishedPartOf(said, prepared.scenario) !== null) return withoutTrial(atEnd, 'unfinished-timeline');

  const rewind = simulation.checkpoint();
  const trial = settleAndCrash(simulation, group);
  const state = groupStateOf(cluster, group);
  const kept = referenceTimelineOf(simulation, state);
  const margins = marginsOf(cluster, group);
  rewind();
  if (typeof trial === 'string') return withoutTrial(atEnd, trial);

  const survives = trial.promoted !== null && trial.clients.every(hasResumed);
  const downtimeMs = survives ? longestDowntimeMsOf(trial) : null;
  const result = { ...state, survives, downtimeMs, isSpoilt: false, trial };
  if (simulate === null || !mayBeWorse(trial, margins)) return result;
  if (kept.length === prepared.scenario.timeline.length) return result;
  const reference = settleAndCrash(referenceRunOf(prepared, kept, simulate), group, 1000 * trial.atMs - 1);
  if (typeof reference === 'string') return result;
  const harms = trialHarmsOf(trial, reference, margins);
  return harms.length === 0 ? result : { ...result, isSpoilt: true, harm: harms[0]!, harms, reference };
}

/**
 * The worst of the masters that the actions have touched, or the one with this name. Undefined without a Sentinel.
 * @param simulation A run that has ended, with `withStandIns`, and that nobody observes. It is left as it was.
 * @param simulate Null to leave out the comparison with the untouched deployment, which decides `isSpoilt`.
 */
export function judgeNextCrash(
  simulation: TrialSimulation,
  simulate: Simulate | null,
  masterName?: string,
): NextCrash | undefined {
  simulation.endAt(simulation.nowUs);
  const groups =
    masterName === undefined
      ? touchedGroupsOf(simulation)
      : [masterGroupOf(simulation.cluster.scenario.deployment, masterName)!];
  const { unsimulatedCommands } = simulation.said;
  const results = groups.map((group) =>
    nextCrashOfGroup(simulation, group, unsimulatedCommands ? null : simulate),
  );
  const worst = worstNextCrash(results);
  if (worst === undefined) return undefined;
  const result = { ...withOtherHarms(worst, results), ...(unsimulatedCommands && { unsimulatedCommands }) };
  const other = worstNextCrash(results.filter(({ survives }) => !survives));
  return worst.survives && other ? { ...result, survives: false, downtimeMs: null, other } : result;
}
