/**
 * The search of `sentinelsim test`: distributes runs to workers, tallies the verdicts, and shrinks failing
 * runs.
 */

import type { TimingDependence } from '../../domain/deployment/changes/timingCorners.ts';
import type { SituationCounts } from '../../domain/metrics/situations.ts';
import type { IneffectiveAction } from '../../domain/runResult/runDocument.ts';
import { upperBoundOf } from '../../domain/verdict/propertyVerdict.ts';
import { decideVerdict, type KnownFailure, type Verdict } from '../../domain/verdict/verdict.ts';
import { Workers } from '../../experiment/pool/workers.ts';
import { limitOf } from '../../experiment/requirements/evaluateRequirement.ts';
import type { CaseOutcome } from '../../experiment/runner/caseSampler.ts';
import { MAX_SHRINK_ATTEMPTS } from '../../experiment/shrinking/shrinkCounterexample.ts';
import { canBreakLater } from '../../simulation/run/unfinishedTimeline.ts';
import { failureRankOf } from './checkAdvice.ts';
import { CornerTally } from './cornerTally.ts';
import {
  defaultNamedFaultSeeds,
  isNamedFaultRun,
  namedFaultIndexes,
  namedFaultRounds,
} from './namedFaultRuns.ts';
import { neededCases, variationsNearLimits } from './neededCases.ts';
import { type Check, checksOf, type PropertyEvaluator, type SearchPlan } from './searchPlan.ts';
import {
  type Counterexample,
  createSearchTaskHandler,
  type SearchTask,
  type SearchTaskResult,
} from './searchTasks.ts';
import type { SubjectFigures } from './subjectFigures.ts';
import { type CheckTally, type RankedValue, type RunOutcome, Tallies } from './tally.ts';

export interface SearchFinding {
  readonly check: Check;
  readonly verdict: 'held' | 'falsified' | 'not tested';
  readonly tally: CheckTally;
  /** The value at the required percentile. Null unless the check is a percentile requirement. */
  readonly atPercentile: RankedValue | null;
  /** The median of the measured values. Null if the check measured nothing. */
  readonly median: RankedValue | null;
  readonly worst: RankedValue | null;
  /**
   * The failing run, or the worst run of a built-in check. Null if there is neither. Not shrunk if the search
   * was interrupted.
   */
  readonly counterexample: Counterexample | null;
}

export interface SearchSummary {
  /** Number of finished runs. */
  readonly runs: number;
  /** The same, with the repetitions that were left out as needless, and without the runs of named faults. */
  readonly coveredRuns: number;
  readonly simulatedMs: number;
  /** Wall-clock time of the runs, without shrinking. */
  readonly runsMs: number;
  readonly shrinkingMs: number;
  readonly processes: number;
  readonly findings: readonly SearchFinding[];
  readonly figures: SubjectFigures;
  /** The names of the checks that some run exercised, including those without a finding. */
  readonly exercised: readonly string[];
  /** The number of runs that reached each situation. */
  readonly reached: Readonly<SituationCounts>;
  /** True if random faults hit a master, but all ended before a Sentinel marked it as down. */
  readonly areFaultsTooShort: boolean;
  /** Completes "the run ends …", if the rest of the scenario's timeline could break a check. */
  readonly unfinishedPart: string | null;
  /** Completes "the timeline needs …", if `@selected` named no node in a run. */
  readonly missedSelection?: string;
  readonly timingDependence: TimingDependence | null;
  /** What any run assumed about a script that it could not simulate. */
  readonly scriptAssumptions: readonly string[];
  /** The old masters whose lost writes a threshold has missed. */
  readonly unmeasuredMasters?: readonly string[];
  readonly ineffectiveActions?: readonly IneffectiveAction[];
  readonly interrupted: boolean;
  /** Set if `maxFailingEvents` has ended it. */
  readonly isStoppedByFailures?: true;
}

