/** Runs the routine operations, before and after a healed failover, and judges whether the cluster comes back. */

import { union } from 'es-toolkit';
import { isAllowed } from '../../domain/deployment/allowedRules.ts';
import type { Deployment } from '../../domain/deployment/deployment.ts';
import { nodeIn } from '../../domain/deployment/deployment.ts';
import { addressPoolsOf } from '../../domain/deployment/placement.ts';
import { podsOf } from '../../domain/deployment/platforms/pods.ts';
import { proxyInstancesOf } from '../../domain/deployment/platforms/proxy.ts';
import {
  ALL_NODES,
  isOperation,
  operationText,
  platformOf,
  ROUTINE_NAMES,
  type RoutineName,
  SURVIVES_RESTARTS,
} from '../../domain/scenario/operations.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import type { Target } from '../../domain/scenario/scenario.ts';
import { Experiment } from '../../simulation/faults/experiment.ts';
import { rolloutTargetsOf } from '../../simulation/faults/podTargets.ts';
import { isWritable } from '../../simulation/run/clusterHealth.ts';
import { masterGroupsOf } from '../../simulation/run/masterGroups.ts';
import { scriptAssumptionsOf } from '../../simulation/run/scriptAssumptions.ts';
import { withTestClients } from '../faults/testClients.ts';
import { type FirstFailover, findFirstFailovers, promotableReplicas } from './firstFailovers.ts';
import {
  judgeOperation,
  type OperationFailure,
  type OperationOutcome,
  type OperatorStep,
  waitUntilWorking,
} from './operationOutcome.ts';
import { singleFaultRun } from './singleFaults.ts';
import { hasHadTurn, symmetryOf } from './takingTurns.ts';

export interface OperationCase {
  readonly operation: RoutineName;
  readonly isAfterFailover: boolean;
}

export interface OperationResult extends OperationCase {
  /** Zero if the cluster did not work before it, no failover healed, or a job would take part. */
  runs: number;
  /** The longest of the runs that came back. */
  downtimeMs: number;
  /** The first that the user does not allow, or else the first. One that stops writes comes before any other. */
  failure: OperationFailure | null;
  /** The ids of its harms that the user does not allow. */
  openIds: readonly string[];
  /** True if it fails only in ways that the user accepts. */
  isAllowed: boolean;
}

export interface OperationResults {
  readonly results: readonly OperationResult[];
  readonly failovers: readonly FirstFailover[];
  readonly scriptAssumptions: readonly string[];
}

interface OperationOptions {
  /** The failovers that an earlier analysis has found. */
  readonly failovers?: readonly FirstFailover[] | undefined;
  readonly cases?: readonly OperationCase[];
  readonly stopsAtFirstFailure?: boolean;
  /** Also operates on a cluster that takes writes without being healthy, and tries on after it comes back so. */
  readonly acceptsUnhealthy?: boolean;
  /** The nodes of `deploy`. */
  readonly deployed?: Target;
  /** Called before each operation, after its last step, and once it has been judged. */
  readonly prepare?: OperatorStep;
  readonly afterwards?: OperatorStep;
  readonly inspect?: (experiment: Experiment, outcome: OperationOutcome) => void;
}

/** An operation is a race, so one seed can pass by chance. A comparison repeats it with these. */
export const RACE_SEED_OFFSETS = [0, 1000, 2000, 3000];

/** How often an operation is tried if its containers race for their addresses, or its pods for their start. */
const RACE_TRIES = 3;
/** The time of a start decides the draws of its race. */
const TRY_OFFSET_US = 370_000;

export const isSetUpByJob = ({ redis, sentinels }: Deployment): boolean =>
  [...redis, ...sentinels].some(({ lifecycle }) => lifecycle?.isSetUpByJob);

/** Leaves out those that the platform lacks, or that equal another one there. */
function isRoutineOf(name: RoutineName, deployment: Deployment): boolean {
  const { redis, sentinels } = deployment;
  const platform = platformOf(deployment);
  if (name === 'restart') return true;
  if (name === 'recreate') return platform !== 'hosts';
  if (name === 'rolling-restart') return targetsOf(name, deployment, null).length > 0;
  if (name === 'rolling-reboot')
    return (
      platform === 'containers' ||
      [...redis, ...sentinels].some(({ lifecycle }) => lifecycle?.needsManualStart)
    );
  const pods = podsOf(deployment);
  const sharesPod = (node: string) =>
    redis.some(({ name }) => pods.has(name) && pods.get(name)!.pod === pods.get(node)?.pod);
  return platform !== 'hosts' && sentinels.length > 0 && !sentinels.some(({ name }) => sharesPod(name));
}

