/** Decides whether a saved scenario refers to the user's files or lists its nodes, and what its replay then needs. */

import type { Deployment, DeploymentReference } from '../../domain/deployment/deployment.ts';
import type { LoadOptions } from '../../domain/deployment/loadOptions.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import type { Scenario } from '../../domain/scenario/scenario.ts';
import { omittedArgs, storedOptions } from '../../domain/secrets/storedOptions.ts';
import { deploymentsOf, hasUserScripts } from '../../domain/secrets/userScripts.ts';
import { isStream } from '../../util/parsing/streamPaths.ts';
import { PIPED_INPUT, shellCommand } from '../../util/text/shellCommand.ts';
import { withPasswordReferences } from './savedPasswords.ts';

/** Where a counterexample's cluster came from. */
export type CounterexampleOrigin =
  | { readonly kind: 'deployment'; readonly path: string; readonly reading?: LoadOptions }
  /** No files describe it, because a program has drawn or changed it. */
  | { readonly kind: 'arbitrary' };

export function originOfRun({
  scenario,
  isDeployment,
  path,
  reading = {},
  omitsFailedNodes,
}: PreparedRun): CounterexampleOrigin {
  if (isDeployment && !omitsFailedNodes) return { kind: 'deployment', path, reading };
  const { source } = scenario.deployment;
  return source === undefined ? { kind: 'arbitrary' } : { kind: 'deployment', ...source };
}

const needsFiles = (deployment: Deployment): boolean =>
  hasUserScripts(deployment) || deployment.omittedScripts !== undefined;

const hasStream = ({ path, reading: { file = [] } }: DeploymentReference): boolean =>
  [path, ...file].some(isStream);

function storedSource(source: DeploymentReference, deployment: Deployment): DeploymentReference {
  return { ...source, reading: storedOptions(source.reading, deployment) };
}

/**
 * The source of each version of the deployment, or none if the file lists the nodes. Scripts are never listed. Other
 * nodes are, if the files cannot supply a password or cannot be read again.
 */
export function savedSourcesOf(scenario: Scenario, origin: CounterexampleOrigin): DeploymentReference[] {
  const deployments = deploymentsOf(scenario);
  if (origin.kind === 'deployment' && scenario.next === undefined) {
    const source = storedSource({ path: origin.path, reading: origin.reading ?? {} }, scenario.deployment);
    if (needsFiles(scenario.deployment)) return [source];
    const lacksPassword =
      omittedArgs(source.reading).includes('--change') || !withPasswordReferences(scenario).isExact;
    return lacksPassword || hasStream(source) ? [] : [source];
  }
  if (!deployments.some(needsFiles) || deployments.some(({ source }) => source === undefined)) return [];
  return deployments.map((each) => storedSource(each.source!, each));
}

/** Completes a command that reads the saved file with what that file leaves out. */
export function withReplayInput(
  args: readonly string[],
  scenario: Scenario,
  origin: CounterexampleOrigin,
): string[] {
  const source = savedSourcesOf(scenario, origin).at(-1);
  if (source === undefined) return [...args];
  return [...(hasStream(source) ? [PIPED_INPUT] : []), ...args, ...omittedArgs(source.reading)];
}

export function savedRunCommand(
  file: string,
  seed: number,
  scenario: Scenario,
  origin: CounterexampleOrigin,
): string {
  return shellCommand(
    withReplayInput(['sentinelsim', 'run', file, '--seed', String(seed)], scenario, origin),
  );
}
