/**
 * Tallies the verdicts of runs for each check. The totals do not depend on the order in which runs arrive.
 */

import { quantile } from '../../domain/metrics/quantile.ts';
import { type Situation, zeroSituationCounts } from '../../domain/metrics/situations.ts';
import { distinctActions } from '../../domain/runResult/actions/ineffectiveActions.ts';
import type { IneffectiveAction } from '../../domain/runResult/runDocument.ts';
import { outcomeRankOf } from '../../domain/verdict/outcomes.ts';
import type { PropertyVerdict } from '../../domain/verdict/propertyVerdict.ts';
import { compareMeasured, upperBoundOf } from '../../domain/verdict/propertyVerdict.ts';
import type { CaseOutcome } from '../../experiment/runner/caseSampler.ts';
import type { MasterFault } from './masterFaults.ts';
import type { RunEnding } from './runEnding.ts';
import { addFigures, NO_FIGURES, type SubjectFigures } from './subjectFigures.ts';

export interface RunOutcome {
  /** The index of the run, from 0. */
  readonly index: number;
  /** Number of entries in the run's timeline. */
  readonly faults: number;
  /** One verdict per check, in the order of the checks. */
  readonly verdicts: readonly PropertyVerdict[];
  readonly simulatedMs: number;
  readonly events: number;
  readonly scriptAssumptions?: readonly string[];
  readonly ineffectiveActions?: readonly IneffectiveAction[];
  readonly reached?: readonly Situation[];
  /** Set for random faults. */
  readonly masterFault?: MasterFault;
  /** For a run of the scenario's own timeline: what its duration cuts short. */
  readonly unfinishedPart?: string | null;
  /** For such a run: what it needs if `@selected` named no node. */
  readonly missedSelection?: string | null;
  /** Such a run seeks the worst case, and would distort any other percentile. */
  readonly isVariation?: boolean;
  /** Set for a run of a timeline in a study. */
  readonly ending?: RunEnding;
  /** Set for a run of the user's timeline alone. */
  readonly endState?: string;
  /** Set if the only fault is a crash of the first master that lasts long enough for a failover. */
  readonly isPlainCrash?: true;
  /** Set for a single fault. */
  readonly caseOutcome?: CaseOutcome;
  /** Absent in a search without built-in checks. */
  readonly figures?: SubjectFigures;
}

interface RunViolation extends Pick<PropertyVerdict, 'outcome'>, Pick<RunOutcome, 'isPlainCrash'> {
  readonly index: number;
  readonly faults: number;
  readonly violation: string;
}

interface ClosestToLimit {
  readonly index: number;
  readonly boundMs: number;
  readonly observedMs: number;
  readonly isMinimum: boolean;
  /** The distance between the measured duration and its limit. */
  readonly roomMs: number;
}

interface Measurement extends Pick<PropertyVerdict, 'isOpen'> {
  readonly value: number;
  readonly index: number;
  readonly faults: number;
}

export interface CheckTally {
  /** Number of runs that exercised the check. */
  readonly witnesses: number;
  /** Number of runs that violated the check. */
  readonly violations: number;
  /** The violating run with the lowest index. */
  readonly first: RunViolation | null;
  /** A plain crash, if one violates it. Otherwise, of the violating runs with the worst outcome, that with the fewest faults, which needs the least shrinking. */
  readonly smallest: RunViolation | null;
  /** The run whose observed time came closest to the limit. */
  readonly tightest: ClosestToLimit | null;
}

export interface RankedValue extends Pick<PropertyVerdict, 'isOpen'> {
  readonly value: number;
  /** The index of the run in which `value` was measured. */
  readonly index: number;
  readonly of: number;
}

const EMPTY_TALLY: CheckTally = { witnesses: 0, violations: 0, first: null, smallest: null, tightest: null };

/** The tallies of all checks of a search. */
export class Tallies {
  readonly unmeasuredMasters = new Set<string>();
  readonly scriptAssumptions = new Set<string>();
  readonly reached = zeroSituationCounts();
  readonly masterFaults = new Set<MasterFault>();
  ineffectiveActions: readonly IneffectiveAction[] = [];
  unfinishedPart: string | null = null;
  missedSelection: string | null = null;
  readonly #tallies: CheckTally[];
  readonly #values: Measurement[][];
  readonly #variations = new Set<number>();
  #runs = 0;
  #figures = NO_FIGURES;
  #simulatedMs = 0;

  constructor(checkCount: number) {
    this.#tallies = Array.from({ length: checkCount }, () => EMPTY_TALLY);
    this.#values = Array.from({ length: checkCount }, () => []);
  }

  get runs(): number {
    return this.#runs;
  }

  get simulatedMs(): number {
    return this.#simulatedMs;
  }

  get figures(): SubjectFigures {
    return this.#figures;
  }

