/** Targets whose files are templates. They are tried last, so that a path that loads without rendering keeps its meaning. */

import type { LoadOptions } from '../../domain/deployment/loadOptions.ts';
import { InputError } from '../../util/parsing/diagnostic.ts';
import { UNSUPPORTED_RULE } from '../../util/parsing/problems.ts';
import { pathKind } from '../../util/parsing/readFiles.ts';
import { isCompletedByAnsible, readAnsibleProject } from './ansibleSource.ts';
import { readChart } from './chartSource.ts';
import { isLoadable } from './chooseDeployment.ts';
import type { DeploymentSource } from './deploymentSource.ts';
import { findDeployments } from './findDeployments.ts';

/** Returns null for a path of another kind. */
type Reader = (path: string, options: LoadOptions, collectsAllErrors: boolean) => DeploymentSource | null;

const READERS: readonly Reader[] = [readChart, readAnsibleProject];

export const readRendered: Reader = (path, options, collectsAllErrors) => {
  for (const read of READERS) {
    const source = read(path, options, collectsAllErrors);
    if (source !== null) return source;
  }
  return null;
};

/** `plain` is what the other readers make of the path. The errors of a deployment with Sentinels are an answer too. */
export function needsRendering(
  path: string,
  plain: DeploymentSource | InputError,
  options: LoadOptions,
): boolean {
  const isRejected = plain instanceof InputError;
  if (!isRejected && isCompletedByAnsible(plain, path, options)) return true;
  if (!isRejected && isLoadable(plain)) return false;
  if (pathKind(path) !== 'folder') return isRejected;
  if (isRejected && plain.diagnostics[0]?.rule === UNSUPPORTED_RULE) return true;
  return findDeployments(path).deployments.every(({ isPartial }) => isPartial);
}
