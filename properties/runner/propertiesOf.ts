import type { ClusterDefinition } from '../../src/library/defineCluster.ts';
import { deploymentPropertiesOf } from '../../src/library/deploymentProperties.ts';
import type { DeploymentProperty } from '../../src/library/deploymentProperty.ts';
import { withAllowed } from '../../src/library/withAllowed.ts';
import { type ClusterTarget, loadTarget } from '../../src/load/clusterTarget.ts';
import { aString, checkOptions, listOf } from '../../src/util/parsing/options.ts';
import { evaluateProperties, subjectProperties } from './evaluateProperties.ts';

/**
 * The pass/fail checks of `sentinelsim test`, and thresholds such as `downtime within 15s`. They share the runs of
 * `test` and fail whenever it does, for a WARN too, with any `numRuns`. Runs beyond those of `test` try further seeds.
 * @throws InputError if the files or a threshold are invalid.
 */
export function propertiesOf(
  target: ClusterTarget,
  thresholds: readonly string[] = [],
  options: Pick<ClusterDefinition, 'allow'> = {},
): DeploymentProperty[] {
  checkOptions('propertiesOf', options, { allow: listOf(aString) });
  listOf(aString)(thresholds, 'propertiesOf: thresholds');
  const prepared = withAllowed(loadTarget(target, 'propertiesOf'), options.allow);
  const protocol = { properties: subjectProperties(prepared.scenario.deployment), evaluateProperties };
  return deploymentPropertiesOf(prepared, thresholds, protocol);
}
