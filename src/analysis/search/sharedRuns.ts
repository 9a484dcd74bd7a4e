/** The default runs of `test`, with its seeds. Each is simulated once, for all checks. */
import { quantile } from '../../domain/metrics/quantile.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { compareMeasured, type PropertyVerdict } from '../../domain/verdict/propertyVerdict.ts';
import type { ArbitraryRun } from '../../experiment/arbitraries/printableRun.ts';
import { withTestClients, withWritingClient } from '../../experiment/faults/testClients.ts';
import { limitOf, type Requirement } from '../../experiment/requirements/evaluateRequirement.ts';
import { collectRequirements } from '../../experiment/requirements/requirements.ts';
import { type SingleFaultPlan, singleFaultCases } from '../../experiment/runner/singleFaults.ts';
import { isAsLoaded } from '../../input/load/prepare.ts';
import { builtInChecksFor } from '../../simulation/run/builtInChecks.ts';
import { lazy } from '../../util/memoize.ts';
import { type JudgedRun, judgeCase, judgeRun, type RunChecks } from './judgeRun.ts';
import { type Check, checksOf } from './searchPlan.ts';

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

/** The limits of a scenario without a file are checked too, but a printed counterexample lacks them. */
function requirementsOf(base: PreparedRun, thresholds: readonly string[], hasFile: boolean): Requirement[] {
  if (hasFile) return collectRequirements(base, thresholds);
  const limits = base.scenario.expect.filter((expectation) => limitOf(expectation) !== null);
  return [
    ...limits.map((expectation) => ({ text: expectation.text, yaml: '', expectation, percentile: null })),
    ...collectRequirements({ ...base, scenario: { ...base.scenario, expect: [] } }, thresholds),
  ];
}

export class SharedRuns {
  readonly checks: readonly Check[];
  readonly scriptAssumptions = new Set<string>();
  /** Null for the runs of a scenario's own timeline. */
  readonly plan: () => SingleFaultPlan | null;
  readonly #base: PreparedRun;
  readonly #runChecks: RunChecks;
  readonly #cache = new Map<string, Pick<JudgedRun, 'run' | 'verdicts'>>();

  constructor(
    target: PreparedRun,
    faults: 'single' | 'timeline',
    thresholds: readonly string[],
    protocol: ProtocolChecks,
  ) {
    const base = faults === 'single' ? withTestClients(target) : withWritingClient(target);
    const questions = builtInChecksFor(base.scenario.deployment).flatMap(({ name, canFail }) =>
      canFail ? name : [],
    );
    const requirements = requirementsOf(base, thresholds, isAsLoaded(target));
    this.#base = base;
    this.#runChecks = {
      ...protocol,
      questions,
      requirements: requirements.map((each) => ({ ...each, percentile: null })),
    };
    this.checks = checksOf({ ...protocol, questions, requirements });
    this.plan = lazy(() => (faults === 'single' ? singleFaultCases(base, FIRST_SEED) : null));
  }

  get count(): number {
    return this.plan()?.cases.length ?? DEFAULT_RUNS;
  }

  at(check: Check, index: number, seed: number = FIRST_SEED + index): RunVerdict {
    const key = `${index} ${seed}`;
    const { run, verdicts } = this.#cache.get(key) ?? this.#simulate(index, seed);
    if (this.#cache.size < this.count + MAX_CACHED_RUNS) this.#cache.set(key, { run, verdicts });
    return { run, check, verdict: verdicts[this.checks.indexOf(check)]! };
  }

  judge(check: Check, run: ArbitraryRun): RunVerdict {
    return { run, check, verdict: judgeRun(run, this.#runChecks).verdicts[this.checks.indexOf(check)]! };
  }

  all(check: Check): RunVerdict[] {
    return Array.from({ length: this.count }, (_, index) => this.at(check, index));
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
    for (let index = 0; index < this.count; index++)
      if (this.at(check, index).verdict.violation !== null) return this.at(check, index);
    return undefined;
  }

  #simulate(index: number, seed: number): JudgedRun {
    const faultCase = this.plan()?.cases[index % this.count];
    const judged = faultCase
      ? judgeCase(this.#base, faultCase, seed, this.#runChecks)
      : judgeRun({ prepared: this.#base, seed }, this.#runChecks);
    for (const text of judged.scriptAssumptions) this.scriptAssumptions.add(text);
    return judged;
  }
}
