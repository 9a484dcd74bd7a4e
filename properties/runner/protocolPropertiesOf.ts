/** Exposes the property catalogue as fast-check properties of one deployment. */
import fc from 'fast-check';
import { notCheckedOf } from '../../src/domain/verdict/notChecked.ts';
import type { RunConstraints } from '../../src/experiment/arbitraries/clusters.ts';
import type { ArbitraryRun } from '../../src/experiment/arbitraries/printableRun.ts';
import { type ClusterTarget, loadTarget } from '../../src/input/load/clusterTarget.ts';
import type { DeploymentProperty } from '../../src/library/deploymentProperties.ts';
import { expecting, isRecord } from '../../src/util/parsing/options.ts';
import type { Property } from '../definition/property.ts';
import { catalogue } from '../subjects/catalogue.ts';
import { runOf } from './arbitraries.ts';
import { evaluateRun } from './checkRun.ts';

/** Checks one property on one run and describes the violation. Null if the property holds. */
export function violationOf(property: Property, run: ArbitraryRun): string | null {
  expecting(
    'a value of runOf or clusterOf',
    (value) => isRecord(value) && 'prepared' in value && 'seed' in value,
  )(run, 'violationOf: the run');
  return evaluateRun(run.prepared, run.seed, [property]).judgements[0]!.verdict.violation;
}

/**
 * Returns a fast-check property, over arbitrary faults in this deployment, for every catalogue property that
 * is expected to hold.
 * @throws InputError if the files cannot be used.
 */
export function protocolPropertiesOf(
  target: ClusterTarget,
  constraints: RunConstraints = {},
): DeploymentProperty[] {
  const prepared = loadTarget(target, 'protocolPropertiesOf');
  const runs = runOf(prepared, constraints);
  const knownFailures = notCheckedOf(prepared.scenario.deployment);
  return catalogue
    .filter(({ holds }) => holds)
    .map((property) => ({
      name: property.name,
      statement: property.statement,
      title: property.statement.replace(/\.$/, ''),
      knownFailures,
      property: fc.property(runs, (run) => {
        const violation = violationOf(property, run);
        if (violation !== null) throw new Error(`${property.name}: ${violation}`);
      }),
    }));
}
