/** Simulates one run and evaluates the checks on it, for `test`, `propertiesOf` and the lab. */

import type { RunDocument } from '../../domain/runResult/runDocument.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import type { PropertyVerdict } from '../../domain/verdict/propertyVerdict.ts';
import type { ArbitraryRun } from '../../experiment/arbitraries/printableRun.ts';
import { evaluateRequirement, limitOf } from '../../experiment/requirements/evaluateRequirement.ts';
import { Experiment } from '../../experiment/runner/experiment.ts';
import { type SingleFaultCase, singleFaultRun } from '../../experiment/runner/singleFaults.ts';
import { scriptAssumptionsOf } from '../../simulation/containers/containerRuntime.ts';
import {
  builtInChecksFor,
  dependsOnDuration,
  evaluateBuiltInChecks,
} from '../../simulation/run/builtInChecks.ts';
import type { PropertyEvaluator, SearchPlan } from './searchPlan.ts';

export interface RunChecks extends Pick<SearchPlan, 'questions' | 'properties' | 'requirements'> {
  /** Needed if there are `properties`. */
  readonly evaluateProperties?: PropertyEvaluator;
}

export interface JudgedRun {
  readonly run: ArbitraryRun;
  /** In this order: built-in checks, properties, requirements. */
  readonly verdicts: readonly PropertyVerdict[];
  /** Computed lazily, so it keeps the simulation in memory. */
  readonly document: RunDocument;
  readonly simulatedMs: number;
  readonly scriptAssumptions: readonly string[];
}

/** With `stopsEarly`, the run ends once the cluster has recovered for good. */
export function judgeRun(run: ArbitraryRun, checks: RunChecks, stopsEarly = false): JudgedRun {
  const { questions, properties, requirements, evaluateProperties } = checks;
  const scenario = { ...run.prepared.scenario, expect: requirements.map(({ expectation }) => expectation) };
  const experiment = new Experiment({ ...run.prepared, scenario }, run.seed);
  const names = properties.map(({ name }) => name);
  const propertyVerdicts = evaluateProperties?.(experiment.simulation, names, stopsEarly);
  const { said: document, cluster } = stopsEarly ? experiment.runUntilSteady() : experiment.run();
  const verdicts = [
    ...(questions.length === 0 ? [] : evaluateBuiltInChecks(document, scenario, questions)),
    ...(propertyVerdicts?.(document) ?? []),
    ...requirements.map((requirement, index) => evaluateRequirement(requirement, document, index)),
  ];
  return {
    run,
    verdicts,
    document,
    simulatedMs: cluster.world.nowUs / 1000,
    scriptAssumptions: scriptAssumptionsOf(cluster.world),
  };
}

/**
 * If a built-in check fails, the run is repeated with time for a second failover attempt and for recovery, and only
 * that result counts.
 */
export function judgeCase(
  base: PreparedRun,
  faultCase: SingleFaultCase,
  seed: number,
  checks: RunChecks,
): JudgedRun {
  // Requirements on events or keys need the whole run.
  const stopsEarly = checks.requirements.every(({ expectation }) => limitOf(expectation) !== null);
  const judge = (isExtended: boolean) =>
    judgeRun(singleFaultRun(base, faultCase, seed, isExtended), checks, stopsEarly);
  const first = judge(false);
  const failedIn = ({ verdicts }: JudgedRun) =>
    checks.questions.filter((_, index) => verdicts[index]!.violation !== null);
  if (!failedIn(first).some(dependsOnDuration)) return first;
  const extended = judge(true);
  // More time is no excuse for lost data.
  return failedIn(first).every((name) => dependsOnDuration(name) || failedIn(extended).includes(name))
    ? extended
    : first;
}

export interface SingleFaultResult extends Pick<JudgedRun, 'run' | 'scriptAssumptions'> {
  /** The first built-in check that fails, as `what: detail`. */
  readonly violation: string | null;
  readonly downtimeMs: number;
  /** Null if the run does not end with one master. */
  readonly lostWrites: number | null;
}

/** Judges a case as `test` does without thresholds. */
export function judgeSingleFault(
  base: PreparedRun,
  faultCase: SingleFaultCase,
  seed: number,
): SingleFaultResult {
  const questions = builtInChecksFor(base.scenario.deployment).map(({ name }) => name);
  const { run, verdicts, scriptAssumptions } = judgeCase(base, faultCase, seed, {
    questions,
    properties: [],
    requirements: [],
  });
  const measured = (name: string) => verdicts[questions.indexOf(name)]!.value;
  return {
    run,
    scriptAssumptions,
    violation: verdicts.find(({ violation }) => violation !== null)?.violation ?? null,
    downtimeMs: measured('takes-over') ?? 0,
    lostWrites: measured('lost-writes') ?? null,
  };
}
