/** Tries revisions on single runs and on the whole test, within a limit of runs. */

import { setImmediate } from 'node:timers/promises';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { findNodeDraft } from '../../input/lint/repairs/repair.ts';
import { memoize } from '../../util/memoize.ts';
import type { SearchOptions, SearchSummary } from '../search/search.ts';
import { search } from '../search/search.ts';
import type { SearchPlan } from '../search/searchPlan.ts';
import { checksOf } from '../search/searchPlan.ts';
import { createSearchTaskHandler } from '../search/searchTasks.ts';
import type { Revision } from './revision.ts';

export interface TestResult {
  readonly plan: SearchPlan;
  readonly summary: SearchSummary;
}

/** The test that a command would run. */
export interface TestSetup {
  readonly planOf: (prepared: PreparedRun) => SearchPlan;
  readonly optionsOf: (plan: SearchPlan) => SearchOptions;
  readonly progress: (runs: number, note?: string) => void;
  readonly stop: AbortSignal;
}

/** A run that has failed, and on which repairs are tried. */
export interface FailingRun {
  readonly plan: SearchPlan;
  readonly index: number;
}

/** No repair is tried after this many runs. */
export const MAX_REPAIR_RUNS = 1500;

export const failedChecksOf = ({ summary }: TestResult): string[] =>
  summary.findings.flatMap(({ check, verdict }) => (verdict === 'falsified' ? check.name : []));

/** The checks that passed in `before`, and fail in `after`. */
export const regressionsOf = (before: TestResult, after: TestResult): string[] =>
  failedChecksOf(after).filter(
    (name) => before.summary.exercised.includes(name) && !failedChecksOf(before).includes(name),
  );

export function failingRunsOf({ plan, summary }: TestResult): FailingRun[] {
  const indexes = summary.findings.flatMap(({ verdict, counterexample }) =>
    verdict === 'falsified' ? (counterexample?.index ?? []) : [],
  );
  return [...new Set(indexes)].map((index) => ({ plan, index }));
}

export class Trials {
  readonly #setup: TestSetup;
  readonly #results = new Map<Revision, TestResult>();
  runs = 0;

  constructor(setup: TestSetup) {
    this.#setup = setup;
  }

  get isStopped(): boolean {
    return this.#setup.stop.aborted;
  }

  /** Null if the revision cannot be simulated. With `stopsAtFirstFailure`, a failed result is incomplete. */
  async test(revision: Revision, stopsAtFirstFailure = false): Promise<TestResult | null> {
    const [known, prepared] = [this.#results.get(revision), revision.prepared()];
    if (known !== undefined || prepared === null) return known ?? null;
    const { planOf, optionsOf, progress, stop } = this.#setup;
    const plan = planOf(prepared);
    const options = {
      ...optionsOf(plan),
      stopsAtFirstFailure,
      skipsShrinking: true,
      progress: (runs: number) => progress(this.runs + runs),
    };
    const result = { plan, summary: await search(plan, options, stop) };
    this.runs += result.summary.runs;
    if (!stopsAtFirstFailure || failedChecksOf(result).length === 0) this.#results.set(revision, result);
    return result;
  }

  /** The checks that fail when the run is repeated on the revision. Null if it cannot be repeated there. */
  async failedChecks(revision: Revision, run: FailingRun): Promise<string[] | null> {
    await setImmediate();
    return this.#replay(revision)(run);
  }

  readonly #replay = memoize((revision: Revision) =>
    memoize(({ plan, index }: FailingRun): string[] | null => {
      const { space } = plan;
      const names = checksOf(plan).map(({ name }) => name);
      const deployment = revision.prepared()?.scenario.deployment;
      if (space.kind === 'clusters' || deployment === undefined) return null;
      const { scenario } = space.base;
      const { redis, sentinels } = scenario.deployment;
      if ([...redis, ...sentinels].some(({ name }) => findNodeDraft(revision.context, name) === undefined))
        return null;
      const changed = {
        ...plan,
        space: { ...space, base: { ...space.base, scenario: { ...scenario, deployment } } },
        requirements: plan.requirements.map((each) => ({ ...each, percentile: null })),
      };
      const result = createSearchTaskHandler(
        changed,
        this.#setup.optionsOf(plan).evaluateProperties,
      )({ do: 'play', index });
      this.#setup.progress(++this.runs);
      return names.filter(
        (_, check) => 'outcome' in result && result.outcome.verdicts[check]!.violation !== null,
      );
    }),
  );
}
