/** Replays: simulations of an incident, with what a diagnosis reads from them. */

import { majority } from '../../models/sentinel/quorum.ts';
import type { SourcedSetting } from '../domain/deployment/config/settingOrigin.ts';
import { clientsWithCountedLoss } from '../domain/metrics/countedLoss.ts';
import { type LostWrite, summarizeLostWrites } from '../domain/runResult/lostWrites.ts';
import type { RunDocument } from '../domain/runResult/runDocument.ts';
import type { PreparedRun } from '../domain/scenario/preparedRun.ts';
import { keysAtTimeZeroOf } from '../domain/scenario/runConditions.ts';
import { hasDataOrLoad } from '../domain/scenario/snapshotCosts.ts';
import type { MeasuredRun } from '../explain/figures.ts';
import { figuresOf, sizeOf } from '../explain/figures.ts';
import { breakdownOf, type DowntimeBreakdown } from '../simulation/conditions/breakdown.ts';
import { serverSettingOf } from '../simulation/conditions/governingSetting.ts';
import { type UnsyncedServer, unsyncedServersOf } from '../simulation/conditions/replicaFacts.ts';
import { isLeftDown } from '../simulation/run/builtInChecks.ts';
import { findClientLostWrites } from '../simulation/run/clientLostWrites.ts';
import { canReach } from '../simulation/run/clientReach.ts';
import {
  clusterStateOf,
  hasExtraMaster,
  hasPartition,
  healthProblemsOf,
  isServing,
  isWritable,
} from '../simulation/run/clusterHealth.ts';
import { addedEvictionsOf } from '../simulation/run/evictions.ts';
import { type MasterGroup, masterGroupsOf } from '../simulation/run/masterGroups.ts';
import {
  currentMaster,
  masterForClient,
  runningRedis,
  runningSentinels,
} from '../simulation/run/nodeRoles.ts';
import { nextCrashOfRun, Simulation } from '../simulation/run/simulation.ts';
import { timelineEndUs } from '../simulation/run/timeline.ts';
import { lazy, memoize } from '../util/memoize.ts';
import { SECOND_US } from '../util/time.ts';

export interface ReplayedRun extends MeasuredRun {
  readonly prepared: PreparedRun;
  /** The same run, with the duration that it has turned out to have. */
  readonly withActualDuration: PreparedRun;
  /** The number of events that the engine has handled. */
  readonly events: number;
  /** The lost writes that the headline counts, and the stranded writes, in order of time. */
  lostWrites(): LostWrite[];
  /** The parts of a client's downtime, by default of the run's write downtime. Runs a simulation. */
  breakdown(client?: string): DowntimeBreakdown | null;
  /** The running or failed servers that are not in sync with their master at the end. */
  unsynced(): UnsyncedServer[];
  /**
   * True if the run ends with an extra master, but only one that a majority of the Sentinels cannot reach.
   */
  hasCutOffMaster(): boolean;
  /** Set if its figures leave out a set-up: simulates another run, and measures it in the same way. */
  readonly repeat?: (prepared: PreparedRun, seed: number) => ReplayedRun;
  /** The end of a property's set-up. A fault that is over by then is no trigger. */
  readonly setUpMs?: number | undefined;
  /** A server's setting at the end. */
  finalSetting(server: string, name: string): SourcedSetting;
}

/**
 * A replay may end once the cluster has been settled this long: longer than a Sentinel takes to correct a
 * role.
 */
const SETTLED_SECONDS = 12;

/**
 * True if a settled cluster stays settled. False if memory, hooks, test steps or a client's other tasks could
 * still go wrong.
 */
function canEndEarly({ test, cluster: { scenario } }: Simulation): boolean {
  return (
    test === null &&
    !hasDataOrLoad(scenario) &&
    scenario.deployment.containerSetup === undefined &&
    scenario.timeline.every(({ verb }) => verb.do !== 'network' && verb.do !== 'disk') &&
    scenario.clients.every(
      ({ task, readsUs, fromUs }) => task === undefined && readsUs === null && fromUs <= 0,
    )
  );
}

/**
 * True if writes succeed, all running nodes have their roles, and there is no partition, which nodes notice
 * only after their timeouts.
 */
function isSettled({ cluster, timeline }: Simulation): boolean {
  return (
    !timeline.isOperating &&
    isServing(cluster) &&
    !hasPartition(cluster) &&
    healthProblemsOf(clusterStateOf(cluster), cluster.scenario.deployment).every(
      ({ code }) => code === 'not-running',
    )
  );
}

/** Runs to the end, or until the figures can no longer change, or writes have been down for `maxOutageMs`. */
function runUntilKnown(simulation: Simulation, maxOutageMs: number): void {
  const isSimple = canEndEarly(simulation);
  let [settledSeconds, downSeconds] = [0, 0];
  for (let atUs = timelineEndUs(simulation) + SECOND_US; isSimple; atUs += SECOND_US) {
    simulation.runTo(atUs);
    if (simulation.nowUs < atUs) return;
    settledSeconds = isSettled(simulation) ? settledSeconds + 1 : 0;
    downSeconds = isWritable(simulation.cluster) ? 0 : downSeconds + 1;
    if (settledSeconds >= SETTLED_SECONDS || 1000 * downSeconds > maxOutageMs) return;
  }
  simulation.runTo();
}

/**
 * The stranded writes: with two masters, those that the master which the Sentinels report lacks. They are
 * lost once the other master rejoins.
 */
