/** What every function of the library takes as its cluster. */

import { fileURLToPath } from 'node:url';
import type { Deployment } from '../domain/deployment/deployment.ts';
import { type PreparedRun, prepareScenario } from '../domain/scenario/preparedRun.ts';
import type { Scenario } from '../domain/scenario/scenario.ts';
import { deploymentScenarioOf } from '../simulation/run/failoverTest.ts';
import { expecting, isRecord } from '../util/parsing/options.ts';
import { prepare } from './prepare.ts';

/**
 * A path relative to the working directory, `example:NAME`, a `file:` URL, or the result of `defineCluster`,
 * `prepare`, `loadScenario`, `parseScenario` or `loadDeployment`.
 */
export type ClusterTarget =
  | string
  | URL
  | { readonly prepared: PreparedRun }
  | PreparedRun
  | Scenario
  | Deployment;

/** Without `instanceof`, because Jest has two classes of most things. */
export function isPath(value: unknown): value is string | URL {
  return typeof value === 'string' || (isRecord(value) && 'href' in value);
}

function isDeploymentObject(value: unknown): value is Deployment {
  return isRecord(value) && Array.isArray(value.redis);
}

export function isTarget(value: unknown): value is ClusterTarget {
  if (isPath(value) || isDeploymentObject(value)) return true;
  return isRecord(value) && [value.prepared, value.scenario, value.deployment].some(isRecord);
}

export function pathOf(path: string | URL, caller: string): string {
  expecting('a string or a file: URL', isPath)(path, `${caller}: the path`);
  return typeof path === 'string' ? path : fileURLToPath(path.href);
}

/** @throws InputError if the files are invalid. */
export function loadTarget(target: ClusterTarget, caller: string): PreparedRun {
  expecting('a path, or the result of defineCluster, prepare, loadScenario or parseScenario', isTarget)(
    target,
    `${caller}: the target`,
  );
  if (isPath(target)) return prepare(pathOf(target, caller));
  if ('prepared' in target) return target.prepared;
  if ('scenario' in target) return target;
  return 'deployment' in target
    ? prepareScenario(target)
    : { scenario: deploymentScenarioOf(target), isDeployment: true, path: '' };
}
