/** Tries faults on a simulation that nobody observes, measures what they cost, and rewinds it. */

import { S_DOWN } from '../../../models/sentinel/flags.ts';
import { masterByName } from '../../../models/sentinel/state.ts';
import { countElections } from '../../domain/metrics/elections.ts';
import { lostWritesOf, promotionsOf } from '../../domain/metrics/runMetrics.ts';
import { gapsEndingAfter, longestOutageMs } from '../../domain/metrics/writeOutage.ts';
import { type CrashedClient, type CrashTrial, hasResumed } from '../../domain/runResult/nextCrash.ts';
import type { RunClient } from '../../domain/runResult/runDocument.ts';
import type { ClientPlan, TimelineEntry } from '../../domain/scenario/scenario.ts';
import { entryEndUs, recoveryMs } from '../../domain/scenario/timeSpans.ts';
import { SECOND_US } from '../../util/time.ts';
import { writeRecordsOf } from './clientLostWrites.ts';
import type { Cluster } from './cluster.ts';
import { hasStartingPod, isWriting } from './clusterHealth.ts';
import { groupStateOf } from './groupState.ts';
import { isChainedReplica, type MasterGroup } from './masterGroups.ts';
import { currentMaster, processOf, runningRedis, runningSentinels, singleMaster } from './nodeRoles.ts';
import { finalViews } from './nodeViews.ts';
import { advanceTo, settle, TRIAL_STEP_US, type TrialSimulation, waitUntil } from './settling.ts';
import { followsFailover, isStandIn, trialClientsOf } from './trialClients.ts';
import type { TrialFault } from './trialFaults.ts';

export interface TrialPlan {
  readonly group: MasterGroup;
  /** Each begins when the cluster has recovered from the one before. */
  readonly faults: readonly TrialFault[];
  /** The clients that are measured. */
  readonly clients: readonly ClientPlan[];
  /** How long the cluster gets to recover from a fault. */
  readonly waitMs: number;
  /** The replica that gets the lowest run ID. */
  readonly preferred?: string | undefined;
}

/** A fault that has been added to the timeline. */
export interface Injection {
  readonly entry: TimelineEntry;
  readonly option: string;
  /** The master that it is aimed at. */
  readonly master: string;
  readonly removesMaster: boolean;
  readonly needsNoFailover: boolean;
  /** The nodes that must be in sync after it. */
  readonly nodes: readonly string[];
}

/** Writes count as resumed once they have succeeded for this long, which outlasts the start of a resync. */
const RESUMED_US = 6 * SECOND_US;
const LOWEST_RUN_ID = '0'.repeat(40);

/** The timers of the deployment decide how long a failover may take, and not those that the run has set. */
export function trialPlanOf(cluster: Cluster, group: MasterGroup, faults: readonly TrialFault[]): TrialPlan {
  const waitMs = recoveryMs(cluster.scenario, 'secondRetry');
  return { group, faults, clients: trialClientsOf(cluster, group), waitMs };
}

/** Among replicas with the same priority and offset, Sentinel then selects this one (S-SELECT-3). */
function giveLowestRunId(cluster: Cluster, replica: string): void {
  const server = runningRedis(cluster).find(({ name }) => name === replica)?.state;
  if (server === undefined) return;
  for (const { state } of runningSentinels(cluster))
    for (const instance of state.instances)
      if (instance?.runId === server.runId) instance.runId = LOWEST_RUN_ID;
  server.runId = LOWEST_RUN_ID;
}

/** The master, its replicas in sync, and the Sentinels that it answers. */
function nodesInSyncOf(cluster: Cluster, group: MasterGroup): string[] {
  const { masters, replicasInSync } = groupStateOf(cluster, group);
  const sentinels = runningSentinels(cluster).filter(({ state }) => {
    const master = masterByName(state, group.name);
    return master !== null && (master.flags & S_DOWN) === 0;
  });
  return [...masters, ...replicasInSync, ...sentinels.map(({ name }) => name)];
}

/** Adds the fault at the next whole second. */
function inject(simulation: TrialSimulation, plan: TrialPlan, fault: TrialFault): Injection | undefined {
  const { cluster, nowUs } = simulation;
  const { group, clients, waitMs, preferred } = plan;
  const master = singleMaster(cluster, group.master) ?? currentMaster(cluster, group.name)!;
  const aimed = fault.aimAt({ cluster, group, master, clients, foreverUs: 1000 * waitMs + TRIAL_STEP_US });
  if (aimed === undefined) return undefined;
  if (preferred !== undefined) giveLowestRunId(cluster, preferred);
  const seconds = Math.floor(nowUs / SECOND_US) + 1;
  const entry = { atUs: SECOND_US * seconds, verb: aimed.verb };
  simulation.endAt(entry.atUs);
  simulation.add(entry);
  const running = runningRedis(cluster)
    .map(({ name }) => name)
    .filter((name) => group.servers.includes(name) && !isChainedReplica(cluster.scenario.deployment, name));
  return {
    entry,
    option: `${aimed.option} at ${seconds}s`,
    master,
    removesMaster: fault.removesMaster === true,
    needsNoFailover: fault.needsNoFailover === true,
    nodes: [...new Set([...nodesInSyncOf(cluster, group), ...(fault.needsAllServers ? running : [])])],
  };
}