export interface SearchOptions {
  readonly runs: number;
  /** Lets `neededCases` choose among the single faults. `runs` must be the number of cases. */
  readonly isAdaptive?: boolean;
  /** The runs of each fault that a threshold names. They come first, and in addition to `runs`. Default: as many as needed. */
  readonly namedFaultSeeds?: number | undefined;
  /** No new run starts after this time. Null: no limit. */
  readonly timeMs: number | null;
  /** Number of worker processes. Null: one per core. */
  readonly processes: number | null;
  /** How long runs stay in this process before workers start. Idle workers are used at once. */
  readonly inProcessMs?: number;
  /** Module of the worker processes (see {@link Workers}). */
  readonly worker: URL;
  readonly evaluateProperties: PropertyEvaluator;
  /** Stop at the first run that fails a check, or one of the checks that the function selects. */
  readonly stopsAtFirstFailure?: boolean | ((check: Check) => boolean);
  /** Stop once the runs that fail a built-in check have taken this many events, if `isAdaptive`. */
  readonly maxFailingEvents?: number;
  /** Only failed checks get a counterexample. */
  readonly omitsWorstRuns?: boolean;
  readonly skipsShrinking?: boolean;
  /** Called once, for the first run that fails a check, while the search goes on. */
  readonly onFailure?: (finding: SearchFinding) => void;
  readonly onOutcome?: (outcome: RunOutcome) => void;
  /** Called after every task with the number of finished runs and a short status text. */
  readonly progress: (runs: number, note: string) => void;
}

/** A worst run that passes is only an illustration. */
const MAX_WORST_RUN_ATTEMPTS = 30;

function* simulationTasks({ runs, timeMs }: SearchOptions): Generator<SearchTask> {
  const deadline = performance.now() + (timeMs ?? Number.POSITIVE_INFINITY);
  for (let index = 0; index < runs && (index === 0 || performance.now() < deadline); index++) {
    yield { do: 'play', index };
  }
}

/** The outcomes in the order of the runs. */
async function* outcomesOf(
  { space, requirements }: SearchPlan,
  options: SearchOptions,
  workers: Workers<SearchTask, SearchTaskResult>,
  stop: AbortSignal,
): AsyncGenerator<RunOutcome> {
  const outcomes = new Map<number, CaseOutcome>();
  const namedVerdicts = new Map<number, RunOutcome['verdicts']>();
  async function* play(tasks: Iterable<SearchTask>): AsyncGenerator<RunOutcome> {
    for await (const result of workers.results(tasks, stop)) {
      if (!('outcome' in result)) continue;
      if (result.outcome.caseOutcome) outcomes.set(result.outcome.index, result.outcome.caseOutcome);
      if (isNamedFaultRun(result.outcome.index))
        namedVerdicts.set(result.outcome.index, result.outcome.verdicts);
      yield result.outcome;
    }
  }
  const verdictOf = (index: number, position: number) =>
    namedVerdicts.get(index)!.at(position - requirements.length)!;
  const { namedFaultSeeds } = options;
  const namedRounds =
    namedFaultSeeds === undefined
      ? namedFaultRounds(requirements, verdictOf)
      : [namedFaultIndexes(requirements, namedFaultSeeds)];
  for (const round of namedRounds) {
    if (round.length > 0) yield* play(round.map((index) => ({ do: 'play', index })));
    if (stop.aborted) return;
  }
  if (space.kind !== 'single' || !options.isAdaptive) yield* play(simulationTasks(options));
  if (space.kind !== 'single') return;
  const outcomeOf = (index: number) => outcomes.get(index)!;
  const rounds = options.isAdaptive
    ? neededCases(space, space.base.scenario.deployment, requirements, outcomeOf)
    : variationsNearLimits(space, requirements, [...outcomes.keys()], outcomeOf);
  for (const round of rounds) {
    yield* play(round.map((index) => ({ do: 'play', index })));
    if (stop.aborted) return;
  }
}

/**
 * The task that shrinks the violating run with the fewest faults, or the run with the worst value. Empty if
 * there is nothing to shrink.
 */
