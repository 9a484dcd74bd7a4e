/** Tries revisions on single runs, outages and the whole test, within one budget of runs. */

import { setImmediate } from 'node:timers/promises';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import type { KnownFailure } from '../../domain/verdict/verdict.ts';
import {
  type OperationCase,
  type OperationResults,
  runOperations,
} from '../../experiment/runner/operationRuns.ts';
import { findNodeDraft } from '../../input/lint/repairs/repair.ts';
import { memoize } from '../../util/memoize.ts';
import { recoversFrom } from '../check/outageRecovery.ts';
import type { SearchOptions, SearchSummary } from '../search/search.ts';
import { search } from '../search/search.ts';
import type { SearchPlan } from '../search/searchPlan.ts';
import { checksOf } from '../search/searchPlan.ts';
import { createSearchTaskHandler } from '../search/searchTasks.ts';
import { type ComparedOutage, outageKeyOf } from './comparedOutages.ts';
import type { Revision } from './revision.ts';

export interface TestResult {
  readonly plan: SearchPlan;
  readonly summary: SearchSummary;
}

/** The test that a command would run. */
export interface TestSetup {
  readonly planOf: (prepared: PreparedRun) => SearchPlan;
  readonly optionsOf: (plan: SearchPlan) => SearchOptions;
  /** What turns the PASS of a revision into a WARN. */
  readonly knownFailuresOf: (revision: Revision, result: TestResult) => Promise<readonly KnownFailure[]>;
  readonly progress: (runs: number, note?: string) => void;
  readonly stop: AbortSignal;
}

/** A run that has failed, and on which repairs are tried. */
export interface FailingRun {
  readonly plan: SearchPlan;
  readonly index: number;
}

/** The budget of all repairs together. A large test raises it to `MIN_TESTS` times its own runs. */
export const MAX_REPAIR_RUNS = 1500;
const MIN_TESTS = 5;
/** Each test would start and warm up new workers, so they pay off later than in a single test. */
const IN_PROCESS_FACTOR = 4;

export const failedChecksOf = ({ summary }: TestResult): string[] =>
  summary.findings.flatMap(({ check, verdict }) => (verdict === 'falsified' ? check.name : []));

export class Trials {
  readonly #setup: TestSetup;
  readonly #base: Revision;
  readonly #results = new Map<Revision, TestResult>();
  /** The tests that were stopped at their first failure. */
  readonly #stopped = new Map<Revision, TestResult>();
  #budget: number | null = null;
  runs = 0;

  /** `result` is the test of the files as written, which does not count against the budget. */
  constructor(setup: TestSetup, base: Revision, result?: TestResult) {
    this.#setup = setup;
    this.#base = base;
    if (result !== undefined) this.remember(base, result);
  }

  remember(revision: Revision, result: TestResult): void {
    this.#results.set(revision, result);
    this.#setBudget(result.plan);
  }

  #setBudget(plan: SearchPlan): void {
    this.#budget ??= Math.max(MAX_REPAIR_RUNS, MIN_TESTS * this.#setup.optionsOf(plan).runs);
  }

  /** Whether less than this share of the budget is spent. Loading edited files counts as a run. */
  hasBudget(share = 1): boolean {
    const spent = this.runs + this.#base.loads.count;
    return !this.#setup.stop.aborted && spent < share * (this.#budget ?? MAX_REPAIR_RUNS);
  }

  /** Null if the revision cannot be simulated. With `stopsAtFirstFailure`, a failed result is incomplete. */
  async test(revision: Revision, stopsAtFirstFailure = false): Promise<TestResult | null> {
    const [stopped, prepared] = [this.#stopped.get(revision), revision.prepared()];
    const known = this.#results.get(revision) ?? (stopsAtFirstFailure ? stopped : undefined);
    if (known !== undefined || prepared === null) return known ?? null;
    const { planOf, optionsOf, progress, stop } = this.#setup;
    const plan = stopped?.plan ?? planOf(prepared);
    this.#setBudget(plan);
    const usual = optionsOf(plan);
    const options = {
      ...usual,
      ...(usual.inProcessMs !== undefined && { inProcessMs: IN_PROCESS_FACTOR * usual.inProcessMs }),
      stopsAtFirstFailure,
      skipsShrinking: true,
      progress: (runs: number) => progress(this.runs + runs),
    };
    const result = { plan, summary: await search(plan, options, stop) };
    if (revision !== this.#base) this.runs += result.summary.runs;
    if (!stopsAtFirstFailure || failedChecksOf(result).length === 0) this.#results.set(revision, result);
    else this.#stopped.set(revision, result);
    return result;
  }

  readonly knownFailures = memoize(async (revision: Revision): Promise<readonly KnownFailure[]> => {
    const result = await this.test(revision, true);
    return result === null || failedChecksOf(result).length > 0
      ? []
      : this.#setup.knownFailuresOf(revision, result);
  });

  readonly #recoveries = memoize((_: Revision) => new Map<string, boolean | null>());

  readonly #failovers = memoize((_: Revision) => new Map<number, OperationResults['failovers']>());

  #comesBack(revision: Revision, operation: OperationCase, seed: number): boolean | null {
    const known = this.#failovers(revision);
    const options = { cases: [operation], failovers: known.get(seed), acceptsUnhealthy: true };
    const { results, failovers } = runOperations(revision.prepared()!, seed, options);
    if (operation.isAfterFailover) known.set(seed, failovers);
    return results[0]!.runs === 0 ? null : (results[0]!.failure?.isServing ?? true);
  }

  /** Null if the outage cannot be simulated on the revision. */
  async recovers(revision: Revision, outage: ComparedOutage, seed: number): Promise<boolean | null> {
    await setImmediate();
    const deployment = revision.prepared()?.scenario.deployment;
    if (deployment === undefined || this.#setup.stop.aborted) return null;
    const known = this.#recoveries(revision);
    const key = `${outageKeyOf(outage)} ${seed}`;
    if (!known.has(key)) {
      known.set(
        key,
        'fault' in outage
          ? recoversFrom(deployment, outage.fault, seed)
          : this.#comesBack(revision, outage, seed),
      );
      this.#setup.progress(++this.runs);
    }
    return known.get(key)!;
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
