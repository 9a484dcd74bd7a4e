/** Runs one operation until the cluster is back, or has had all the time that it could need. */

import { allowsDataLoss } from '../../domain/deployment/allowedRules.ts';
import { replicationRootsOf } from '../../domain/deployment/replicationRoots.ts';
import { hasLostEarlierWrites } from '../../domain/metrics/earlierWrites.ts';
import { writeDowntimeOf } from '../../domain/metrics/writeOutage.ts';
import type { CheckName } from '../../domain/scenario/checkNames.ts';
import { platformOf } from '../../domain/scenario/operations.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import type { ClientPlan, Scenario, TimelineEntry } from '../../domain/scenario/scenario.ts';
import { platformWorkMs, recoveryMs, WAITS_MS } from '../../domain/scenario/timeSpans.ts';
import type { BadOutcome } from '../../domain/verdict/outcomes.ts';
import type { Experiment } from '../../simulation/faults/experiment.ts';
import {
  clusterStateOf,
  hasExtraMaster,
  isRecovered,
  isServing,
  isWritable,
} from '../../simulation/run/clusterHealth.ts';
import { describeUnhealthyState } from '../../simulation/run/finalState.ts';
import { type MasterGroup, masterGroupsOf, replicationRootOf } from '../../simulation/run/masterGroups.ts';
import { finalViews } from '../../simulation/run/nodeViews.ts';
import { loopDetectorOf } from '../../simulation/run/resyncWait.ts';
import type { Simulation } from '../../simulation/run/simulation.ts';
import { SECOND_US } from '../../util/time.ts';
import { spoiltLossOf } from './crashAfterOperation.ts';
import { isSteady } from './steadyState.ts';

export interface OperationFailure {
  readonly outcome: BadOutcome;
  /** Tells a cluster that cannot fail over from one whose writes have stopped. */
  readonly harm: BadOutcome | 'no-failover';
  /** After a loss of data: what else is wrong at the end of the same run. */
  readonly further?: OperationFailure;
  /** A clause that can precede "after a restart". */
  readonly text: string;
  /** The state at the end, as a clause. */
  readonly state: string;
  /** True if writes go to a single master all the same. */
  readonly isServing: boolean;
  /** The built-in check that the run fails. */
  readonly check: CheckName;
  readonly run: { readonly prepared: PreparedRun; readonly seed: number };
}

export type OperationOutcome = OperationFailure | { readonly downtimeMs: number };

/** Commands that an operator sends. It advances the run. */
export type OperatorStep = (experiment: Experiment) => void;

const STEP_US = 2 * SECOND_US;

const isWorking = ({ cluster, timeline }: Simulation): boolean =>
  !timeline.isOperating && isRecovered(cluster);

/** Runs to just before time zero, or until the cluster is healthy and takes writes. False if it never is. */
export function waitUntilWorking(experiment: Experiment): boolean {
  const { simulation } = experiment;
  simulation.runTo(-1);
  if (isWorking(simulation)) return true;
  const isLooping = loopDetectorOf(simulation);
  experiment.runUntil({ stepUs: STEP_US, stopWhen: () => isWorking(simulation) || isLooping() });
  return isWorking(simulation);
}

/** The time limit counts from the last step of the operation. */
function runUntilBack(experiment: Experiment, entry: TimelineEntry, afterwards?: OperatorStep): void {
  const { simulation } = experiment;
  const { scenario } = simulation.cluster;
  const { deployment } = scenario;
  const waitUs = 1000 * recoveryMs(scenario, 'extended');
  const workUs = 1000 * platformWorkMs(entry, scenario);
  simulation.endAt(entry.atUs + workUs + (deployment.redis.length + deployment.sentinels.length) * waitUs);
  experiment.runUntil({
    fromUs: entry.atUs,
    stepUs: STEP_US,
    stopWhen: () => !simulation.timeline.isOperating,
  });
  afterwards?.(experiment);
  const isWorkLeft = platformOf(deployment) === 'pods' && entry.verb.do !== 'deploy';
  simulation.endAt(simulation.nowUs + waitUs + (isWorkLeft ? workUs : 0));
  let brokenUs = simulation.nowUs;
  const stopWhen = (): boolean => {
    if (!isWorking(simulation)) brokenUs = simulation.nowUs;
    const workingMs = (simulation.nowUs - brokenUs) / 1000;
    return workingMs > 0 && (isSteady(simulation) || workingMs >= WAITS_MS.timeline(deployment));
  };
  experiment.runUntil({ stepUs: STEP_US, stopWhen });
}

