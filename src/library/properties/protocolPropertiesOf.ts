/** Exposes the property catalogue as fast-check properties of one deployment. */

import fc from 'fast-check';
import type { Property } from '../../../properties/definition/property.ts';
import { catalogue } from '../../../properties/subjects/catalogue.ts';
import type { RunConstraints } from '../../experiment/arbitraries/clusters.ts';
import type { ArbitraryRun } from '../../experiment/arbitraries/printableRun.ts';
import { MAX_SHRINK_ATTEMPTS } from '../../experiment/shrinking/shrinkCounterexample.ts';
import { type ClusterTarget, loadTarget } from '../../load/clusterTarget.ts';
import { lazy } from '../../util/memoize.ts';
import { expecting, isRecord, warnOnce } from '../../util/parsing/options.ts';
import { gatherEvidence } from '../../verdict/evidence.ts';
import type { DeploymentProperty } from '../deploymentProperty.ts';
import { runOf } from './arbitraries.ts';
import { evaluateRun } from './checkRun.ts';
import { type PooledRun, RunPool, SEARCHED_RUNS } from './runPool.ts';

/** Checks one property on one run and describes the violation. Null if the property holds. */
export function violationOf(property: Property, run: ArbitraryRun): string | null {
  expecting(
    'a value of runOf or clusterOf',
    (value) => isRecord(value) && 'prepared' in value && 'seed' in value,
  )(run, 'violationOf: the run');
  return evaluateRun(run.prepared, run.seed, [property]).judgements[0]!.verdict.violation;
}

function notApplicableText(property: Property, pool: RunPool): string | null {
  if (pool.witnessOf(property) !== undefined) return null;
  return `${property.name} does not apply to this cluster and these faults: none of ${SEARCHED_RUNS} runs exercised it. It needs a run in which ${property.witness}.`;
}

function pooledProperty(
  property: Property,
  runs: fc.Arbitrary<ArbitraryRun>,
  pool: RunPool,
): fc.IProperty<[ArbitraryRun]> {
  const violationIn = (run: PooledRun) => run.verdicts().get(property)!.violation;
  let current: PooledRun | undefined;
  const pooled = fc.property(runs, (run) => {
    // Shrunk runs and fast-check's `examples` are not in the pool.
    const violation = run === current?.drawn.value ? violationIn(current) : violationOf(property, run);
    if (violation !== null) throw new Error(`${property.name}: ${violation}`);
  });
  const toArguments = ({ value, context }: fc.Value<ArbitraryRun>) =>
    new fc.Value<[ArbitraryRun]>([value], context);
  let [unnumberedRuns, shrinkAttempts] = [0, 0];
  pooled.generate = (random, runId = unnumberedRuns++) => {
    const witness = pool.witnessOf(property);
    if (witness === undefined) warnOnce(notApplicableText(property, pool)!);
    current = witness && violationIn(witness) !== null ? witness : pool.take(property, runId, random);
    shrinkAttempts = 0;
    return toArguments(current.drawn);
  };
  pooled.shrink = ({ value: [run], context }) =>
    context === undefined
      ? fc.Stream.nil()
      : runs
          .shrink(run, context)
          .takeWhile(() => shrinkAttempts++ < MAX_SHRINK_ATTEMPTS)
          .map(toArguments);
  return pooled;
}

/**
 * Returns a fast-check property, over arbitrary faults in this deployment, for every catalogue property that
 * is expected to hold. They share their runs. Each is exercised with any `numRuns`, or says that it does not apply.
 * @throws InputError if the files cannot be used.
 */
export function protocolPropertiesOf(
  target: ClusterTarget,
  constraints: RunConstraints = {},
): DeploymentProperty[] {
  const prepared = loadTarget(target, 'protocolPropertiesOf');
  const runs = runOf(prepared, constraints);
  const knownFailures = lazy(() => gatherEvidence('simulate', { prepared }));
  const properties = catalogue.filter(({ holds }) => holds);
  const pool = new RunPool(runs, properties);
  return properties.map((property) => ({
    name: property.name,
    statement: property.statement,
    get title() {
      return `${pool.witnessOf(property) ? '' : 'Does not apply: '}${property.statement.replace(/\.$/, '')}`;
    },
    get notApplicable() {
      return notApplicableText(property, pool);
    },
    get knownFailures() {
      return knownFailures();
    },
    property: pooledProperty(property, runs, pool),
  }));
}