function addFailure(result: OperationResult, failure: OperationFailure, deployment: Deployment): void {
  const id = `${SURVIVES_RESTARTS}/${result.operation}/${failure.harm}`;
  const isOpen = !isAllowed(deployment, id);
  const isGraver = result.failure?.isServing === true && !failure.isServing && isOpen;
  if (result.failure === null || (isOpen && result.isAllowed) || isGraver) result.failure = failure;
  if (isOpen) result.openIds = union(result.openIds, [id]);
  result.isAllowed = result.openIds.length === 0;
  if (failure.further !== undefined) addFailure(result, failure.further, deployment);
}

export function operationCasesOf(deployment: Deployment): OperationCase[] {
  const names = ROUTINE_NAMES.filter((name) => isRoutineOf(name, deployment));
  const canFailOver = masterGroupsOf(deployment).some(
    (group) => promotableReplicas(deployment, group).length > 0,
  );
  return (canFailOver ? [false, true] : [false]).flatMap((isAfterFailover) =>
    names.map((operation) => ({ operation, isAfterFailover })),
  );
}

/** A noun phrase, such as `a failover and then a rolling restart`. */
export function operationCaseText(
  { operation, isAfterFailover }: OperationCase,
  deployment: Deployment,
): string {
  return `${isAfterFailover ? 'a failover and then ' : ''}${operationText(operation, platformOf(deployment))}`;
}

/** The target of each try. Neither hosts nor restarting containers keep an order. */
function targetsOf(
  operation: RoutineName,
  deployment: Deployment,
  promoted: string | null,
  deployed: Target = [ALL_NODES],
): Target[] {
  if (operation === 'rolling-restart') {
    const target = platformOf(deployment) === 'pods' ? rolloutTargetsOf(deployment).flat() : [ALL_NODES];
    return target.length === 0 ? [] : [target];
  }
  if (operation === 'rolling-reboot') return [[ALL_NODES]];
  if (isSetUpByJob(deployment)) return [];
  if (!isOperation(operation))
    return [deployment[operation === 'recreate-servers' ? 'redis' : 'sentinels'].map(({ name }) => name)];
  const platform = platformOf(deployment);
  const isParallel = [...podsOf(deployment).values()].some(
    ({ workload }) => workload.podManagement === 'Parallel',
  );
  const isRace = addressPoolsOf(deployment).length > 0 || (operation === 'recreate' && isParallel);
  const together = Array.from({ length: isRace ? RACE_TRIES : 1 }, () => deployed);
  if (operation !== 'restart' || platform === 'pods') return together;
  const orders = startOrdersOf(deployment, promoted);
  return platform === 'hosts' ? orders : [...together, ...orders.slice(1)];
}

/** The master, the replicas and the Sentinels each start first once. */
function startOrdersOf(deployment: Deployment, promoted: string | null): Target[] {
  const masters = masterGroupsOf(deployment).map(
    ({ master, servers }) => servers.find((name) => name === promoted) ?? master,
  );
  const replicas = deployment.redis.flatMap(({ name }) => (masters.includes(name) ? [] : name));
  const sentinels = deployment.sentinels.map(({ name }) => name);
  return [
    [masters, replicas, sentinels],
    [replicas, sentinels, masters],
    [sentinels, replicas, masters],
  ].map((order) => [...order.flat(), ...proxyInstancesOf(deployment).map(({ name }) => name)]);
}

/** Applications restart too, so the generic clients stand in for their libraries. */
function withGenericClients({ path, scenario: { failoverTest: _, ...scenario } }: PreparedRun): PreparedRun {
  const base = withTestClients({
    path,
    isDeployment: true,
    scenario: { ...scenario, timeline: [], expect: [] },
  });
  const clients = base.scenario.clients.filter(({ measuresLossOnly }) => !measuresLossOnly);
  return { ...base, scenario: { ...base.scenario, clients } };
}