function shrinkTasks(
  { check, verdict, tally, worst }: CheckResult,
  checkIndex: number,
  tallies: Tallies,
  isSingle: boolean,
) {
  const { requirement } = check;
  const task = (index: number | undefined | null, minValue: number | null = null) =>
    index == null
      ? []
      : [
          {
            do: 'shrink' as const,
            index,
            checkIndex,
            minValue,
            tries: minValue === null ? MAX_SHRINK_ATTEMPTS : MAX_WORST_RUN_ATTEMPTS,
          },
        ];
  // Single faults are all equally small, so a threshold gets the run that exceeds it the most.
  const exceedsLimit =
    requirement !== null && worst !== null && upperBoundOf(worst) > limitOf(requirement.expectation)!;
  if (isSingle && verdict === 'falsified' && exceedsLimit) return task(worst.index);
  if (tally.smallest !== null) return task(tally.smallest.index);
  if (requirement === null) return worst === null || worst.value === 0 ? [] : task(worst.index, worst.value);
  return verdict === 'held'
    ? []
    : task(tallies.smallestBeyond(checkIndex, limitOf(requirement.expectation)!));
}

type CheckResult = Omit<SearchFinding, 'counterexample'>;

function checkResultOf(check: Check, tallies: Tallies, checkIndex: number, minWitnesses = 1): CheckResult {
  const tally = tallies.of(checkIndex);
  const percentile = check.requirement?.percentile ?? null;
  const ranked = percentile === null ? null : tallies.percentile(checkIndex, percentile);
  const measured = { median: tallies.percentile(checkIndex, 50), worst: tallies.percentile(checkIndex, 100) };
  const limit = check.requirement === null ? null : limitOf(check.requirement.expectation);
  const exceeds = ranked !== null && limit !== null && upperBoundOf(ranked) > limit;
  if (tally.violations > 0 || exceeds)
    return { check, tally, atPercentile: ranked, ...measured, verdict: 'falsified' };
  return {
    check,
    tally,
    atPercentile: ranked,
    ...measured,
    verdict: tally.witnesses < Math.max(1, minWitnesses) ? 'not tested' : 'held',
  };
}

/** The index of the violated check that a report would begin with, or -1. */
function leadingViolationOf({ verdicts, isPlainCrash }: RunOutcome, checks: readonly Check[]): number {
  const rankOf = (index: number) => failureRankOf(checks[index]!, isPlainCrash);
  const violated = verdicts.flatMap(({ violation }, index) => (violation === null ? [] : [index]));
  return violated.sort((a, b) => rankOf(a) - rankOf(b))[0] ?? -1;
}

/**
 * Searches until all runs are done, time is up or `stop` is aborted. The findings depend only on `plan` and
 * the number of finished runs, not on the number of processes.
 */
