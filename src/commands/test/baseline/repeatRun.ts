/** Repeats the fault of one run with new seeds, on its own deployment or on another. */

import { failoverTo } from '../../../experiment/runner/firstFailovers.ts';
import { caseAt } from '../../../experiment/runner/singleFaults.ts';
import { generateRun } from '../../../verdict/search/generateRuns.ts';
import { type JudgedRun, judgeCase, type RunChecks } from '../../../verdict/search/judgeRun.ts';
import {
  isNamedFaultRun,
  judgeNamedFault,
  namedFaultIndexes,
} from '../../../verdict/search/namedFaultRuns.ts';
import { caseOfRun, faultClassOf } from '../../../verdict/search/recordedSearch.ts';
import { REPETITION_SEED } from '../../../verdict/search/replayRun.ts';
import type { SearchPlan } from '../../../verdict/search/searchPlan.ts';
import { judgeDrawnRun } from '../../../verdict/search/searchTasks.ts';

/** Takes the number of the repetition. Its result is valid until the next call. */
export type Repeater = (count: number) => JudgedRun;

/** More than the attempts to promote one replica. */
const FAILOVER_SEEDS = 10;

/** Null if `plan` has no fault like that of run `index` of `source`. */
export function repeaterOf(plan: SearchPlan & RunChecks, source: SearchPlan, index: number): Repeater | null {
  const { space } = plan;
  const seedOf = (count: number) => source.seed + REPETITION_SEED + count;
  const isAlike = (other: number) => faultClassOf(plan, other) === faultClassOf(source, index);
  if (space.kind === 'clusters') return null;
  if (isNamedFaultRun(index)) {
    const own = namedFaultIndexes(plan.requirements, 1).find(isAlike);
    return own === undefined ? null : (count) => judgeNamedFault(space.base, plan, own, seedOf(count));
  }
  if (space.kind === 'around') {
    const { prepared } = generateRun(plan, index);
    return (count) => judgeDrawnRun({ prepared, seed: seedOf(count) }, plan);
  }
  const wanted = caseOfRun(source, index);
  const alike = space.cases.filter((_, other) => isAlike(other));
  const own = alike.find(({ name, master }) => name === wanted?.name && master === wanted.master) ?? alike[0];
  if (wanted === null || own === undefined) return null;
  return (count) => {
    // A fault after a failover has the seed of that failover, so only another failover makes its run independent.
    const failover =
      (own.isAfterFailover && failoverTo(space.base, own.master, seedOf(FAILOVER_SEEDS * count))) ||
      own.failover;
    const cases = [{ ...own, failover, shortMs: wanted.shortMs, corner: wanted.corner }];
    const repeated = caseAt({ ...space, cases }, cases.length, seedOf(count));
    return judgeCase(
      space.base,
      wanted.isAfterFailover ? repeated : { ...repeated, atUs: wanted.atUs },
      plan,
    );
  };
}