  add(outcome: RunOutcome): void {
    if (outcome.figures !== undefined) this.#figures = addFigures(this.#figures, outcome.figures);
    for (const { unmeasuredMaster } of outcome.verdicts)
      if (unmeasuredMaster) this.unmeasuredMasters.add(unmeasuredMaster);
    for (const text of outcome.scriptAssumptions ?? []) this.scriptAssumptions.add(text);
    for (const name of outcome.reached ?? []) this.reached[name]++;
    this.ineffectiveActions = distinctActions([
      ...this.ineffectiveActions,
      ...(outcome.ineffectiveActions ?? []),
    ]);
    this.masterFaults.add(outcome.masterFault ?? 'none');
    this.unfinishedPart ??= outcome.unfinishedPart ?? null;
    this.missedSelection ??= outcome.missedSelection ?? null;
    if (outcome.isVariation) this.#variations.add(outcome.index);
    this.#runs++;
    this.#simulatedMs += outcome.simulatedMs;
    outcome.verdicts.forEach((verdict, checkIndex) => {
      this.#tallies[checkIndex] = addVerdict(this.#tallies[checkIndex]!, outcome, verdict);
      const { value, isOpen } = verdict;
      const { index, faults } = outcome;
      if (value !== undefined)
        this.#values[checkIndex]!.push({ value, index, faults, ...(isOpen && { isOpen }) });
    });
  }

  of(checkIndex: number): CheckTally {
    return this.#tallies[checkIndex]!;
  }

  /** Number of checks with at least one violation. */
  get violatedChecks(): number {
    return this.#tallies.filter(({ violations }) => violations > 0).length;
  }

  /** The nearest-rank percentile of the measured values. Null if there are none. */
  percentile(checkIndex: number, percent: number): RankedValue | null {
    const values = this.#values[checkIndex]!.filter(
      ({ index }) => percent === 100 || !this.#variations.has(index),
    ).sort((a, b) => compareMeasured(a, b) || a.index - b.index);
    const ranked = quantile(values, percent);
    if (ranked === undefined) return null;
    const { faults: _, ...measured } = ranked;
    return { ...measured, of: values.length };
  }

  /**
   * The index of the run with the fewest faults among those whose value exceeds `limit`. Null if no value
   * does.
   */
  smallestBeyond(checkIndex: number, limit: number): number | null {
    let best: Measurement | null = null;
    for (const each of this.#values[checkIndex]!) {
      if (upperBoundOf(each) > limit && (best === null || isSmaller(each, best))) best = each;
    }
    return best?.index ?? null;
  }
}

function addVerdict(tally: CheckTally, run: RunOutcome, verdict: PropertyVerdict): CheckTally {
  const { index, faults, isPlainCrash } = run;
  const { violation, witnessed, observed, outcome } = verdict;
  const marks = { ...(outcome && { outcome }), ...(isPlainCrash && { isPlainCrash }) };
  const violatingRun = violation === null ? null : { index, faults, violation, ...marks };
  return {
    witnesses: tally.witnesses + (witnessed ? 1 : 0),
    violations: tally.violations + (violatingRun === null ? 0 : 1),
    first: pickBetter(tally.first, violatingRun, (a, b) => a.index < b.index),
    smallest: pickBetter(tally.smallest, violatingRun, isBetterExample),
    tightest: pickBetter(
      tally.tightest,
      observed === undefined ? null : closestToLimitOf(index, observed),
      isTighter,
    ),
  };
}

function closestToLimitOf(
  index: number,
  { bound, tightest, isMinimum }: NonNullable<PropertyVerdict['observed']>,
): ClosestToLimit {
  return {
    index,
    boundMs: bound,
    observedMs: tightest,
    isMinimum: isMinimum === true,
    roomMs: Math.abs(bound - tightest),
  };
}

function pickBetter<T>(current: T | null, candidate: T | null, isBetter: (a: T, b: T) => boolean): T | null {
  if (current === null || candidate === null) return current ?? candidate;
  return isBetter(candidate, current) ? candidate : current;
}

interface RunSize {
  readonly index: number;
  readonly faults: number;
}

function isSmaller(a: RunSize, b: RunSize): boolean {
  return a.faults === b.faults ? a.index < b.index : a.faults < b.faults;
}

function isBetterExample(a: RunViolation, b: RunViolation): boolean {
  if (a.isPlainCrash !== b.isPlainCrash) return a.isPlainCrash === true;
  if (a.outcome !== b.outcome) return outcomeRankOf(a.outcome) < outcomeRankOf(b.outcome);
  return isSmaller(a, b);
}

function isTighter(a: ClosestToLimit, b: ClosestToLimit): boolean {
  return a.roomMs === b.roomMs ? a.index < b.index : a.roomMs < b.roomMs;
}
