/** The built-in checks and user requirements of a deployment, as fast-check properties. */
import fc from 'fast-check';
import { quantile } from '../../domain/metrics/quantile.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import type { PropertyVerdict } from '../../domain/verdict/propertyVerdict.ts';
import { checkStatusOf, decideVerdict } from '../../domain/verdict/verdict.ts';
import { type ArbitraryRun, printableRun } from '../../experiment/arbitraries/printableRun.ts';
import { withTestClients } from '../../experiment/faults/testClients.ts';
import { collectRequirements } from '../../experiment/requirements/requirements.ts';
import { singleFaultCases } from '../../experiment/runner/singleFaults.ts';
import { prepare } from '../../input/load/prepare.ts';
import { builtInChecksFor } from '../../simulation/run/builtInChecks.ts';
import { lazy } from '../../util/memoize.ts';
import { adviceOn, howToExercise } from './checkAdvice.ts';
import { type JudgedRun, judgeCase, judgeRun, type RunChecks } from './judgeRun.ts';
import { expectationsOf, originOfTarget } from './saveCounterexamples.ts';
import { type Check, checksOf, titleOf } from './searchPlan.ts';

export interface DeploymentProperty {
  readonly name: string;
  readonly statement: string;
  /** A plain title for the test, such as "A failed master is replaced". The package's properties all have one. */
  readonly title?: string;
  /** Pass this to `fc.assert` or `fc.check`. It throws an error that describes the violation. */
  readonly property: fc.IProperty<[ArbitraryRun]>;
}

const MAX_SEED = 1_000_000;
const MAX_CACHED_RUNS = 2000;

type Result = Pick<JudgedRun, 'run' | 'verdicts'>;

/** The runs of `test`. Each is simulated once for all properties that fast-check gives the same seed. */
function sharedRuns(base: PreparedRun, checks: RunChecks) {
  const cases = lazy(() => singleFaultCases(base, 1).cases);
  const cache = new Map<string, Result>();
  const at = (index: number, seed: number): Result => {
    const key = `${index} ${seed}`;
    const { run, verdicts } =
      cache.get(key) ?? judgeCase(base, cases()[index % cases().length]!, seed + index, checks);
    if (cache.size < MAX_CACHED_RUNS) cache.set(key, { run, verdicts });
    return { run, verdicts };
  };
  return { base, checks, at, indexes: () => [...cases().keys()] };
}

type SharedRuns = ReturnType<typeof sharedRuns>;

/**
 * A property cannot know how many runs will follow, so its first run answers for all faults: it is the first one that
 * exercises the check, or the one at the required percentile. Undefined if no run exercises the check.
 */
function decidingIndex(
  runs: SharedRuns,
  { requirement }: Check,
  checkIndex: number,
  seed: number,
): number | undefined {
  const verdictAt = (index: number) => runs.at(index, seed).verdicts[checkIndex]!;
  if (requirement?.percentile == null) return runs.indexes().find((index) => verdictAt(index).witnessed);
  const measured = runs
    .indexes()
    .map((index) => ({ index, ...verdictAt(index) }))
    .filter(({ witnessed }) => witnessed);
  return quantile(
    measured.sort((a, b) => a.value! - b.value! || 0),
    requirement.percentile,
  )?.index;
}

function propertyOf(runs: SharedRuns, check: Check, checkIndex: number): fc.IProperty<[ArbitraryRun]> {
  const { base, checks } = runs;
  const origin = { ...originOfTarget(base), expect: expectationsOf(check) };
  const generated = new WeakMap<
    ArbitraryRun,
    { readonly verdict: PropertyVerdict; readonly isFirst: boolean }
  >();
  const property = fc.property(fc.constant<ArbitraryRun>({ prepared: base, seed: 1 }), (run) => {
    // A run from fast-check's `examples` has not been judged yet.
    const { verdict, isFirst } = generated.get(run) ?? {
      verdict: judgeRun(run, checks).verdicts[checkIndex]!,
      isFirst: false,
    };
    if (!isFirst && (!verdict.witnessed || check.requirement?.percentile != null)) return;
    const outcome = decideVerdict(
      [{ status: checkStatusOf(verdict.witnessed ? verdict.violation === null : null) }],
      [],
    );
    if (outcome === 'INCONCLUSIVE')
      throw new Error(`${check.name}: ${outcome}: no fault exercised it. ${howToExercise(check)}`);
    if (outcome === 'FAIL')
      throw new Error(
        [`${check.name}: ${verdict.violation}`, ...adviceOn(check, run.prepared.scenario)].join('\n'),
      );
  });
  let unnumberedRuns = 0;
  // An arbitrary does not learn the number of the run, so it could only draw faults at random.
  property.generate = (random, runId = unnumberedRuns++) => {
    const seed = random.nextInt(1, MAX_SEED);
    const isFirst = runId === 0;
    const { run, verdicts } = runs.at(
      isFirst ? (decidingIndex(runs, check, checkIndex, seed) ?? 0) : runId,
      seed,
    );
    const printable = printableRun(run.prepared, run.seed, origin);
    generated.set(printable, { verdict: verdicts[checkIndex]!, isFirst });
    return new fc.Value<[ArbitraryRun]>([printable], undefined);
  };
  // A single fault is already minimal.
  property.shrink = () => fc.Stream.nil();
  return property;
}

/** One property for each built-in pass/fail check and each threshold, over the runs of `test` in their order. */
export function deploymentPropertiesOf(path: string, limits: readonly string[]): DeploymentProperty[] {
  const base = withTestClients(prepare(path));
  const questions = builtInChecksFor(base.scenario.deployment).flatMap(({ name, canFail }) =>
    canFail ? name : [],
  );
  const requirements = collectRequirements(base, limits);
  const perRun = requirements.map((requirement) => ({ ...requirement, percentile: null }));
  const runs = sharedRuns(base, { questions, properties: [], requirements: perRun });
  return checksOf({ questions, properties: [], requirements }).map((check, checkIndex) => ({
    name: check.name,
    statement: check.statement,
    title: titleOf(check),
    property: propertyOf(runs, check, checkIndex),
  }));
}
