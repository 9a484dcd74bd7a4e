/** Tries repairs on the failing runs, drops those that are not needed, and confirms the rest with the whole test. */

import { deploymentOf } from '../../input/lint/lintContext.ts';
import type { RepairCandidate } from '../../input/lint/repairs/repair.ts';
import { isUnsafeRepair, withRepair } from '../../input/lint/repairs/repair.ts';
import { revertRepairs } from '../../input/lint/repairs/reverts.ts';
import { tableRepairs } from '../../input/lint/repairs/table.ts';
import { checksOf } from '../search/searchPlan.ts';
import type { Revision } from './revision.ts';
import type { FailingRun, TestResult } from './trials.ts';
import { failedChecksOf, failingRunsOf, MAX_REPAIR_RUNS, regressionsOf, type Trials } from './trials.ts';

export interface FoundRepairs {
  readonly candidates: readonly RepairCandidate[];
  readonly revision: Revision;
  /** Fewer checks fail in it than before, but some still may. */
  readonly result: TestResult;
}

/** A confirmation that fails adds its failing runs, and the search begins again. */
const MAX_CONFIRMATIONS = 5;

const REPEATS = 20;

class RepairSearch {
  readonly #base: Revision;
  readonly #trials: Trials;
  readonly #lastRun: number;
  /** In the order of application. */
  readonly #all: readonly RepairCandidate[];
  readonly #table: readonly RepairCandidate[];
  readonly #unsafe: readonly RepairCandidate[];
  readonly failingRuns: FailingRun[] = [];

  constructor(base: Revision, trials: Trials) {
    const { context, source } = base;
    this.#table = tableRepairs(context);
    const planned = base.read(() =>
      [...revertRepairs(context), ...this.#table].map((candidate) => ({
        candidate,
        repair: candidate.plan(context),
      })),
    );
    // Files cannot be edited once the deployment differs from them.
    const rankOf = ({ repair }: (typeof planned)[number]) =>
      Number(
        source.edits !== 'memory' || repair === null || withRepair(deploymentOf(context), repair) !== null,
      );
    this.#base = base;
    this.#trials = trials;
    this.#lastRun = trials.runs + MAX_REPAIR_RUNS;
    this.#all = planned.toSorted((a, b) => rankOf(a) - rankOf(b)).map(({ candidate }) => candidate);
    this.#unsafe = planned.flatMap(({ candidate, repair }) =>
      repair !== null && isUnsafeRepair(repair) ? candidate : [],
    );
  }

  get isOver(): boolean {
    return this.#trials.runs >= this.#lastRun || this.#trials.isStopped;
  }

  revisionOf(chosen: readonly RepairCandidate[]): Revision {
    return this.#base.withAll(this.#all.filter((each) => chosen.includes(each)));
  }

  /** A name for each check that fails in a run. Ends early once there are more than `limit`. */
  async failuresOf(chosen: readonly RepairCandidate[], limit = Number.POSITIVE_INFINITY): Promise<string[]> {
    const failures: string[] = [];
    for (const run of this.failingRuns)
      if (failures.length <= limit)
        failures.push(
          ...((await this.#trials.failedChecks(this.revisionOf(chosen), run)) ??
            checksOf(run.plan).map(({ name }) => name)),
        );
    return failures;
  }

  /** Begins with all repairs that do no harm, because a failure may need several. Then adds those that help. */
  async grow(start: readonly RepairCandidate[]): Promise<readonly RepairCandidate[]> {
    const harmless = this.#all.filter(({ isTradeOff }) => !isTradeOff);
    const onlySets = ({ plan }: RepairCandidate) =>
      this.#base.read(() => plan(this.#base.context))?.operations.every((each) => each.do === 'set') ?? true;
    const additions = [
      harmless.filter(onlySets),
      harmless,
      ...[...this.#table, ...this.#all].filter(({ isTradeOff }) => isTradeOff).map((each) => [each]),
      this.#all,
      this.#table,
    ];
    let [chosen, count] = [start, (await this.failuresOf(start)).length];
    for (let index = 0; index < additions.length && count > 0 && !this.isOver; index++) {
      const next = [...new Set([...chosen, ...additions[index]!])];
      const { length } = await this.failuresOf(next, count - 1);
      if (length < count) [chosen, count, index] = [next, length, -1];
    }
    return chosen;
  }

  /** A change of timing can make a run pass by chance. Returns the same fault with another seed, if that still fails. */
  async findRecurrence(
    chosen: readonly RepairCandidate[],
    remaining: readonly string[],
  ): Promise<FailingRun | null> {
    if (!chosen.some(({ isTradeOff }) => isTradeOff)) return null;
    for (let repeat = 1; repeat <= REPEATS; repeat++) {
      const { plan, index } = this.failingRuns[repeat % this.failingRuns.length]!;
      if (plan.space.kind !== 'single') return null;
      const run = { plan, index: index + repeat * plan.space.cases.length };
      const failed = await this.#trials.failedChecks(this.revisionOf(chosen), run);
      if (failed?.some((name) => plan.questions.includes(name) && !remaining.includes(name))) return run;
    }
    return null;
  }

  /** Drops the most intrusive first. */
  async minimize(start: readonly RepairCandidate[]): Promise<readonly RepairCandidate[]> {
    const accepted = await this.failuresOf(start);
    let chosen = start;
    for (const candidate of new Set([...this.#all, ...this.#unsafe].reverse())) {
      const next = chosen.filter((each) => each !== candidate);
      const failures = this.isOver ? null : await this.failuresOf(next, accepted.length);
      if (
        failures !== null &&
        failures.length <= accepted.length &&
        failures.every((name) => accepted.includes(name))
      )
        chosen = next;
    }
    return this.#all.filter((each) => chosen.includes(each));
  }
}

/** Null unless some repairs make a failed check pass, and no passed check fail. */
export async function findRepairs(
  base: Revision,
  before: TestResult,
  trials: Trials,
): Promise<FoundRepairs | null> {
  const search = new RepairSearch(base, trials);
  const failed = failedChecksOf(before);
  let candidates: readonly RepairCandidate[] = [];
  search.failingRuns.push(...failingRunsOf(before));
  const unconfirmed = new Set([base]);
  for (let round = 1; ; round++) {
    candidates = await search.minimize(await search.grow(candidates));
    const [revision, remaining] = [search.revisionOf(candidates), await search.failuresOf(candidates)];
    if (search.isOver || revision === base || failed.every((name) => remaining.includes(name))) return null;
    const recurrence = await search.findRecurrence(candidates, remaining);
    if (recurrence !== null) {
      if (round === MAX_CONFIRMATIONS) return null;
      search.failingRuns.unshift(recurrence);
      candidates = candidates.filter(({ isTradeOff }) => !isTradeOff);
      continue;
    }
    const isLast = remaining.length > 0 || unconfirmed.has(revision) || round === MAX_CONFIRMATIONS;
    const result = await trials.test(revision, !isLast);
    if (result === null || trials.isStopped) return null;
    if (isLast || failedChecksOf(result).length === 0) {
      // A check that is no longer exercised has not been repaired.
      const helps = failed.some(
        (name) => result.summary.exercised.includes(name) && !failedChecksOf(result).includes(name),
      );
      return helps && regressionsOf(before, result).length === 0 ? { candidates, revision, result } : null;
    }
    unconfirmed.add(revision);
    search.failingRuns.unshift(...failingRunsOf(result));
  }
}
