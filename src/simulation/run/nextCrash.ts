/** Decides whether a run leaves a cluster that can still fail over: it crashes the master once more, in a copy. */

import { S_DOWN } from '../../../models/sentinel/flags.ts';
import { nextAttemptUs } from '../../../models/sentinel/starting.ts';
import { masterByName } from '../../../models/sentinel/state.ts';
import {
  endsProcess,
  isPartition,
  isRepair,
  toRecordedAction,
} from '../../domain/runResult/actions/classifyActions.ts';
import type { CrashTrial, NextCrash, NoTrialReason } from '../../domain/runResult/nextCrash.ts';
import {
  hasResumed,
  isWorseTrial,
  longestDowntimeMsOf,
  worstNextCrash,
} from '../../domain/runResult/nextCrash.ts';
import type { FinalView } from '../../domain/runResult/runDocument.ts';
import { absentAtStart } from '../../domain/scenario/absentNodes.ts';
import { DEFAULT_CLIENT } from '../../domain/scenario/defaults.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import type { ClientPlan, TimelineEntry } from '../../domain/scenario/scenario.ts';
import { promptFailoverMs, recoveryMs, retryMs } from '../../domain/scenario/timeSpans.ts';
import { SECOND_US } from '../../util/time.ts';
import { ENDS_PROCESS, isLeftDown } from './builtInChecks.ts';
import { canReach, TOTAL_LOSS_PER_MILLION } from './clientReach.ts';
import type { Cluster } from './cluster.ts';
import {
  clusterStateOf,
  hasPartition,
  hasStartingPod,
  healthProblemsOf,
  isWriting,
} from './clusterHealth.ts';
import type { CrashPlan, TrialSimulation } from './crashTrial.ts';
import { stepTrial, tryCrash } from './crashTrial.ts';
import type { MasterGroup } from './masterGroups.ts';
import { masterGroupOf, masterGroupsOf } from './masterGroups.ts';
import { processOf, runningSentinels, singleMaster } from './nodeRoles.ts';
import { finalViews } from './nodeViews.ts';
import { isStandIn, startStandIns, trialClientsOf, withDeployedLogin, withStandIns } from './trialClients.ts';
import { unfinishedPartOf } from './unfinishedTimeline.ts';
import { laggingReplicasOf } from './writeLoad.ts';

/** Creates a simulation with the seed of the run, which nobody observes. `absent` are the nodes that it starts without. */
export type Simulate<Copy = TrialSimulation> = (prepared: PreparedRun, absent: readonly string[]) => Copy;

/** Longer than the period of INFO, by which the Sentinels learn of a change. */
const SETTLED_US = 12 * SECOND_US;
/** An election lasts up to 10 s, and the timers of two failovers differ by a few more. */
const ELECTION_MS = 15_000;

/** Two failovers without a split vote differ by up to this. */
const SAME_DELAY_MS = 3000;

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

function isSettled(cluster: Cluster, group: MasterGroup): boolean {
  const problems = healthProblemsOf(clusterStateOf(cluster), cluster.scenario.deployment, group);
  return (
    problems.every(({ code }) => code === 'not-running') &&
    !hasUnsettledSentinel(cluster, group.name) &&
    !hasStartingPod(cluster)
  );
}

/** Runs until `isDone` has held for some time, or to `untilUs`. False if a limit of the simulator comes first. */
function waitUntil(simulation: TrialSimulation, untilUs: number, isDone: () => boolean): boolean {
  let sinceUs = simulation.nowUs;
  while (simulation.nowUs < Math.min(untilUs, sinceUs + SETTLED_US)) {
    if (!stepTrial(simulation)) return false;
    if (!isDone()) sinceUs = simulation.nowUs;
  }
  return true;
}

const isAnyWriting = (cluster: Cluster, clients: readonly ClientPlan[]): boolean =>
  clients.length === 0 || clients.some((each) => isWriting(cluster, each));