/** A cache may come back empty. So may the containers of a user who has accepted that they have no volumes. */
function mustKeepData(client: ClientPlan, scenario: Scenario, { verb }: TimelineEntry): boolean {
  const { deployment } = scenario;
  const replaces =
    verb.do === 'recreate' ||
    verb.do === 'deploy' ||
    (verb.do === 'restart' && platformOf(deployment) === 'pods');
  if (allowsDataLoss(deployment) || (replaces && deployment.allow?.includes('no-data-volume'))) return false;
  const roots = replicationRootsOf(deployment);
  return deployment.redis.some(
    ({ name, config }) =>
      roots.get(name) === replicationRootOf(scenario, client) &&
      (config.appendonly || config.save.length > 0),
  );
}

/** How many other Sentinels each Sentinel knows, and whether it knows a replica. */
function membershipOf({ cluster }: Simulation, { name }: MasterGroup): string {
  return finalViews(cluster)
    .flatMap((view) =>
      'configEpoch' in view && view.name === name ? [view.sentinels, view.replicas > 0] : [],
    )
    .join();
}

export function judgeOperation(
  experiment: Experiment,
  entry: TimelineEntry,
  afterwards?: OperatorStep,
  findsAllHarms = false,
): OperationOutcome {
  const { simulation } = experiment;
  const { cluster, seed } = simulation;
  const { scenario } = cluster;
  const groups = masterGroupsOf(scenario.deployment);
  const before = groups.map((group) => membershipOf(simulation, group));
  const next = entry.verb.do === 'deploy' ? scenario.next?.deployment : undefined;
  const start = { prepared: simulation.prepared, atUs: simulation.nowUs };
  simulation.add(entry);
  runUntilBack(experiment, entry, afterwards);
  const run = simulation.said;
  const fail = (outcome: BadOutcome, check: CheckName, text: string, state: string): OperationFailure => {
    simulation.endAt(simulation.nowUs);
    return {
      isServing: isServing(cluster),
      outcome,
      harm: outcome,
      check,
      text,
      state,
      run: { prepared: simulation.prepared, seed },
    };
  };
  const keepers = run.clients.filter((_, index) => mustKeepData(scenario.clients[index]!, scenario, entry));
  const judgeEnd = (): OperationOutcome => {
    if (!isWorking(simulation)) {
      const state =
        describeUnhealthyState({ ...clusterStateOf(cluster), events: run.events }, scenario.deployment) ??
        'the nodes look healthy, but the client cannot write';
      if (!isWritable(cluster)) return fail('writes-stop', 'writes-go-on', 'writes do not resume', state);
      return hasExtraMaster(run, scenario.deployment)
        ? fail('two-masters', 'comes-back', 'two masters remain', state)
        : fail('never-in-sync', 'comes-back', 'not all nodes rejoin', state);
    }
    const downtimeMs = writeDowntimeOf(run)?.ms ?? 0;
    for (const [index, group] of groups.entries()) {
      const mustPromote = next === undefined && membershipOf(simulation, group) !== before[index];
      const spoilt = spoiltLossOf(simulation, { start, group, next, mustPromote });
      if (spoilt === undefined) continue;
      const text = next || spoilt.trial.promoted ? 'the next failover fails' : 'no failover is possible';
      const state = mustPromote
        ? 'the Sentinels no longer know the same peers and replicas'
        : `writes stop once the master${spoilt.loss === 'process' ? ' crashes' : "'s host is lost"}`;
      return { ...fail('writes-stop', 'writes-go-on', text, state), harm: 'no-failover' };
    }
    return { downtimeMs };
  };
  if (!hasLostEarlierWrites(keepers, entry.atUs / 1000)) return judgeEnd();
  const state = 'the master lacks keys that were written before';
  const loss = fail('data-lost', 'keeps-data', 'persisted data is lost', state);
  const further = findsAllHarms ? judgeEnd() : undefined;
  return further && 'harm' in further ? { ...loss, further } : loss;
}
