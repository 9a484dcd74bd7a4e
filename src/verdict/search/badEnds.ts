/** The bad states in which runs of a user's timeline end. No built-in check judges the recovery from a fault that never ends. */

import { partition, uniqBy } from 'es-toolkit';
import { allowsDataLoss } from '../../domain/deployment/allowedRules.ts';
import { failedServersOf } from '../../domain/metrics/failedServers.ts';
import { isPartition } from '../../domain/runResult/actions/classifyActions.ts';
import type { RunDocument } from '../../domain/runResult/runDocument.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { resourceShortagesOf } from '../../domain/scenario/resourceShortages.ts';
import { keysAtTimeZeroOf } from '../../domain/scenario/runConditions.ts';
import { recoveryMs } from '../../domain/scenario/timeSpans.ts';
import { type StatedOutcome, worstFirst } from '../../domain/verdict/outcomes.ts';
import { evaluateBuiltInChecks } from '../../simulation/run/builtInChecks.ts';
import { canReach } from '../../simulation/run/clientReach.ts';
import type { Cluster } from '../../simulation/run/cluster.ts';
import { addedEvictionsOf } from '../../simulation/run/evictions.ts';
import { processOf } from '../../simulation/run/nodeRoles.ts';
import { badOutcomesOf } from '../../simulation/run/runOutcome.ts';
import { advanceTo } from '../../simulation/run/settling.ts';
import type { RunResult } from '../../simulation/run/simulate.ts';
import { Simulation } from '../../simulation/run/simulation.ts';
import { pluralize } from '../../util/text/format.ts';
import { expectedHarmsOf } from './expectedHarms.ts';

export type BadEnd = StatedOutcome & { readonly seed: number };

function lostDataOf(run: RunDocument, prepared: PreparedRun): StatedOutcome[] {
  const { scenario } = prepared;
  const [kept] = evaluateBuiltInChecks(run, scenario, ['keeps-data']);
  if (kept!.violation !== null) return [{ outcome: 'data-lost', text: kept!.violation }];
  const evicted = addedEvictionsOf(prepared, run);
  // If it is not known which keys expire, the evictions rest on a guess.
  if (evicted === 0 || resourceShortagesOf(scenario).some(({ notChecked }) => notChecked)) return [];
  return [
    { outcome: 'data-lost', text: `data is lost: the master evicts ${pluralize(evicted, 'earlier key')}` },
  ];
}

/** Leaves out those that the scenario expects. */
export function badEndsOf(run: RunDocument, prepared: PreparedRun, hasThresholds = false): BadEnd[] {
  const { scenario } = prepared;
  const { deployment } = scenario;
  const all = [...badOutcomesOf(run, deployment, keysAtTimeZeroOf(scenario)), ...lostDataOf(run, prepared)];
  const accepted = expectedHarmsOf(run, scenario, hasThresholds);
  if (allowsDataLoss(deployment)) accepted.push('data-lost');
  return all.flatMap((each) => (accepted.includes(each.outcome) ? [] : { ...each, seed: run.seed }));
}

/** A replica reports its link as up until repl-timeout, which can be after the end of the run. */
export function cutOffReplicasOf({ final, seed }: RunDocument, cluster: Cluster): BadEnd[] {
  return final.flatMap((view): BadEnd[] => {
    if (!('link' in view) || view.link !== 'up') return [];
    const master = final.find(({ node }) => node === view.master)?.node;
    if (master === undefined) return [];
    if (processOf(cluster, master).status === 'running' && canReach(cluster, view.node, master)) return [];
    return [
      { outcome: 'never-in-sync', text: `at the end, ${view.node} cannot reach its master ${master}`, seed },
    ];
  });
}

/** Each outcome once, with its lowest seed. The worst comes first. */
export function distinctEnds(ends: readonly BadEnd[]): BadEnd[] {
  const bySeed = ends.toSorted((a, b) => a.seed - b.seed);
  return worstFirst(uniqBy(bySeed, ({ outcome }) => outcome));
}

/** True if a partition at the end explains each second master and each replica that is out of sync. */
function isDueToPartition({ outcome }: BadEnd, run: RunDocument, cluster: Cluster): boolean {
  if (outcome !== 'two-masters' && outcome !== 'never-in-sync') return false;
  const running = run.final.filter((view) => !('down' in view));
  const masters = running.flatMap((view) => ('role' in view && view.role === 'master' ? view.node : []));
  const isCutOff = (node: string): boolean => masters.some((master) => !canReach(cluster, node, master));
  if (outcome === 'two-masters') return running.some(({ node }) => isCutOff(node));
  if (failedServersOf(run).length > 0) return false;
  return running.every((view) => {
    if (!('link' in view) || view.role !== 'replica') return true;
    const master = running.find(({ node }) => node === view.master)?.node;
    if (master !== undefined && !canReach(cluster, view.node, master)) return true;
    return isCutOff(view.node) || (view.link === 'up' && masters.includes(view.master!));
  });
}

/** True if the state passes by itself, and the run has only ended too early. */
function recoversLater(simulation: Simulation): boolean {
  const { scenario } = simulation.cluster;
  if (!advanceTo(simulation, simulation.nowUs + 1000 * recoveryMs(scenario, 'failoverAndRepair')))
    return false;
  const { said, cluster } = simulation;
  return badOutcomesOf(said, scenario.deployment).length + cutOffReplicasOf(said, cluster).length === 0;
}

/** A replica may then be cut off although it reports its link as up. */
function mayHaveCutOffReplica({ actions, final }: RunDocument): boolean {
  const isDown = (name: string | null): boolean => final.some((view) => view.node === name && 'down' in view);
  return actions.some(isPartition) || final.some((view) => 'link' in view && isDown(view.master));
}

/**
 * For one run, whose cluster the caller lacks, so it may simulate again.
 * The failover test has steps of its own for these states.
 */
export function badEndsOfResult(
  { document, tests }: Pick<RunResult, 'document' | 'tests'>,
  prepared: PreparedRun,
  hasThresholds: boolean,
): BadEnd[] {
  if (tests.length > 0 && !hasThresholds) return [];
  const shown = distinctEnds(badEndsOf(document, prepared, hasThresholds));
  const [losses, states] = partition(shown, ({ outcome }) => outcome === 'data-lost');
  const isJudged = document.expectations.length > 0;
  const seeksCutOff =
    isJudged &&
    mayHaveCutOffReplica(document) &&
    !expectedHarmsOf(document, prepared.scenario, hasThresholds).includes('never-in-sync');
  if (states.length === 0 && !seeksCutOff) return losses;
  const simulation = new Simulation(prepared, document.seed);
  simulation.runTo();
  const { cluster } = simulation;
  const ends = states.filter((end) => isJudged || !isDueToPartition(end, document, cluster));
  if (seeksCutOff) ends.push(...cutOffReplicasOf(document, cluster));
  // A threshold has not measured what comes after the end.
  if (ends.length === 0 || (!hasThresholds && recoversLater(simulation))) return losses;
  return distinctEnds([...losses, ...ends]);
}