function whyNoTrial(cluster: Cluster, group: MasterGroup): NoTrialReason | undefined {
  if (singleMaster(cluster, group.master) === null) return 'no-single-master';
  // A stand-in may find no Sentinel that knows the master, which is for the trial to show.
  const clients = trialClientsOf(cluster, group).filter((each) => !isStandIn(each));
  return isAnyWriting(cluster, clients) ? undefined : 'writes-stopped';
}

/** The timers of the deployment decide how long a failover may take, and not those that the run has set. */
export function crashPlanOf(cluster: Cluster, group: MasterGroup): CrashPlan {
  return {
    masterName: group.name,
    master: singleMaster(cluster, group.master)!,
    clients: trialClientsOf(cluster, group),
    waitMs: recoveryMs(cluster.scenario, 'secondRetry'),
  };
}

/** A client that does not resume after a promotion has no part in it, since a second trial would not change that. */
const delayMsOf = (trial: CrashTrial): number =>
  trial.promoted === null ? Infinity : longestDowntimeMsOf(trial);

/** Advances the simulation. A late failover gets a second trial, since a passing state or a split vote may have caused it. */
function settleAndCrash(simulation: TrialSimulation, group: MasterGroup): CrashTrial | NoTrialReason {
  const { cluster } = simulation;
  const { scenario } = cluster;
  const reason = whyNoTrial(cluster, group);
  if (reason !== undefined) return reason;

  const latestUs = simulation.nowUs + 1000 * recoveryMs(scenario, 'extended');
  const crashWhen = (isDone: () => boolean): CrashTrial | NoTrialReason => {
    if (!waitUntil(simulation, latestUs, isDone)) return 'limit';
    if (whyNoTrial(cluster, group) !== undefined) return 'breaks-later';
    return tryCrash(simulation, crashPlanOf(cluster, group)) ?? 'limit';
  };
  startStandIns(cluster);
  // The nodes notice a partition only after their timeouts, so until then they seem healthy.
  const isPartitioned = hasPartition(cluster);
  const first = crashWhen(
    () =>
      !isPartitioned && isSettled(cluster, group) && isAnyWriting(cluster, trialClientsOf(cluster, group)),
  );
  if (typeof first === 'string' || simulation.nowUs >= latestUs) return first;
  if (first.splitVotes === 0 && delayMsOf(first) <= promptFailoverMs(scenario.deployment) + ELECTION_MS)
    return first;
  const second = crashWhen(() => false);
  return typeof second !== 'string' && delayMsOf(second) + SAME_DELAY_MS < delayMsOf(first) ? second : first;
}

/** True for a fault that takes nodes down or separates them, and for its repair. */
function isOutageOrRepair({ verb }: TimelineEntry): boolean {
  if (verb.do === 'network') return verb.conditions.lossPerMillion === TOTAL_LOSS_PER_MILLION;
  if ('words' in verb) return ENDS_PROCESS.test(verb.words.join(' '));
  const action = toRecordedAction(verb);
  return verb.do === 'pause' || endsProcess(action) || isPartition(action) || isRepair(action);
}

function hasOpenFault({ cluster, said }: TrialSimulation, down: readonly string[]): boolean {
  return (
    hasPartition(cluster) ||
    down.some(
      (node) =>
        processOf(cluster, node).status === 'stopped' || isLeftDown(node, said, cluster.scenario.deployment),
    )
  );
}

