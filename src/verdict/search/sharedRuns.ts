/** The default runs of `test`, with its seeds. Each is simulated once, for all checks. */

import { quantile } from '../../domain/metrics/quantile.ts';
import { distinctActions, intendedActionsOf } from '../../domain/runResult/actions/ineffectiveActions.ts';
import type { IneffectiveAction } from '../../domain/runResult/runDocument.ts';
import { isAsLoaded, type PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { compareMeasured, type PropertyVerdict } from '../../domain/verdict/propertyVerdict.ts';
import type { ArbitraryRun } from '../../experiment/arbitraries/printableRun.ts';
import { withTestClients, withWritingClient } from '../../experiment/faults/testClients.ts';
import type { Requirement } from '../../experiment/requirements/evaluateRequirement.ts';
import { collectRequirements } from '../../experiment/requirements/requirements.ts';
import { type ApplicationUnderTest, withClientLibraries } from '../../experiment/runner/applications.ts';
import type { CaseOutcome } from '../../experiment/runner/caseSampler.ts';
import {
  caseAt,
  type SingleFaultPlan,
  singleFaultCases,
  variationOf,
} from '../../experiment/runner/singleFaults.ts';
import { builtInChecksFor } from '../../simulation/run/builtInChecks.ts';
import { lazy } from '../../util/memoize.ts';
import { type BadEnd, distinctEnds } from './badEnds.ts';
import { type JudgedRun, judgeCase, judgeRun, type RunChecks, turnsFor } from './judgeRun.ts';
import { isNamedFaultRun, judgeNamedFault, namedFaultRounds, namedFaultsAt } from './namedFaultRuns.ts';
import { neededCases } from './neededCases.ts';
import { type Check, checksOf } from './searchPlan.ts';
import { unboundedFiguresOf } from './unboundedFigures.ts';

/** The number of runs of `test` if it does not try single faults. */
export const DEFAULT_RUNS = 200;
const FIRST_SEED = 1;
const MAX_CACHED_RUNS = 5000;

export type ProtocolChecks = Required<Pick<RunChecks, 'properties' | 'evaluateProperties'>>;

export interface RunVerdict {
  readonly run: ArbitraryRun;
  readonly check: Check;
  readonly verdict: PropertyVerdict;
}

type SharedRun = Pick<JudgedRun, 'run' | 'verdicts'> & { readonly outcome?: CaseOutcome | undefined };

export class SharedRuns {
  readonly checks: readonly Check[];
  readonly requirements: readonly Requirement[];
  readonly unboundedFigures = new Set<string>();
  readonly unmeasuredMasters = new Set<string>();
  readonly scriptAssumptions = new Set<string>();
  ineffectiveActions: readonly IneffectiveAction[] = [];
  badEnds: readonly BadEnd[] = [];
  /** Null for the runs of a scenario's own timeline. */
  readonly plan: () => SingleFaultPlan | null;
  readonly #base: PreparedRun;
  readonly #runChecks: RunChecks;
  readonly #cache = new Map<string, SharedRun>();

  constructor(
    target: PreparedRun,
    faults: 'single' | 'timeline',
    thresholds: readonly string[],
    protocol: ProtocolChecks,
    libraries: readonly ApplicationUnderTest[] = [],
  ) {
    const base = faults === 'single' ? withTestClients(target) : withWritingClient(target);
    const questions = builtInChecksFor(base.scenario.deployment).flatMap(({ name, canFail }) =>
      canFail ? name : [],
    );
    const requirements = collectRequirements(base, thresholds, {
      hasFile: isAsLoaded(target),
      isOwnTimeline: faults === 'timeline',
    });
    this.#base = withClientLibraries(base, libraries);
    this.requirements = requirements;
    this.#runChecks = {
      ...protocol,
      questions,
      requirements: requirements.map((each) => ({ ...each, percentile: null })),
    };
    this.checks = checksOf({ ...protocol, questions, requirements });
    this.plan = lazy(() =>
      faults === 'single' ? singleFaultCases(base, FIRST_SEED, turnsFor(requirements)) : null,
    );
  }

  /** The number of runs, with the repetitions that `test` leaves out. */
  get count(): number {
    return this.plan()?.cases.length ?? DEFAULT_RUNS;
  }

  /** `seed` is for a run beyond those of `test`. */
  at(check: Check, index: number, seed?: number): RunVerdict {
    const { run, verdicts } = this.#judged(index, seed);
    return { run, check, verdict: verdicts[this.checks.indexOf(check)]! };
  }

  judge(check: Check, run: ArbitraryRun): RunVerdict {
    return { run, check, verdict: judgeRun(run, this.#runChecks).verdicts[this.checks.indexOf(check)]! };
  }

  all(check: Check): RunVerdict[] {
    return Array.from(this.#neededRuns(check), (index) => this.at(check, index));
  }

  /** The first run that violates the check, or the one at its percentile if that does. */
  failureOf(check: Check): RunVerdict | undefined {
    const percentile = check.requirement?.percentile ?? null;
    if (percentile !== null) {
      const measured = this.all(check).filter(({ verdict }) => verdict.witnessed);
      const ranked = quantile(
        measured.sort((a, b) => compareMeasured(a.verdict, b.verdict)),
        percentile,
      );
      return ranked?.verdict.violation === null ? undefined : ranked;
    }
    for (const index of this.#neededRuns(check))
      if (this.at(check, index).verdict.violation !== null) return this.at(check, index);
    return undefined;
  }

  *#neededRuns({ requirement }: Check): Generator<number> {
    if (requirement?.faults) {
      const isOwn = (index: number) =>
        String(namedFaultsAt(this.requirements, index)) === String(requirement.faults);
      const verdictOf = (index: number, position: number) =>
        this.#judged(index).verdicts.at(position - this.requirements.length)!;
      for (const round of namedFaultRounds(this.requirements, verdictOf)) yield* round.filter(isOwn);
      return;
    }
    const plan = this.plan();
    if (plan === null) return yield* Array(this.count).keys();
    const outcomeOf = (index: number) => this.#judged(index).outcome!;
    // Variations seek the worst case, and would distort a percentile.
    for (const round of neededCases(plan, this.#base.scenario.deployment, this.requirements, outcomeOf))
      yield* round.filter(
        (index) => (requirement?.percentile ?? 100) === 100 || variationOf(plan, index) === 0,
      );
  }

  #judged(index: number, seed = FIRST_SEED + index): SharedRun {
    const key = `${index} ${seed}`;
    if (this.#cache.has(key)) return this.#cache.get(key)!;
    const plan = this.plan();
    const { run, verdicts, outcome, document, scriptAssumptions, badEnds }: JudgedRun & SharedRun =
      isNamedFaultRun(index)
        ? judgeNamedFault(this.#base, this.#runChecks, index, FIRST_SEED)
        : plan
          ? judgeCase(this.#base, caseAt(plan, index, seed), this.#runChecks)
          : judgeRun({ prepared: this.#base, seed }, this.#runChecks);
    if (outcome)
      for (const figure of unboundedFiguresOf(document, run.prepared.scenario))
        this.unboundedFigures.add(figure);
    if (plan === null && !isNamedFaultRun(index))
      this.badEnds = distinctEnds([...this.badEnds, ...badEnds()]);
    this.ineffectiveActions = distinctActions([
      ...this.ineffectiveActions,
      ...intendedActionsOf(document, run.prepared.scenario),
    ]);
    for (const { unmeasuredMaster } of verdicts)
      if (unmeasuredMaster) this.unmeasuredMasters.add(unmeasuredMaster);
    for (const text of scriptAssumptions) this.scriptAssumptions.add(text);
    if (this.#cache.size < this.count + MAX_CACHED_RUNS) this.#cache.set(key, { run, verdicts, outcome });
    return { run, verdicts, outcome };
  }
}