/** The only master, if the Sentinels report it and the fault has not been meant to remove it. */
function masterAfter(cluster: Cluster, group: MasterGroup, injection: Injection): string | null {
  const master = singleMaster(cluster, injection.master);
  if (injection.removesMaster && master === injection.master) return null;
  return master === currentMaster(cluster, group.name) ? master : null;
}

/** After a fault that ends, each node should be in sync again. */
function missingNodesOf(cluster: Cluster, group: MasterGroup, injection: Injection): string[] {
  if (injection.removesMaster) return [];
  const inSync = nodesInSyncOf(cluster, group);
  return injection.nodes.filter((name) => !inSync.includes(name));
}

/** A client on the host of a node goes down with it, and is then not measured. */
const isRunning = (cluster: Cluster, client: ClientPlan): boolean =>
  writeRecordsOf(cluster, client).length > 0;

/** False if a limit of the simulator ends the wait. */
function awaitRecovery(
  simulation: TrialSimulation,
  { group, waitMs }: TrialPlan,
  injection: Injection,
  followers: readonly ClientPlan[],
): boolean {
  const { cluster, timeline } = simulation;
  const { entry, removesMaster } = injection;
  const fromUs = removesMaster ? entry.atUs : entryEndUs(entry);
  const isOver = (): boolean => removesMaster || !(timeline.isOperating || hasStartingPod(cluster));
  const hasRecovered = (): boolean =>
    masterAfter(cluster, group, injection) !== null &&
    followers.every((each) => isWriting(cluster, each) || !isRunning(cluster, each)) &&
    isOver() &&
    missingNodesOf(cluster, group, injection).length === 0;
  return (
    advanceTo(simulation, fromUs) && waitUntil(simulation, fromUs + 1000 * waitMs, RESUMED_US, hasRecovered)
  );
}

/** The clients whose writes should resume. */
function followersOf(cluster: Cluster, { clients }: TrialPlan): ClientPlan[] {
  return clients.filter(
    (client) =>
      (isStandIn(client) || isWriting(cluster, client)) &&
      followsFailover(client, cluster.scenario.deployment),
  );
}

/** Goes through all faults of the plan, and lets the cluster recover and settle after each. Undefined if it does not. */
function passFaults(
  simulation: TrialSimulation,
  plan: TrialPlan,
  followers: readonly ClientPlan[],
): Injection[] | undefined {
  const injections: Injection[] = [];
  for (const fault of plan.faults) {
    const injection = inject(simulation, plan, fault);
    if (injection === undefined || !awaitRecovery(simulation, plan, injection, followers)) return undefined;
    if (settle(simulation, plan.group) !== undefined) return undefined;
    injections.push(injection);
  }
  return injections;
}

export const withoutLastFault = (plan: TrialPlan): TrialPlan => ({
  ...plan,
  faults: plan.faults.slice(0, -1),
});

/**
 * Goes through all faults of the plan but the last, and adds that one. Undefined if a fault has nothing to aim at, or if
 * the cluster does not get as far as the last.
 */
export function injectFaults(simulation: TrialSimulation, plan: TrialPlan): Injection[] | undefined {
  const earlier = passFaults(simulation, withoutLastFault(plan), followersOf(simulation.cluster, plan));
  const last = earlier && inject(simulation, plan, plan.faults.at(-1)!);
  return last && [...earlier!, last];
}

function resultsOf(all: readonly RunClient[], clients: readonly ClientPlan[]): RunClient[] {
  return clients.map(({ name }) => all.find((each) => each.name === name)!);
}

const acknowledgedOf = (results: readonly RunClient[]): number =>
  results.reduce((sum, { acked }) => sum + acked, 0);

function downtimeSince(atMs: number, { gaps, hasOpenOutage }: RunClient): number | null {
  return hasOpenOutage ? null : Math.round(longestOutageMs.wholeGap(gapsEndingAfter(gaps, atMs)));
}

/** Undefined without a single master. */
function masterKeysOf(cluster: Cluster, group: MasterGroup): number | undefined {
  const master = singleMaster(cluster, group.master);
  return finalViews(cluster)
    .filter((view) => 'link' in view)
    .find(({ node }) => node === master)?.keys;
}

/** The state before the first fault of a trial. */
function startOf({ cluster, said }: TrialSimulation, plan: TrialPlan) {
  return {
    blocked: plan.clients.filter((client) => !isWriting(cluster, client)),
    followers: followersOf(cluster, plan),
    resultsBefore: said.clients,
    before: masterKeysOf(cluster, plan.group) ?? 0,
  };
}