/** The same crash without what the run has done. A fault that it has left open stays, because that is no mistake. */
function referenceTrialOf(
  { prepared }: TrialSimulation,
  group: MasterGroup,
  keepsFaults: boolean,
  simulate: Simulate,
): CrashTrial | undefined {
  const { failoverTest: _, ...scenario } = prepared.scenario;
  const timeline = keepsFaults ? scenario.timeline.filter(isOutageOrRepair) : [];
  if (timeline.length === scenario.timeline.length) return undefined;
  const durationUs = keepsFaults ? scenario.durationUs : 0;
  const clients = scenario.clients.map((client) => ({
    ...withDeployedLogin(client, scenario),
    fromUs: isStandIn(client) ? client.fromUs : Math.min(client.fromUs, DEFAULT_CLIENT.fromUs),
  }));
  const reference = {
    ...prepared,
    isDeployment: false,
    scenario: { ...scenario, timeline, durationUs, clients },
  };
  const simulation = simulate(reference, absentAtStart(scenario));
  simulation.runTo(durationUs);
  const trial = settleAndCrash(simulation, group);
  return typeof trial === 'string' ? undefined : trial;
}

type GroupState = Pick<NextCrash, 'masterName' | 'masters' | 'replicasInSync' | 'down' | 'hasPartition'>;

function stateOf(cluster: Cluster, { name, servers, sentinels }: MasterGroup): GroupState {
  const views = finalViews(cluster).filter(({ node }) => servers.includes(node) || sentinels.includes(node));
  const masters = views.filter((view) => 'link' in view && view.role === 'master').map(({ node }) => node);
  const lagging = masters.flatMap((master) => laggingReplicasOf(cluster, master));
  const isInSync = (view: FinalView): boolean =>
    'link' in view &&
    view.link === 'up' &&
    !lagging.includes(view.node) &&
    masters.some((master) => master === view.master && canReach(cluster, view.node, master));
  return {
    masterName: name,
    masters,
    replicasInSync: views.filter(isInSync).map(({ node }) => node),
    down: views.filter((view) => 'down' in view).map(({ node }) => node),
    hasPartition: hasPartition(cluster),
  };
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
  const { deployment } = cluster.scenario;
  const atEnd = stateOf(cluster, group);
  if (unfinishedPartOf(said, prepared.scenario) !== null) return withoutTrial(atEnd, 'unfinished-timeline');

  const rewind = simulation.checkpoint();
  const trial = settleAndCrash(simulation, group);
  const state = stateOf(cluster, group);
  const keepsFaults = hasOpenFault(simulation, state.down);
  rewind();
  if (typeof trial === 'string') return withoutTrial(atEnd, trial);

  const survives = trial.promoted !== null && trial.clients.every(hasResumed);
  const downtimeMs = survives ? longestDowntimeMsOf(trial) : null;
  const result = { ...state, survives, downtimeMs, isSpoilt: false, trial };
  const marginMs = retryMs(deployment) + ELECTION_MS;
  if (simulate === null || (survives && downtimeMs! <= marginMs)) return result;
  const reference = referenceTrialOf(simulation, group, keepsFaults, simulate);
  if (reference === undefined || !isWorseTrial(trial, reference, marginMs)) return result;
  return { ...result, isSpoilt: true, reference };
}

/** All groups if the actions name no node of any. */
function touchedGroupsOf({ cluster, said }: TrialSimulation): readonly MasterGroup[] {
  const groups = masterGroupsOf(cluster.scenario.deployment);
  const named = new Set(said.actions.flatMap(({ args }) => args.flat()));
  const touched = groups.filter(({ servers, sentinels }) =>
    [...servers, ...sentinels].some((node) => named.has(node)),
  );
  return touched.length > 0 ? touched : groups;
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
  const results = groups.map((group) => nextCrashOfGroup(simulation, group, simulate));
  const worst = worstNextCrash(results);
  const other = worstNextCrash(results.filter(({ survives }) => !survives));
  return worst?.survives && other ? { ...worst, survives: false, downtimeMs: null, other } : worst;
}

/** The run once more, up to its end, for `judgeNextCrash`. */
export function copyOfRun<Copy extends TrialSimulation>(
  prepared: PreparedRun,
  simulate: Simulate<Copy>,
): Copy {
  const scenario = { ...withStandIns(prepared.scenario), expect: [] };
  const copy = simulate({ ...prepared, scenario }, absentAtStart(scenario));
  copy.runTo();
  return copy;
}