export async function search(
  plan: SearchPlan,
  options: SearchOptions,
  stop: AbortSignal,
): Promise<SearchSummary> {
  const { evaluateProperties, worker, processes, inProcessMs, progress } = options;
  const workers = new Workers(
    createSearchTaskHandler(plan, evaluateProperties),
    { name: 'test', data: plan },
    worker,
    processes,
    inProcessMs,
  );
  try {
    const checks = checksOf(plan);
    const tallies = new Tallies(checks.length);
    const corners = new CornerTally(plan);
    const startedAt = performance.now();
    const { stopsAtFirstFailure: stops = false } = options;
    const stopsAt = typeof stops === 'function' ? stops : () => stops;
    let coveredRuns = 0;
    let failingEvents = 0;
    const isOverLimit = () => options.isAdaptive && failingEvents > (options.maxFailingEvents ?? Infinity);
    const hasStopped = () =>
      checks.some((check, index) => stopsAt(check) && tallies.of(index).violations > 0);
    for await (const outcome of outcomesOf(plan, options, workers, stop)) {
      const checkIndex = tallies.violatedChecks > 0 ? -1 : leadingViolationOf(outcome, checks);
      for (const each of [tallies, corners]) each.add(outcome);
      options.onOutcome?.(outcome);
      if (!isNamedFaultRun(outcome.index) && !outcome.isVariation) coveredRuns = outcome.index + 1;
      if (checkIndex >= 0 && options.onFailure !== undefined) {
        const result = workers.runInProcess({
          do: 'shrink',
          index: outcome.index,
          checkIndex,
          minValue: null,
          tries: 0,
        });
        if ('found' in result)
          options.onFailure({
            ...checkResultOf(checks[checkIndex]!, tallies, checkIndex),
            counterexample: result.found,
          });
      }
      progress(coveredRuns, tallies.violatedChecks === 0 ? '' : `${tallies.violatedChecks} failed`);
      if (hasStopped()) break;
      if (outcome.verdicts.slice(0, plan.questions.length).some(({ violation }) => violation !== null))
        failingEvents += outcome.events;
      if (isOverLimit()) break;
    }
    if (options.isAdaptive && !stop.aborted && !hasStopped() && !isOverLimit()) coveredRuns = options.runs;
    const runsEndedAt = performance.now();
    const { namedFaultSeeds = defaultNamedFaultSeeds(plan.requirements) } = options;
    const minWitnessesOf = ({ requirement }: Check) =>
      requirement?.faults ? namedFaultSeeds : requirement?.appliesToEveryRun ? coveredRuns : 1;
    const verdicts = checks.map((check, index) =>
      checkResultOf(check, tallies, index, minWitnessesOf(check)),
    );
    const tasks = verdicts.flatMap((verdict, checkIndex) =>
      options.omitsWorstRuns && verdict.verdict !== 'falsified'
        ? []
        : shrinkTasks(verdict, checkIndex, tallies, plan.space.kind === 'single'),
    );
    const counterexamples = new Map<number, Counterexample>();
    for await (const result of workers.results(options.skipsShrinking ? [] : tasks, stop)) {
      if ('found' in result) counterexamples.set(result.found.checkIndex, result.found);
      progress(coveredRuns, `shrinking ${tasks.length - counterexamples.size} of ${tasks.length}`);
    }
    const usedProcesses = workers.count;
    // After an abort or an error, the workers may be in long tasks.
    if (!stop.aborted) workers.release();
    for (const task of tasks.filter(({ checkIndex }) => !counterexamples.has(checkIndex))) {
      const result = workers.runInProcess({ ...task, tries: 0 });
      if ('found' in result) counterexamples.set(task.checkIndex, result.found);
    }
    return {
      runs: tallies.runs,
      coveredRuns,
      simulatedMs: tallies.simulatedMs,
      runsMs: runsEndedAt - startedAt,
      shrinkingMs: performance.now() - runsEndedAt,
      processes: usedProcesses,
      findings: verdicts
        .map((verdict, checkIndex) => ({
          ...verdict,
          counterexample: counterexamples.get(checkIndex) ?? null,
        }))
        .filter(
          ({ check, verdict }) =>
            plan.questions.length === 0 || check.property === null || verdict === 'falsified',
        ),
      figures: tallies.figures,
      exercised: verdicts.flatMap(({ check, tally }) => (tally.witnesses > 0 ? check.name : [])),
      reached: tallies.reached,
      areFaultsTooShort: tallies.masterFaults.has('undetected') && !tallies.masterFaults.has('detected'),
      unfinishedPart: checks.some(
        ({ requirement }) => requirement === null || canBreakLater(requirement.expectation),
      )
        ? tallies.unfinishedPart
        : null,
      ...(tallies.missedSelection !== null && { missedSelection: tallies.missedSelection }),
      timingDependence: corners.dependence(coveredRuns),
      scriptAssumptions: [...tallies.scriptAssumptions].sort(),
      unmeasuredMasters: [...tallies.unmeasuredMasters].sort(),
      ineffectiveActions: tallies.ineffectiveActions,
      interrupted: stop.aborted,
      ...(isOverLimit() && { isStoppedByFailures: true }),
    };
  } finally {
    workers.close();
  }
}

export function isRequested({ requirement, property }: Check): boolean {
  return requirement !== null || property?.isRequested === true;
}

const STATUSES = { held: 'passed', falsified: 'failed', 'not tested': 'unexercised' } as const;

export function verdictOfSearch(
  { findings, areFaultsTooShort, unfinishedPart, missedSelection, interrupted }: SearchSummary,
  knownFailures: readonly KnownFailure[],
): Verdict {
  const checks = findings.map(({ check, verdict }) => ({
    status: STATUSES[verdict],
    isRequested: isRequested(check),
  }));
  if (areFaultsTooShort || unfinishedPart || missedSelection || interrupted)
    checks.push({ status: 'unexercised', isRequested: true });
  return decideVerdict(checks, knownFailures);
}
