/** Takes a master down for good, and measures the failover that follows. */

import { masterByName } from '../../../models/sentinel/state.ts';
import type { Deployment } from '../../domain/deployment/deployment.ts';
import { placementOf } from '../../domain/deployment/placement.ts';
import { countElections } from '../../domain/metrics/elections.ts';
import { lostWritesOf, promotionsOf } from '../../domain/metrics/runMetrics.ts';
import { gapsEndingAfter, longestOutageMs } from '../../domain/metrics/writeOutage.ts';
import type { CrashedClient, CrashTrial } from '../../domain/runResult/nextCrash.ts';
import type { RunClient, RunDocument } from '../../domain/runResult/runDocument.ts';
import { platformOf } from '../../domain/scenario/operations.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import type { ClientPlan, TimelineEntry } from '../../domain/scenario/scenario.ts';
import { exceededLimitOf } from '../../domain/scenario/scenarioLimits.ts';
import { SECOND_US } from '../../util/time.ts';
import type { Cluster } from './cluster.ts';
import { isWriting } from './clusterHealth.ts';
import { currentMaster, isPresent, runningSentinels, singleMaster } from './nodeRoles.ts';
import type { SimulationContext } from './simulationContext.ts';
import type { Timeline } from './timeline.ts';
import { followsFailover, isStandIn } from './trialClients.ts';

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

export interface CrashPlan {
  readonly masterName: string;
  readonly master: string;
  /** The clients that are measured. */
  readonly clients: readonly ClientPlan[];
  readonly waitMs: number;
  /** Set to take down the master's whole host, as this deployment places it. */
  readonly hostsOf?: Deployment | undefined;
}

export const TRIAL_STEP_US = 2 * SECOND_US;
/** Writes count as resumed once they have succeeded for this long, which outlasts the start of a resync. */
const RESUMED_US = 6 * SECOND_US;

/** The fault at the next whole second. It lasts for the plan's wait, in which no platform restarts the master. */
export function crashEntryOf(
  { cluster, nowUs }: TrialSimulation,
  { master, waitMs, hostsOf }: CrashPlan,
): TimelineEntry {
  const atUs = SECOND_US * (Math.floor(nowUs / SECOND_US) + 1);
  const forUs = 1000 * waitMs + TRIAL_STEP_US;
  if (hostsOf === undefined) return { atUs, verb: { do: 'kill', target: [master], forUs } };
  if (platformOf(hostsOf) === 'pods') return { atUs, verb: { do: 'power-off', target: [master], forUs } };
  const { nodes } = placementOf(hostsOf).hosts.find((host) => host.nodes.includes(master))!;
  return { atUs, verb: { do: 'power-off', target: nodes.filter((node) => isPresent(cluster, node)), forUs } };
}

/** Advances by one step. False if the run would then exceed a limit of the simulator. */
export function stepTrial(simulation: TrialSimulation): boolean {
  const durationUs = simulation.nowUs + TRIAL_STEP_US;
  if (exceededLimitOf({ ...simulation.cluster.scenario, durationUs }) !== null) return false;
  simulation.endAt(durationUs);
  simulation.runTo(durationUs);
  return true;
}

function successorOf(cluster: Cluster, { master, masterName }: CrashPlan): string | null {
  const successor = singleMaster(cluster, master);
  return successor !== master && successor === currentMaster(cluster, masterName) ? successor : null;
}

/** False if a limit of the simulator ends the wait. */
function awaitWrites(simulation: TrialSimulation, plan: CrashPlan, clients: readonly ClientPlan[]): boolean {
  const { cluster, nowUs: crashUs } = simulation;
  let stoppedUs = crashUs;
  while (simulation.nowUs < crashUs + 1000 * plan.waitMs && simulation.nowUs < stoppedUs + RESUMED_US) {
    if (!stepTrial(simulation)) return false;
    const hasResumed =
      successorOf(cluster, plan) !== null && clients.every((each) => isWriting(cluster, each));
    if (!hasResumed) stoppedUs = simulation.nowUs;
  }
  return true;
}

function resultsOf({ said }: TrialSimulation, clients: readonly ClientPlan[]): RunClient[] {
  return clients.map(({ name }) => said.clients.find((each) => each.name === name)!);
}

function downtimeSince(atMs: number, { gaps, hasOpenOutage }: RunClient): number | null {
  return hasOpenOutage ? null : Math.round(longestOutageMs.wholeGap(gapsEndingAfter(gaps, atMs)));
}

function measureCrash(simulation: TrialSimulation, plan: CrashPlan): CrashTrial | null {
  const { cluster } = simulation;
  const { master, masterName, clients } = plan;
  const blocked = clients.filter((client) => !isWriting(cluster, client));
  const writing = clients.filter((client) => isStandIn(client) || !blocked.includes(client));
  const followers = writing.filter((client) => followsFailover(client, cluster.scenario.deployment));
  const lostBefore = lostWritesOf(resultsOf(simulation, clients)) ?? 0;
  const entry = crashEntryOf(simulation, plan);
  simulation.endAt(entry.atUs);
  simulation.add(entry);
  simulation.runTo(entry.atUs);
  const atMs = simulation.nowUs / 1000;
  if (!awaitWrites(simulation, plan, followers)) return null;

  const waitedMs = Math.min(plan.waitMs, simulation.nowUs / 1000 - atMs);
  const results = resultsOf(simulation, clients);
  const downtimeOf = (client: ClientPlan, result: RunClient): number | null => {
    if (!blocked.includes(client)) return downtimeSince(atMs, result);
    // A stand-in that has never written has no gap.
    return isStandIn(client) && isWriting(cluster, client) ? waitedMs - RESUMED_US / 1000 : null;
  };
  const lost = lostWritesOf(results);
  const failovers = simulation.said.failovers.filter(({ tryAt }) => tryAt > atMs);
  const [promotion] = promotionsOf({ failovers });
  const isUndetected = runningSentinels(cluster).some(
    ({ state }) => (masterByName(state, masterName)?.downAfterMs ?? 0) > plan.waitMs,
  );
  return {
    master,
    atMs,
    waitedMs,
    promoted: successorOf(cluster, plan),
    failoverMs: promotion === undefined ? null : Math.round(promotion.promotedAt! - atMs),
    splitVotes: countElections({ failovers }).split,
    ...(isUndetected && { isUndetected }),
    clients: clients.map(
      (client, index): CrashedClient => ({
        name: client.name,
        downtimeMs: downtimeOf(client, results[index]!),
        ...(!writing.includes(client) && { hadStopped: true }),
        ...(isStandIn(client) && { isStandIn: true }),
      }),
    ),
    lostWrites: lost === null ? null : Math.max(0, lost - lostBefore),
  };
}

/** Leaves the simulation as it was. Null if a limit of the simulator ends the trial. */
export function tryCrash(simulation: TrialSimulation, plan: CrashPlan): CrashTrial | null {
  const rewind = simulation.checkpoint();
  const trial = measureCrash(simulation, plan);
  rewind();
  return trial;
}
