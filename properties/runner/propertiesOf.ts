import { type DeploymentProperty, deploymentPropertiesOf } from '../../src/library/deploymentProperties.ts';
import { type ClusterTarget, loadTarget } from '../../src/load/clusterTarget.ts';
import { aString, listOf } from '../../src/util/parsing/options.ts';
import { evaluateProperties, subjectProperties } from './evaluateProperties.ts';

/**
 * The pass/fail checks of `sentinelsim test`, and thresholds such as `downtime within 15s`. They share the runs of
 * `test` and fail whenever it does, with any `numRuns`. Runs beyond those of `test` try further seeds.
 * @throws InputError if the files or a threshold are invalid.
 */
export function propertiesOf(
  target: ClusterTarget,
  thresholds: readonly string[] = [],
): DeploymentProperty[] {
  listOf(aString)(thresholds, 'propertiesOf: thresholds');
  const prepared = loadTarget(target, 'propertiesOf');
  const protocol = { properties: subjectProperties(prepared.scenario.deployment), evaluateProperties };
  return deploymentPropertiesOf(prepared, thresholds, protocol);
}
