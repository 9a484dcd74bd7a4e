/** The public `propertiesOf`, which has two forms. */
import type { Deployment } from '../../src/domain/deployment/deployment.ts';
import type { RunConstraints } from '../../src/experiment/arbitraries/clusters.ts';
import { type DeploymentProperty, deploymentPropertiesOf } from '../../src/library/deploymentProperties.ts';
import { type ClusterTarget, isDeploymentObject, loadTarget } from '../../src/load/clusterTarget.ts';
import { aString, isRecord, listOf } from '../../src/util/parsing/options.ts';
import { evaluateProperties, subjectProperties } from './evaluateProperties.ts';
import { protocolPropertiesOf } from './protocolPropertiesOf.ts';

/**
 * The pass/fail checks of `sentinelsim test`, and thresholds such as `downtime within 15s`. They share the runs of
 * `test` and fail whenever it does, with any `numRuns`. Runs beyond those of `test` try further seeds.
 * @throws InputError if the files or a threshold are invalid.
 */
export function propertiesOf(
  target: Exclude<ClusterTarget, Deployment>,
  thresholds?: readonly string[],
): Required<DeploymentProperty>[];
export function propertiesOf(
  target: ClusterTarget,
  thresholds: readonly string[],
): Required<DeploymentProperty>[];
/** @deprecated Use `protocolPropertiesOf`. */
export function propertiesOf(
  deployment: Deployment | string,
  constraints?: RunConstraints,
): Required<DeploymentProperty>[];
export function propertiesOf(
  target: ClusterTarget,
  options?: readonly string[] | RunConstraints,
): Required<DeploymentProperty>[] {
  const isDeprecatedForm = isDeploymentObject(target)
    ? !Array.isArray(options)
    : typeof target === 'string' && isRecord(options);
  if (isDeprecatedForm) return protocolPropertiesOf(target, options as RunConstraints | undefined);
  const thresholds = typeof options === 'string' ? [options] : (options ?? []);
  listOf(aString)(thresholds, 'propertiesOf: thresholds');
  const prepared = loadTarget(target, 'propertiesOf');
  const protocol = { properties: subjectProperties(prepared.scenario.deployment), evaluateProperties };
  return deploymentPropertiesOf(prepared, thresholds as string[], protocol);
}
