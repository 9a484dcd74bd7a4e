/** Simulates the step from the baseline to the change, before and after a failover. */

import { uniqBy } from 'es-toolkit';
import { settingChangesOf } from '../../../../domain/deployment/config/nodeSettings.ts';
import type { RedisNode, SentinelNode } from '../../../../domain/deployment/deployment.ts';
import { nodeIn } from '../../../../domain/deployment/deployment.ts';
import { compareFigure } from '../../../../domain/metrics/pairedComparison.ts';
import type { PreparedRun } from '../../../../domain/scenario/preparedRun.ts';
import { toleratedOutageMs } from '../../../../domain/scenario/timeSpans.ts';
import { outcomeRankOf } from '../../../../domain/verdict/outcomes.ts';
import type {
  OperationFailure,
  OperationOutcome,
  OperatorStep,
} from '../../../../experiment/runner/operationOutcome.ts';
import {
  type OperationCase,
  type OperationResult,
  type OperationResults,
  operationCasesOf,
  RACE_SEED_OFFSETS,
  runOperations,
} from '../../../../experiment/runner/operationRuns.ts';
import type { Cluster } from '../../../../simulation/run/cluster.ts';
import { savedConfigOf } from '../../../../simulation/run/nodeFiles.ts';
import { failedOperationsOf } from '../../../../verdict/operationFailures.ts';
import { type RolloutCause, type RolloutRemedy, rolloutCausesOf } from './rolloutCauses.ts';
import type { RolloutPlan } from './rolloutPlan.ts';

/** The worst run: a failure, preferably one that the change itself causes, or else the longest write downtime. */
export interface SimulatedRollout {
  readonly run: OperationFailure['run'];
  /** The longest of the runs that came back. Null if none did. */
  readonly downtimeMs: number | null;
  /** True if that is far longer than a failover. */
  readonly isSlow: boolean;
  /** For a slow rollout: the write downtime of the same steps without the change, if that is about as long. */
  readonly sharedDowntimeMs: number | undefined;
  readonly failed: (OperationResult & { readonly isDueToChange: boolean }) | null;
  /** Node → the changed settings that keep their old value. */
  readonly unapplied: ReadonlyMap<string, readonly string[]>;
  readonly causes: readonly RolloutCause[];
  /** Steps with which every run came back, and the longest write downtime then. */
  readonly fix: { readonly remedies: readonly RolloutRemedy[]; readonly downtimeMs: number } | null;
  readonly scriptAssumptions: readonly string[];
}

export interface RolloutOptions {
  readonly seed: number;
  /** Those that a test of the baseline has found. */
  readonly failovers?: OperationResults['failovers'] | undefined;
}

/** A rollout is slow beyond this many times the outage that a failover may take, and never below `MIN_SLOW_MS`. */
const SLOW_FACTOR = 3;
const MIN_SLOW_MS = 30_000;

function unappliedSettingsOf(cluster: Cluster, nodes: readonly string[]): Map<string, string[]> {
  const { deployment, next } = cluster.scenario;
  const namesOf = (before: RedisNode | SentinelNode, after: RedisNode | SentinelNode) =>
    settingChangesOf(before, after).map(({ name }) => name);
  return new Map(
    nodes.flatMap((name): [string, string[]][] => {
      const [old, wanted] = [nodeIn(deployment, name), nodeIn(next!.deployment, name)];
      const config = old && savedConfigOf(cluster, name);
      if (!old || !wanted || !config) return [];
      const differing = namesOf(old, { ...old, config } as typeof old);
      const missed = namesOf(old, wanted).filter((setting) => !differing.includes(setting));
      return missed.length === 0 ? [] : [[name, missed]];
    }),
  );
}

type Try = Pick<SimulatedRollout, 'run' | 'unapplied' | 'causes'> & { readonly outcome: OperationOutcome };

const downtimeOf = ({ outcome }: Try): number => ('downtimeMs' in outcome ? outcome.downtimeMs : Infinity);

function runPlan(
  baseline: PreparedRun,
  plan: RolloutPlan,
  { seed, failovers }: RolloutOptions,
  cases: readonly OperationCase[],
  remedies: readonly RolloutRemedy[] = [],
): OperationResults & { readonly tries: readonly Try[] } {
  const { allow: _, ...old } = plan.old;
  const deployment = { ...old, ...(plan.next.allow && { allow: plan.next.allow }) };
  const replacements = { ...plan.replacements };
  for (const [node, unchanged] of Object.entries(withoutChangeOf(plan)))
    for (const { replace } of remedies)
      if (replace) replacements[node] = replace(replacements[node]!, unchanged);
  const deployed = Object.keys(replacements);
  const scenario = { ...baseline.scenario, deployment, next: { deployment: plan.next, replacements } };
  const stepOf =
    (when: 'before' | 'after'): OperatorStep =>
    (experiment) => {
      for (const remedy of remedies) remedy[when]?.(experiment);
    };
  const tries: Try[] = [];
  const operations = runOperations({ ...baseline, scenario }, seed, {
    ...{ deployed, failovers, cases, prepare: stepOf('before'), afterwards: stepOf('after') },
    inspect({ simulation }, outcome) {
      const { cluster } = simulation;
      simulation.endAt(simulation.nowUs);
      const unapplied = unappliedSettingsOf(cluster, deployed);
      tries.push({
        outcome,
        run: { prepared: simulation.prepared, seed: simulation.seed },
        unapplied,
        causes: rolloutCausesOf({
          plan,
          cluster,
          unapplied,
          outcome: 'outcome' in outcome ? outcome.outcome : undefined,
        }),
      });
    },
  });
  return { ...operations, tries };
}

