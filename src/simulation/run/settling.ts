/** Advances a copy of a run until the states that end by themselves have ended. */

import { S_DOWN } from '../../../models/sentinel/flags.ts';
import { nextAttemptUs } from '../../../models/sentinel/starting.ts';
import { masterByName } from '../../../models/sentinel/state.ts';
import type { NoTrialReason } from '../../domain/runResult/nextCrash.ts';
import type { RunDocument } from '../../domain/runResult/runDocument.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import type { ClientPlan, TimelineEntry } from '../../domain/scenario/scenario.ts';
import { exceededLimitOf } from '../../domain/scenario/scenarioLimits.ts';
import { recoveryMs } from '../../domain/scenario/timeSpans.ts';
import { SECOND_US } from '../../util/time.ts';
import type { Cluster } from './cluster.ts';
import {
  clusterStateOf,
  hasPartition,
  hasStartingPod,
  healthProblemsOf,
  isWriting,
} from './clusterHealth.ts';
import type { MasterGroup } from './masterGroups.ts';
import { processOf, runningSentinels, singleMaster } from './nodeRoles.ts';
import type { SimulationContext } from './simulationContext.ts';
import type { Timeline } from './timeline.ts';
import { isStandIn, startStandIns, trialClientsOf } from './trialClients.ts';

/** What a trial needs of a `Simulation`. */
export interface TrialSimulation extends SimulationContext {
  readonly timeline: Timeline;
  readonly prepared: PreparedRun;
  readonly nowUs: number;
  readonly said: Omit<RunDocument, 'expectations'>;
  add(entry: TimelineEntry): void;
  runTo(atUs?: number): void;
  endAt(durationUs: number): void;
  checkpoint(): () => void;
}

export const TRIAL_STEP_US = 2 * SECOND_US;
/** Longer than the period of INFO, by which the Sentinels learn of a change. */
const SETTLED_US = 12 * SECOND_US;

/** False if the run would then exceed a limit of the simulator. A time in the past changes nothing. */
export function advanceTo(simulation: TrialSimulation, durationUs: number): boolean {
  if (durationUs <= simulation.nowUs) return true;
  if (exceededLimitOf({ ...simulation.cluster.scenario, durationUs }) !== null) return false;
  simulation.endAt(durationUs);
  simulation.runTo(durationUs);
  return true;
}

/** Runs until `isDone` has held for `heldUs`, or to `untilUs`. False if a limit of the simulator comes first. */
export function waitUntil(
  simulation: TrialSimulation,
  untilUs: number,
  heldUs: number,
  isDone: () => boolean,
): boolean {
  let sinceUs = simulation.nowUs;
  while (simulation.nowUs < Math.min(untilUs, sinceUs + heldUs)) {
    if (!advanceTo(simulation, simulation.nowUs + TRIAL_STEP_US)) return false;
    if (!isDone()) sinceUs = simulation.nowUs;
  }
  return true;
}

/** True if a Sentinel is in a state that ends by itself. */
function hasUnsettledSentinel(cluster: Cluster, masterName: string): boolean {
  const { world } = cluster;
  return runningSentinels(cluster).some(({ name, state }) => {
    const master = masterByName(state, masterName);
    if (master === null) return false;
    const wallUs = world.nowUs + world.state.machines[processOf(cluster, name).machine]!.clockOffsetUs;
    return state.tilt || (master.flags & S_DOWN) !== 0 || wallUs < nextAttemptUs(master);
  });
}

const isAnyWriting = (cluster: Cluster, clients: readonly ClientPlan[]): boolean =>
  clients.length === 0 || clients.some((each) => isWriting(cluster, each));

function isSettled(cluster: Cluster, group: MasterGroup): boolean {
  const problems = healthProblemsOf(clusterStateOf(cluster), cluster.scenario.deployment, group);
  return (
    problems.every(({ code }) => code === 'not-running') &&
    !hasUnsettledSentinel(cluster, group.name) &&
    !hasStartingPod(cluster) &&
    isAnyWriting(cluster, trialClientsOf(cluster, group))
  );
}

function whyNoTrial(cluster: Cluster, group: MasterGroup): NoTrialReason | undefined {
  if (singleMaster(cluster, group.master) === null) return 'no-single-master';
  // A stand-in may find no Sentinel that knows the master, which is for the trial to show.
  const clients = trialClientsOf(cluster, group).filter((each) => !isStandIn(each));
  return isAnyWriting(cluster, clients) ? undefined : 'writes-stopped';
}

/** By this time, whatever now passes by itself has passed. */
export const latestSettledUs = ({ nowUs, cluster }: TrialSimulation): number =>
  nowUs + 1000 * recoveryMs(cluster.scenario, 'extended');

/** Advances a cluster that has settled. Undefined if a fault can be tried then. */
export function idleUntil(
  simulation: TrialSimulation,
  group: MasterGroup,
  untilUs: number,
): NoTrialReason | undefined {
  if (!advanceTo(simulation, untilUs)) return 'limit';
  return whyNoTrial(simulation.cluster, group) && 'breaks-later';
}

/** Advances until the cluster has settled, and at least to `notBeforeUs`. Undefined if a fault can be tried then. */
export function settle(
  simulation: TrialSimulation,
  group: MasterGroup,
  notBeforeUs = 0,
): NoTrialReason | undefined {
  const { cluster } = simulation;
  const reason = whyNoTrial(cluster, group);
  if (reason !== undefined) return reason;

  startStandIns(cluster);
  // The nodes notice a partition only after their timeouts, so until then they seem healthy.
  const isPartitioned = hasPartition(cluster);
  const isDone = (): boolean => !isPartitioned && isSettled(cluster, group);
  if (!waitUntil(simulation, latestSettledUs(simulation), SETTLED_US, isDone)) return 'limit';
  return idleUntil(simulation, group, notBeforeUs);
}
