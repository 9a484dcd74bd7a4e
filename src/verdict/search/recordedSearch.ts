/** A search that keeps the outcome of each run, so that its worst runs can be repeated on another deployment. */

import { compareMeasured, type PropertyVerdict } from '../../domain/verdict/propertyVerdict.ts';
import { caseAt, type SingleFaultCase } from '../../experiment/runner/singleFaults.ts';
import { isNamedFaultRun, namedFaultsAt } from './namedFaultRuns.ts';
import type { SearchSummary } from './search.ts';
import { type Check, checksOf, type SearchPlan } from './searchPlan.ts';
import type { RunOutcome } from './tally.ts';

export interface RecordedSearch {
  readonly plan: SearchPlan;
  readonly summary: SearchSummary;
  readonly outcomes: readonly RunOutcome[];
}

/** Null unless the run is one of the single faults. */
export const caseOfRun = ({ space, seed }: SearchPlan, index: number): SingleFaultCase | null =>
  space.kind === 'single' && !isNamedFaultRun(index) ? caseAt(space, index, seed + index) : null;

/** Equal for runs that differ only in their seed, the length of the fault or the names of nodes. */
export function faultClassOf(plan: SearchPlan, index: number): string {
  if (isNamedFaultRun(index)) return String(namedFaultsAt(plan.requirements, index));
  const faultCase = caseOfRun(plan, index);
  if (faultCase === null) return '';
  const { kind, scope, nodes, master, isAfterFailover } = faultCase;
  return `${kind} ${scope} ${nodes.includes(master)} ${isAfterFailover}`;
}

export interface RecordedVerdict extends PropertyVerdict {
  readonly index: number;
  readonly faultClass: string;
  readonly hasSplitVote: boolean;
}

/** Undefined if the plan lacks the check. */
export const verdictOfCheck = (
  plan: SearchPlan,
  verdicts: readonly PropertyVerdict[],
  check: string,
): PropertyVerdict | undefined => verdicts[checksOf(plan).findIndex(({ name }) => name === check)];

/** The runs that exercised the check, the highest figure first. */
export function runsOfCheck({ plan, outcomes }: RecordedSearch, check: string): RecordedVerdict[] {
  return outcomes
    .flatMap(({ index, verdicts, reached = [] }) => {
      const verdict = verdictOfCheck(plan, verdicts, check);
      return verdict?.witnessed
        ? {
            ...verdict,
            index,
            faultClass: faultClassOf(plan, index),
            hasSplitVote: reached.includes('split-vote'),
          }
        : [];
    })
    .sort((a, b) => compareMeasured(b, a) || Math.abs(a.index) - Math.abs(b.index));
}

/** What a check measures: the metric of a threshold, or else its own name. */
export const subjectOf = ({ name, requirement }: Check): string => requirement?.expectation.kind ?? name;
