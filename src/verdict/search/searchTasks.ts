/** The worker tasks of a search: simulate and evaluate a run, or shrink a run that violates a check. */

import fc from 'fast-check';
import { situationsOf } from '../../domain/metrics/situations.ts';
import { intendedActionsOf } from '../../domain/runResult/actions/ineffectiveActions.ts';
import { hasTimeline, type PreparedRun } from '../../domain/scenario/preparedRun.ts';
import type { Scenario } from '../../domain/scenario/scenario.ts';
import type { ArbitraryRun } from '../../experiment/arbitraries/printableRun.ts';
import { caseAt, isPlainCrash, variationOf } from '../../experiment/runner/singleFaults.ts';
import { cachedJudge, type Judge } from '../../experiment/shrinking/failingRun.ts';
import { type OtherSeeds, tryOtherSeeds } from '../../experiment/shrinking/otherSeeds.ts';
import { shrinkCounterexample } from '../../experiment/shrinking/shrinkCounterexample.ts';
import {
  failsWithoutFaults,
  simplestRun,
  withoutNeedlessFaults,
} from '../../experiment/shrinking/simplestRun.ts';
import { missedSelectionOf } from '../../simulation/run/missedTargets.ts';
import { withEventTimes } from '../../simulation/run/simulation.ts';
import { unfinishedPartOf } from '../../simulation/run/unfinishedTimeline.ts';
import { memoize } from '../../util/memoize.ts';
import type { Clauses } from '../../util/text/clauses.ts';
import { withExpectedOutages } from './expectedOutages.ts';
import { fastCheckParameters, generateRun, runArbitraryOf } from './generateRuns.ts';
import {
  allowsEarlyStop,
  type JudgedCase,
  type JudgedRun,
  judgeCase,
  judgeRun,
  type RunChecks,
} from './judgeRun.ts';
import { masterFaultOf } from './masterFaults.ts';
import { isNamedFaultRun, judgeNamedFault } from './namedFaultRuns.ts';
import { type RepeatedCase, repeatCase } from './repeatCase.ts';
import { endingOf, endStateOf } from './runEnding.ts';
import type { PropertyEvaluator, SearchPlan } from './searchPlan.ts';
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
  readonly clauses?: Clauses | undefined;
  readonly violatedAtMs?: number | undefined;
  /** Number of successful shrinking steps. Null if shrinking was skipped. */
  readonly shrinks: number | null;
  /** All its entries have the times at which they act with `seed`. */
  readonly prepared: PreparedRun;
  /** The same run as it is saved, with the roles and events that other seeds need. Default: that of `prepared`. */
  readonly saved?: Scenario;
  /** Left out for a worst run, and if shrinking was skipped. */
  readonly otherSeeds?: OtherSeeds;
}

export type SearchTaskResult = { readonly outcome: RunOutcome } | { readonly found: Counterexample };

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