function measureFaults(
  simulation: TrialSimulation,
  plan: TrialPlan,
  injections: readonly Injection[],
  { blocked, followers, resultsBefore, before }: ReturnType<typeof startOf>,
): CrashTrial | null {
  const { cluster } = simulation;
  const { group, preferred } = plan;
  const [first, last] = [injections[0]!, injections.at(-1)!];
  if (!awaitRecovery(simulation, plan, last, followers)) return null;

  const { said } = simulation;
  const atMs = first.entry.atUs / 1000;
  const waitedMs = Math.min(plan.waitMs, (simulation.nowUs - last.entry.atUs) / 1000);
  const clients = plan.clients.filter((client) => isRunning(cluster, client));
  const results = resultsOf(said.clients, clients);
  const lostBefore = lostWritesOf(resultsOf(resultsBefore, clients)) ?? 0;
  const downtimeOf = (client: ClientPlan, result: RunClient): number | null => {
    if (!blocked.includes(client)) return downtimeSince(atMs, result);
    // A stand-in that has never written has no gap.
    return isStandIn(client) && isWriting(cluster, client) ? waitedMs - RESUMED_US / 1000 : null;
  };
  const lost = lostWritesOf(results);
  const after = masterKeysOf(cluster, group) ?? before;
  const written = acknowledgedOf(said.clients) - acknowledgedOf(resultsBefore);
  const outOfSync = missingNodesOf(cluster, group, last);
  const notStarted = outOfSync.filter((name) => processOf(cluster, name).status === 'down');
  const failovers = said.failovers.filter(({ tryAt }) => tryAt > atMs);
  const [promotion] = promotionsOf({ failovers });
  return {
    master: first.master,
    atMs,
    faults: injections.map(({ option }) => option),
    ...(preferred !== undefined && { preferred }),
    waitedMs,
    promoted: masterAfter(cluster, group, last),
    ...(injections.length > 1 && promotion?.to && { firstPromoted: promotion.to }),
    failoverMs: promotion === undefined ? null : Math.round(promotion.promotedAt! - atMs),
    splitVotes: countElections({ failovers }).split,
    ...(last.needsNoFailover && promotion !== undefined && { isFalseFailover: true }),
    clients: clients.map(
      (client, index): CrashedClient => ({
        name: client.name,
        downtimeMs: downtimeOf(client, results[index]!),
        ...(blocked.includes(client) && !isStandIn(client) && { hadStopped: true }),
        ...(isStandIn(client) && { isStandIn: true }),
      }),
    ),
    lostWrites: lost === null ? null : Math.max(0, lost - lostBefore),
    ...(after < before && { keys: { before, after, written } }),
    ...(outOfSync.length > 0 && { outOfSync }),
    ...(notStarted.length > 0 && { notStarted }),
  };
}

/**
 * Takes back a longer down-after-milliseconds that the run has set, so that a trial can tell a late failover from one that
 * never comes. False if the run has set none.
 */
function restoreDetection(simulation: TrialSimulation, { name }: MasterGroup): boolean {
  const { cluster, nowUs } = simulation;
  const monitors = cluster.scenario.deployment.sentinels.flatMap(({ config }) => config.masters);
  const downAfterMs = Math.max(
    ...monitors.filter((each) => each.name === name).map((each) => each.downAfterMs),
  );
  const slow = runningSentinels(cluster).filter(
    ({ state }) => (masterByName(state, name)?.downAfterMs ?? 0) > downAfterMs,
  );
  if (slow.length === 0 || !Number.isFinite(downAfterMs)) return false;
  const words = ['SENTINEL', 'SET', name, 'down-after-milliseconds', String(downAfterMs)];
  simulation.endAt(nowUs + 1);
  simulation.add({ atUs: nowUs + 1, verb: { do: 'command', target: slow.map((each) => each.name), words } });
  return advanceTo(simulation, nowUs + TRIAL_STEP_US);
}

/**
 * Tries each of `endings` after the faults of the plan, which are simulated only once. Leaves the simulation as it was.
 * A trial is null if its faults cannot be tried, as when a limit of the simulator is reached.
 */
export function tryEndings(
  simulation: TrialSimulation,
  plan: TrialPlan,
  endings: readonly TrialFault[],
): (CrashTrial | null)[] {
  const start = startOf(simulation, plan);
  const rewind = plan.faults.length > 0 ? simulation.checkpoint() : undefined;
  const earlier = passFaults(simulation, plan, start.followers);
  const rewindEnding = simulation.checkpoint();
  const tryEnding = (ending: TrialFault): CrashTrial | null => {
    const last = earlier && inject(simulation, plan, ending);
    const trial = last ? measureFaults(simulation, plan, [...earlier!, last], start) : null;
    rewindEnding();
    return trial;
  };
  const trials = endings.map((ending) => {
    const trial = tryEnding(ending);
    if (trial === null || trial.promoted !== null || !restoreDetection(simulation, plan.group)) return trial;
    const prompt = tryEnding(ending);
    return prompt?.promoted && prompt.clients.every(hasResumed)
      ? { ...trial, isUndetected: true as const }
      : trial;
  });
  rewind?.();
  return trials;
}

export function tryFaults(simulation: TrialSimulation, plan: TrialPlan): CrashTrial | null {
  return tryEndings(simulation, withoutLastFault(plan), plan.faults.slice(-1))[0]!;
}
