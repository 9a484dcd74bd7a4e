import { type ClusterTarget, loadTarget } from '../../load/clusterTarget.ts';
import { aString, checkOptions, listOf } from '../../util/parsing/options.ts';
import type { ClusterDefinition } from '../defineCluster.ts';
import { deploymentPropertiesOf } from '../deploymentProperties.ts';
import type { DeploymentProperty } from '../deploymentProperty.ts';
import { withAllowed } from '../withAllowed.ts';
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