export function judgeRunAt(plan: EvaluablePlan, index: number): JudgedRun & Partial<JudgedCase> {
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
    const judged = judgeRunAt(plan, index);
    const { run, outcome, verdicts, document, simulatedMs, events, scriptAssumptions, hasExpectedOutage } =
      judged;
    latestRuns.set(plan, { index, run, verdicts });
    const ineffectiveActions = intendedActionsOf(document, run.prepared.scenario);
    if (isNamedFaultRun(index))
      return {
        index,
        ineffectiveActions,
        faults: 1,
        verdicts,
        simulatedMs,
        events,
        scriptAssumptions,
        reached: situationsOf(document),
      };
    const faults = plan.space.kind === 'single' ? 1 : run.prepared.scenario.timeline.length;
    const isOwnTimeline = plan.space.kind === 'around' && hasTimeline(plan.space.base);
    const figures = plan.questions.length > 0 && {
      figures: {
        ...subjectFiguresOf(document, run.prepared.scenario, hasExpectedOutage),
        badEnds: isOwnTimeline && !hasExpectedOutage ? judged.badEnds() : [],
      },
    };
    return {
      index,
      ineffectiveActions,
      faults,
      verdicts,
      simulatedMs,
      events,
      scriptAssumptions,
      reached: situationsOf(document),
      ...(plan.space.kind === 'around' &&
        (plan.space.kinds.length > 0
          ? { masterFault: masterFaultOf(document, run.prepared.scenario) }
          : {
              unfinishedPart: unfinishedPartOf(document, run.prepared.scenario),
              missedSelection: missedSelectionOf(document, run.prepared.scenario),
            })),
      ...figures,
      ...(isOwnTimeline && !hasRandomFaults(plan) && { endState: endStateOf(document) }),
      ...(isOwnTimeline &&
        'stopsEarly' in plan.space && { ending: endingOf({ document, prepared: run.prepared }) }),
      isVariation: plan.space.kind === 'single' && variationOf(plan.space, index) > 0,
      ...(outcome && { caseOutcome: outcome }),
      ...(plan.space.kind === 'single' &&
        isPlainCrash(caseAt(plan.space, index, plan.seed + index)) && { isPlainCrash: true }),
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
  const { faults, ...onEachRun } = requirement;
  return {
    ...empty,
    requirements: [{ ...onEachRun, percentile: null, appliesToEveryRun: faults !== undefined }],
  };
}

type ShrinkTask = SearchTask & { do: 'shrink' };

function verdictsAt(plan: EvaluablePlan, index: number): Pick<JudgedRun, 'run' | 'verdicts'> {
  const latest = latestRuns.get(plan);
  const { run, verdicts } = latest?.index === index ? latest : judgeRunAt(plan, index);
  latestRuns.set(plan, { index, run, verdicts });
  return { run, verdicts };
}

function unshrunk(plan: EvaluablePlan, { index, checkIndex }: ShrinkTask): Counterexample {
  const { run, verdicts } = verdictsAt(plan, index);
  const { violation, clauses, violatedAtMs } = verdicts[checkIndex]!;
  const shrinks = plan.space.kind === 'single' || isNamedFaultRun(index) ? 0 : null;
  return {
    checkIndex,
    index,
    shrinks,
    violation,
    clauses,
    violatedAtMs,
    seed: run.seed,
    prepared: run.prepared,
  };
}

/** One single fault often fails several checks, which then share its runs with other seeds. */
const repeatedCasesOf = memoize((_: EvaluablePlan) => new Map<number, RepeatedCase>());

/** A single fault is already minimal. */
function withOtherSeedsOfCase(plan: EvaluablePlan, found: Counterexample): Counterexample {
  const cases = repeatedCasesOf(plan);
  if (!cases.has(found.index))
    cases.set(found.index, repeatCase(found, plan, verdictsAt(plan, found.index).verdicts));
  const { saved, otherSeeds } = cases.get(found.index)!;
  return { ...found, saved, otherSeeds: otherSeeds[found.checkIndex]! };
}

function judgeOf(fullPlan: EvaluablePlan, { checkIndex, minValue }: ShrinkTask): Judge {
  const plan = withOnlyCheck(fullPlan, checkIndex);
  const stopsEarly = plan.requirements[0]?.appliesToEveryRun ? allowsEarlyStop(plan) : mayStopEarly(fullPlan);
  return cachedJudge((run) => {
    const {
      violation,
      clauses,
      violatedAtMs,
      value = -Infinity,
      isOpen,
    } = judgeDrawnRun(run, plan, stopsEarly).verdicts[0]!;
    if (minValue !== null) return value >= minValue ? { violation: '' } : null;
    if (violation === null) return null;
    const failure = { violation, clauses, violatedAtMs };
    // The text of a built-in check states how long the cluster has had to recover, which an earlier end must not change.
    if (plan.questions.length > 0) return { ...failure, isTextExact: true };
    return Number.isFinite(value) ? { ...failure, figure: isOpen ? 'open' : 'final' } : failure;
  });
}

function shrunkRunOf(
  drawn: ArbitraryRun,
  judge: Judge,
  plan: SearchPlan,
  { minValue }: ShrinkTask,
): ArbitraryRun {
  // The user's own faults keep their nodes and times.
  if (plan.space.kind === 'around' && !hasRandomFaults(plan))
    return withoutNeedlessFaults(drawn, judge, { keepsRepairs: true });
  // A worst run is only an illustration.
  return minValue === null ? shrinkCounterexample(drawn, judge) : simplestRun(drawn, judge);
}

function shrink(plan: EvaluablePlan, task: ShrinkTask): Counterexample {
  const { index, checkIndex, minValue, tries } = task;
  if (tries === 0) return unshrunk(plan, task);
  const judge = judgeOf(plan, task);
  const counted = (found: Counterexample, run: ArbitraryRun = found) =>
    minValue === null
      ? { ...found, saved: run.prepared.scenario, otherSeeds: tryOtherSeeds(run, judge) }
      : found;
  if (isNamedFaultRun(index)) return counted(unshrunk(plan, task));
  if (plan.space.kind === 'single')
    return minValue === null ? withOtherSeedsOfCase(plan, unshrunk(plan, task)) : unshrunk(plan, task);
  // The replay command of a `--fault`, or of a worst run, runs the user's whole timeline.
  if (
    plan.space.kind === 'around' &&
    !hasRandomFaults(plan) &&
    (minValue !== null || plan.space.base.reading?.fault !== undefined)
  )
    return counted(unshrunk(plan, task), generateRun(plan, index));
  if (
    checkIndex >= plan.questions.length + plan.properties.length &&
    plan.requirements[0]!.appliesToEveryRun
  ) {
    const run = generateRun(plan, index);
    if (judge(run) === null) return unshrunk(plan, task);
    if (failsWithoutFaults(run, judge)) return counted(unshrunk(plan, task), run);
  }
  const runs = fc.limitShrink(runArbitraryOf(plan, index), tries);
  const details = fc.check(
    fc.property(runs, (run) => judge(run) === null),
    fastCheckParameters(plan, index),
  );
  const drawn = details.counterexample?.[0];
  if (drawn === undefined) throw new Error(`the run with seed ${plan.seed + index} does not fail again`);
  const run = shrunkRunOf(drawn, judge, plan, task);
  const { violation = null, clauses, violatedAtMs } = minValue === null ? judge(run)! : {};
  const { prepared, seed } = run;
  const found = { checkIndex, index, shrinks: details.numShrinks, violation, clauses, violatedAtMs, seed };
  return counted({ ...found, prepared: withEventTimes(prepared, seed), saved: prepared.scenario }, run);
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
