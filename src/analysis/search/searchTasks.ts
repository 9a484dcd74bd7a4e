/** The worker tasks of a search: simulate and evaluate a run, or shrink a run that violates a check. */

import fc from 'fast-check';
import { situationsOf } from '../../domain/metrics/situations.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import type { ArbitraryRun } from '../../experiment/arbitraries/printableRun.ts';
import { caseAt } from '../../experiment/runner/singleFaults.ts';
import { unfinishedPartOf } from '../../simulation/run/unfinishedTimeline.ts';
import { withExpectedOutages } from './expectedOutages.ts';
import { fastCheckParameters, generateRun, runArbitraryOf } from './generateRuns.ts';
import {
  allowsEarlyStop,
  type JudgedCase,
  type JudgedRun,
  judgeCase,
  judgeRun,
  type RunChecks,
  withTimeline,
} from './judgeRun.ts';
import { masterFaultOf } from './masterFaults.ts';
import { isNamedFaultRun, judgeNamedFault } from './namedFaultRuns.ts';
import type { PropertyEvaluator, SearchPlan } from './searchPlan.ts';
import { simplifyTimeline } from './simplifyTimeline.ts';
import { subjectFiguresOf } from './subjectFigures.ts';
import type { RunOutcome } from './tally.ts';

/**
 * `play` simulates run `index`. `shrink` looks for a smaller run that also violates check `checkIndex`. If
 * `minValue` is set, the smaller run must instead measure at least that value for the check.
 */
export type SearchTask =
  | { readonly do: 'play'; readonly index: number }
  | {
      readonly do: 'shrink';
      readonly index: number;
      readonly checkIndex: number;
      readonly minValue: number | null;
      readonly tries: number;
    };

export interface Counterexample {
  readonly checkIndex: number;
  /** The index of the run that was shrunk. */
  readonly index: number;
  readonly seed: number;
  /**
   * Describes the violation. Null if the run violates nothing and was picked for having the worst measured
   * value.
   */
  readonly violation: string | null;
  readonly violatedAtMs?: number | undefined;
  /** Number of successful shrinking steps. Null if shrinking was skipped. */
  readonly shrinks: number | null;
  readonly prepared: PreparedRun;
}

export type SearchTaskResult = { readonly outcome: RunOutcome } | { readonly found: Counterexample };

const MAX_SIMPLIFY_ATTEMPTS = 100;

type EvaluablePlan = SearchPlan & RunChecks;

const hasRandomFaults = ({ space }: SearchPlan): boolean => space.kind === 'around' && space.kinds.length > 0;

/** The built-in checks learn nothing more from a cluster that has recovered, but protocol properties do. */
export const mayStopEarly = (plan: EvaluablePlan): boolean =>
  ('stopsEarly' in plan.space || (hasRandomFaults(plan) && plan.questions.length > 0)) &&
  allowsEarlyStop(plan);

export function judgeDrawnRun(run: ArbitraryRun, plan: EvaluablePlan, stopsEarly = false): JudgedRun {
  const judged = judgeRun(run, plan, stopsEarly);
  return hasRandomFaults(plan) ? withExpectedOutages(judged, plan) : judged;
}

function judgeRunAt(plan: EvaluablePlan, index: number): JudgedRun & Partial<JudgedCase> {
  const { space, seed } = plan;
  if (isNamedFaultRun(index) && 'base' in space) return judgeNamedFault(space.base, plan, index, seed);
  return space.kind === 'single'
    ? judgeCase(space.base, caseAt(space, index, seed + index), plan)
    : judgeDrawnRun(generateRun(plan, index), plan, mayStopEarly(plan));
}

/** A failure that is shown at once, or that ends the search, then needs no second simulation. */
const latestRuns = new WeakMap<EvaluablePlan, Pick<JudgedRun, 'run' | 'verdicts'> & { index: number }>();

function runOutcomeAt(plan: EvaluablePlan, index: number): RunOutcome {
  try {
    const { run, outcome, verdicts, document, simulatedMs, events, scriptAssumptions, hasExpectedOutage } =
      judgeRunAt(plan, index);
    latestRuns.set(plan, { index, run, verdicts });
    if (isNamedFaultRun(index))
      return {
        index,
        faults: 1,
        verdicts,
        simulatedMs,
        events,
        scriptAssumptions,
        reached: situationsOf(document),
      };
    const faults = plan.space.kind === 'single' ? 1 : run.prepared.scenario.timeline.length;
    const figures = plan.questions.length > 0 && {
      figures: subjectFiguresOf(document, run.prepared.scenario, hasExpectedOutage),
    };
    return {
      index,
      faults,
      verdicts,
      simulatedMs,
      events,
      scriptAssumptions,
      reached: situationsOf(document),
      ...(plan.space.kind === 'around' &&
        (plan.space.kinds.length > 0
          ? { masterFault: masterFaultOf(document, run.prepared.scenario) }
          : { unfinishedPart: unfinishedPartOf(document, run.prepared.scenario) })),
      ...figures,
      ...(outcome && { caseOutcome: outcome }),
    };
  } catch (error) {
    throw new Error(`in run ${index + 1} from seed ${plan.seed}: ${(error as Error).message}`, {
      cause: error,
    });
  }
}