function withoutChangeOf({ replacements, withoutChange }: RolloutPlan): RolloutPlan['replacements'] {
  const kept = Object.entries(replacements).filter(([, { isAdded, isRemoved }]) => !isAdded && !isRemoved);
  return Object.fromEntries(kept.map(([node]) => [node, withoutChange?.[node] ?? {}]));
}

/** Replaces the same nodes with the baseline itself, with one seed after another. */
function* controlRunsOf(
  baseline: PreparedRun,
  plan: RolloutPlan,
  options: RolloutOptions,
  cases: readonly OperationCase[],
): Generator<ReturnType<typeof runPlan>> {
  const { deployment } = baseline.scenario;
  const next = { ...deployment, allow: plan.next.allow ?? [] };
  const control = { ...plan, old: deployment, next, replacements: withoutChangeOf(plan) };
  if (Object.keys(control.replacements).length === 0) return;
  for (const offset of RACE_SEED_OFFSETS)
    yield runPlan(baseline, control, offset === 0 ? options : { seed: options.seed + offset }, cases);
}

/** False if the baseline itself ends as badly. */
function isDueToChange(
  baseline: PreparedRun,
  plan: RolloutPlan,
  options: RolloutOptions,
  { operation, isAfterFailover, failure }: OperationResult,
): boolean {
  const isAsBad = (each: OperationResult) =>
    outcomeRankOf(each.failure!.outcome) <= outcomeRankOf(failure!.outcome);
  for (const control of controlRunsOf(baseline, plan, options, [{ operation, isAfterFailover }]))
    if (failedOperationsOf(control).some(isAsBad)) return false;
  return true;
}

function sharedDowntimeOf(slowest: Try, controls: ReturnType<typeof controlRunsOf>): number | undefined {
  for (const { tries } of controls) {
    const ms = Math.max(0, ...tries.map(downtimeOf).filter(Number.isFinite));
    if (compareFigure(ms, downtimeOf(slowest), 'ms') !== 'worse') return ms;
  }
  return undefined;
}

/** One cause can hide another, so the steps grow until every run is good, or no new cause shows. */
function findFix(
  causes: readonly RolloutCause[],
  runWith: (remedies: readonly RolloutRemedy[]) => readonly Try[],
  isBad: (run: Try) => boolean,
): Pick<SimulatedRollout, 'causes' | 'fix'> {
  const remedies = causes.flatMap(({ remedy }) => remedy ?? []);
  if (remedies.length === 0) return { causes, fix: null };
  const tries = runWith(remedies);
  if (!tries.some(isBad))
    return { causes, fix: { remedies, downtimeMs: Math.max(...tries.map(downtimeOf)) } };
  const all = uniqBy([...causes, ...tries.filter(isBad).flatMap((each) => each.causes)], ({ code }) => code);
  const further = all.length > causes.length ? findFix(all, runWith, isBad) : null;
  return further?.fix ? further : { causes, fix: null };
}

/** Null if the baseline never works. */
export function simulateRollout(
  baseline: PreparedRun,
  plan: RolloutPlan,
  given: RolloutOptions,
): SimulatedRollout | null {
  const cases = operationCasesOf(baseline.scenario.deployment)
    .filter(({ operation }) => operation === 'restart')
    .map(({ isAfterFailover }): OperationCase => ({ operation: 'deploy', isAfterFailover }));
  const operations = runPlan(baseline, plan, given, cases);
  const { tries, scriptAssumptions, failovers } = operations;
  const options = { ...given, failovers };
  const failures = failedOperationsOf(operations);
  const own = failures.find((result) => isDueToChange(baseline, plan, options, result));
  const failed = own ?? failures[0];
  const [slowest] = tries
    .filter((each) => downtimeOf(each) < Infinity)
    .sort((a, b) => downtimeOf(b) - downtimeOf(a));
  const worst = tries.find(({ outcome }) => outcome === failed?.failure) ?? slowest;
  if (worst === undefined) return null;
  const slowMs = Math.max(MIN_SLOW_MS, SLOW_FACTOR * toleratedOutageMs(plan.old));
  const isBad = (run: Try): boolean => (failed ? downtimeOf(run) === Infinity : downtimeOf(run) > slowMs);
  const runWith = (remedies: readonly RolloutRemedy[]): readonly Try[] =>
    runPlan(baseline, plan, options, cases, remedies).tries;
  const mayBeShared = !failed && isBad(worst) && worst.causes.length === 0;
  return {
    run: worst.run,
    downtimeMs: slowest ? downtimeOf(slowest) : null,
    isSlow: slowest !== undefined && downtimeOf(slowest) > slowMs,
    sharedDowntimeMs: mayBeShared
      ? sharedDowntimeOf(worst, controlRunsOf(baseline, plan, options, cases))
      : undefined,
    failed: failed ? { ...failed, isDueToChange: own !== undefined } : null,
    // The last run has no earlier failover, whose rewrites would hide an edit.
    unapplied: tries.at(-1)!.unapplied,
    ...findFix(isBad(worst) ? worst.causes : [], runWith, isBad),
    scriptAssumptions,
  };
}