/** One failover to each replica that differs from the others, in its settings or in what its container keeps. */
function healedFailovers(
  { scenario }: PreparedRun,
  seed: number,
  { failovers: known = [], acceptsUnhealthy }: OperationOptions,
): FirstFailover[] {
  const { deployment } = scenario;
  const symmetry = symmetryOf(scenario, []);
  const lifecycleOf = (node: string) =>
    JSON.stringify([nodeIn(deployment, node)?.lifecycle, scenario.next?.replacements[node]]);
  const found: FirstFailover[] = [];
  const isCovered = (replica: string, reached: readonly string[] = []): boolean => {
    if (scenario.next?.replacements[replica]?.isAdded) return true;
    const masters = [...reached, ...found.map(({ promoted }) => promoted!)];
    return hasHadTurn(
      replica,
      masters.filter((each) => lifecycleOf(each) === lifecycleOf(replica)),
      symmetry,
    );
  };
  const add = (failovers: readonly FirstFailover[]): void => {
    for (const each of failovers) {
      const recoveredUs = each.recoveredUs ?? (acceptsUnhealthy ? each.timeline.at(-1)!.atUs : null);
      if (recoveredUs !== null && each.promoted !== null && !isCovered(each.promoted))
        found.push({ ...each, recoveredUs });
    }
  };
  add(known);
  for (const group of masterGroupsOf(deployment))
    add(findFirstFailovers(scenario, group, seed, { isCovered, onAttempt() {} }));
  return found;
}

/** The operations after one failover, or after none, share their start-up. */
export function runOperations(
  prepared: PreparedRun,
  seed: number,
  options: OperationOptions = {},
): OperationResults {
  const base = withGenericClients(prepared);
  const { deployment } = base.scenario;
  const { cases = operationCasesOf(deployment), stopsAtFirstFailure = false } = options;
  const results = cases.map(
    (each): OperationResult => ({
      ...each,
      runs: 0,
      downtimeMs: 0,
      failure: null,
      openIds: [],
      isAllowed: false,
    }),
  );
  const failovers = cases.some(({ isAfterFailover }) => isAfterFailover)
    ? healedFailovers(base, seed, options)
    : [];
  // The files of a snapshot do not show what a real node does at a restart.
  if (deployment.isSnapshot && options.cases === undefined)
    return { results, failovers, scriptAssumptions: [] };
  const assumptions = new Set<string>();
  // Another order of the starts may do another harm, which the id of the first must not accept.
  const findsAllHarms = options.cases === undefined && !stopsAtFirstFailure;
  const isOpen = (result: OperationResult) =>
    findsAllHarms ||
    (stopsAtFirstFailure ? results : [result]).every(
      ({ failure }) => failure === null || (options.acceptsUnhealthy && failure.isServing),
    );
  for (const failover of [...failovers, null]) {
    const isAfterFailover = failover !== null;
    const due = results.filter((each) => each.isAfterFailover === isAfterFailover && isOpen(each));
    if (due.length === 0) continue;
    const start = singleFaultRun(
      base,
      { fault: { begin: [], end: [] }, corner: null, failover, isAfterFailover },
      seed,
      false,
    );
    const experiment = new Experiment(start.prepared, start.seed);
    const { simulation } = experiment;
    if (!waitUntilWorking(experiment) && !(options.acceptsUnhealthy && isWritable(simulation.cluster)))
      continue;
    const rewind = simulation.checkpoint();
    for (const result of due)
      for (const [index, target] of targetsOf(
        result.operation,
        deployment,
        failover?.promoted ?? null,
        options.deployed,
      ).entries()) {
        if (!isOpen(result)) break;
        options.prepare?.(experiment);
        const entry = {
          atUs: simulation.nowUs + 1 + index * TRY_OFFSET_US,
          verb: { do: isOperation(result.operation) ? result.operation : ('recreate' as const), target },
        };
        const outcome = judgeOperation(experiment, entry, options.afterwards, findsAllHarms);
        result.runs++;
        if ('downtimeMs' in outcome) result.downtimeMs = Math.max(result.downtimeMs, outcome.downtimeMs);
        else addFailure(result, outcome, deployment);
        options.inspect?.(experiment, outcome);
        for (const text of scriptAssumptionsOf(simulation.cluster.world)) assumptions.add(text);
        rewind();
      }
  }
  return { results, failovers, scriptAssumptions: [...assumptions].sort() };
}