/**
 * Reduces the plan to one check, so that shrinking evaluates nothing else. A percentile requirement becomes a
 * limit on each run.
 */
function withOnlyCheck(plan: EvaluablePlan, checkIndex: number): EvaluablePlan {
  const { questions, properties, requirements } = plan;
  const empty = { ...plan, questions: [], properties: [], requirements: [] };
  const builtInCheck = questions[checkIndex];
  if (builtInCheck !== undefined) return { ...empty, questions: [builtInCheck] };
  const property = properties[checkIndex - questions.length];
  if (property !== undefined) return { ...empty, properties: [property] };
  const requirement = requirements[checkIndex - questions.length - properties.length]!;
  return { ...empty, requirements: [{ ...requirement, percentile: null, appliesToEveryRun: false }] };
}

/** Returns the run unshrunk if `tries` is 0, or if it has a single fault and is therefore already minimal. */
function shrink(
  fullPlan: EvaluablePlan,
  { index, checkIndex, minValue, tries }: SearchTask & { do: 'shrink' },
): Counterexample {
  const plan = withOnlyCheck(fullPlan, checkIndex);
  const known = new Map<string, JudgedRun['verdicts'][number]>();
  const judge = (run: ArbitraryRun) => judgeDrawnRun(run, plan, mayStopEarly(fullPlan)).verdicts[0]!;
  // Many attempts shrink a choice that no fault uses, and so repeat a run on the same deployment.
  const verdictOn = (run: ArbitraryRun) => {
    if (plan.space.kind === 'clusters') return judge(run);
    const { timeline, durationUs } = run.prepared.scenario;
    const key = JSON.stringify([timeline, durationUs]);
    if (!known.has(key)) known.set(key, judge(run));
    return known.get(key)!;
  };
  const reproduces = (run: ArbitraryRun) => {
    const { violation, value } = verdictOn(run);
    return minValue === null ? violation !== null : value !== undefined && value >= minValue;
  };
  // A missing failover, for one, is also missing without the fault that should have caused it.
  const needsWholeTimeline = () => {
    if (plan.requirements.length === 0 || !fullPlan.requirements[0]!.appliesToEveryRun) return false;
    const run = generateRun(plan, index);
    return !reproduces(run) || reproduces(withTimeline(run, []));
  };
  const isMinimal = plan.space.kind === 'single' || isNamedFaultRun(index);
  if (tries === 0 || isMinimal || needsWholeTimeline()) {
    const latest = latestRuns.get(fullPlan);
    const { run, verdicts } = latest?.index === index ? latest : judgeRunAt(fullPlan, index);
    const shrinks = isMinimal ? 0 : null;
    const { prepared, seed } = run;
    const { violation, violatedAtMs } = verdicts[checkIndex]!;
    return { checkIndex, index, shrinks, violation, violatedAtMs, seed, prepared };
  }
  const property = fc.property(fc.limitShrink(runArbitraryOf(plan, index), tries), (run) => !reproduces(run));
  const details = fc.check(property, fastCheckParameters(plan, index));
  const shrunk = details.counterexample?.[0];
  if (shrunk === undefined) throw new Error(`the run with seed ${plan.seed + index} does not fail again`);
  const timeline = simplifyTimeline(
    shrunk.prepared.scenario.timeline,
    (candidate) => reproduces(withTimeline(shrunk, candidate)),
    MAX_SIMPLIFY_ATTEMPTS,
  );
  const run = withTimeline(shrunk, timeline);
  const { violation, violatedAtMs } = verdictOn(run);
  return { checkIndex, index, shrinks: details.numShrinks, violation, violatedAtMs, ...run };
}

/** Creates the function that executes the tasks of a plan. */
export function createSearchTaskHandler(
  plan: SearchPlan,
  evaluateProperties: PropertyEvaluator,
): (task: SearchTask) => SearchTaskResult {
  const evaluable = { ...plan, evaluateProperties };
  return (task) =>
    task.do === 'shrink'
      ? { found: shrink(evaluable, task) }
      : { outcome: runOutcomeAt(evaluable, task.index) };
}