function strandedWritesOf({ cluster, zeroUs }: Simulation, document: RunDocument): LostWrite[] {
  const { clients, deployment } = cluster.scenario;
  if (!hasExtraMaster(document, deployment)) return [];
  const stranded = new Map<string, LostWrite[]>();
  for (const client of clients) {
    const master = currentMaster(cluster, client.master);
    const isUp = document.final.some(
      (view) => view.node === master && 'role' in view && view.role === 'master',
    );
    if (isUp && client.connect === null && masterForClient(cluster, client) === null)
      stranded.set(client.name, findClientLostWrites(cluster, zeroUs, document, client, master)!);
  }
  const asLost = document.clients.map((each) => ({
    ...each,
    lost: summarizeLostWrites(stranded.get(each.name) ?? []),
  }));
  return clientsWithCountedLoss(asLost).flatMap(({ name }) => stranded.get(name) ?? []);
}

function hasCutOffMaster({ cluster }: Simulation, document: RunDocument): boolean {
  const { deployment } = cluster.scenario;
  const masters = runningRedis(cluster).flatMap(({ name, state }) => (state.config.replicaof ? [] : name));
  const running = runningSentinels(cluster).map(({ name }) => name);
  const isOneReached = ({ servers, sentinels }: MasterGroup): boolean => {
    const isCutOff = (master: string): boolean =>
      sentinels.filter((each) => running.includes(each) && !canReach(cluster, each, master)).length >=
      majority(sentinels.length);
    return masters.filter((each) => servers.includes(each) && !isCutOff(each)).length === 1;
  };
  return hasExtraMaster(document, deployment) && masterGroupsOf(deployment).every(isOneReached);
}

function countedWritesOf({ cluster, zeroUs }: Simulation, document: RunDocument): LostWrite[] {
  const counted = clientsWithCountedLoss(document.clients).map(({ name }) => name);
  return cluster.scenario.clients
    .filter(({ name }) => counted.includes(name))
    .flatMap((client) => findClientLostWrites(cluster, zeroUs, document, client) ?? []);
}

/** From the cluster, because a plain run result does not show a replica that lags. */
function unhealthyNodesOf({ cluster }: Simulation, document: RunDocument): string[] {
  const { deployment } = cluster.scenario;
  const nodes = healthProblemsOf(clusterStateOf(cluster), deployment).flatMap(({ code, nodes }) =>
    code === 'not-running' ? nodes.filter((each) => !isLeftDown(each, document, deployment)) : nodes,
  );
  return [...new Set(nodes)];
}

/**
 * The longest outage to simulate for a change of `original`. After it, writes count as stopped permanently.
 */
export const maxOutageMsAfter = (original: ReplayedRun): number =>
  sizeOf(figuresOf(original).downtimeMs) + 60_000;

function endedReplayOf(prepared: PreparedRun, simulation: Simulation): ReplayedRun {
  simulation.endAt(simulation.endUs);
  return replayOf(prepared, simulation, simulation.said);
}

/** Simulates the whole run. Only its figures may be printed. */
export function replay(prepared: PreparedRun, seed: number): ReplayedRun {
  const simulation = new Simulation(prepared, seed);
  simulation.runTo();
  return endedReplayOf(prepared, simulation);
}

/** For a search. It ends once the cluster seems settled, or during an outage that has exceeded `maxOutageMs`. */
export function shortReplay(prepared: PreparedRun, seed: number, maxOutageMs = Infinity): ReplayedRun {
  const simulation = new Simulation(prepared, seed);
  runUntilKnown(simulation, maxOutageMs);
  return endedReplayOf(prepared, simulation);
}

/** The `ReplayedRun` for a simulation that has already ended. */
export function replayOf(prepared: PreparedRun, simulation: Simulation, document: RunDocument): ReplayedRun {
  const { cluster } = simulation;
  const stranded = strandedWritesOf(simulation, document);
  const breakdown = lazy(() => breakdownOf(prepared, document));
  return {
    prepared,
    withActualDuration: simulation.prepared,
    document,
    tests: simulation.test?.verdicts(document) ?? [],
    datasetKeys: keysAtTimeZeroOf(prepared.scenario),
    strandedWrites: stranded.length,
    unhealthyNodes: unhealthyNodesOf(simulation, document).length,
    evictedKeys: lazy(() => addedEvictionsOf(simulation.prepared, document)),
    finalSetting: (server, name) => serverSettingOf(cluster, server, name),
    nextCrash: () => nextCrashOfRun(prepared, document.seed),
    events: cluster.world.handled,
    breakdown: (client) =>
      client === undefined || client === breakdown()?.client
        ? breakdown()
        : breakdownOf(prepared, document, client),
    unsynced: () => unsyncedServersOf({ cluster, document, nowMs: document.durationMs }),
    hasCutOffMaster: () => hasCutOffMaster(simulation, document),
    lostWrites: lazy(() => [...countedWritesOf(simulation, document), ...stranded].sort((a, b) => a.t - b.t)),
  };
}

const MAX_OTHER_SEEDS = 12;

/** The same incident with the following seeds. Each is simulated once, when it is first asked for. */
export const otherSeedsOf = memoize(({ prepared, document }: ReplayedRun): readonly (() => ReplayedRun)[] =>
  Array.from({ length: MAX_OTHER_SEEDS }, (_, index) =>
    lazy(() => shortReplay(prepared, document.seed + 1 + index)),
  ),
);
