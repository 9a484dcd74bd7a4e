/** Loads a deployment as a git commit has it: the baseline of a saved rollout. */

import { dirname, join, relative, resolve } from 'node:path';
import type { Deployment, DeploymentReference } from '../domain/deployment/deployment.ts';
import type { LoadOptions } from '../domain/deployment/loadOptions.ts';
import { type Checkout, checkOutCommit } from '../util/files/gitRevision.ts';
import type { Position } from '../util/parsing/diagnostic.ts';
import { addError, type Problems, toInputError } from '../util/parsing/problems.ts';
import { pathKind } from '../util/parsing/readFiles.ts';
import { isWithin, realPathOf } from '../util/paths.ts';

function movedSource(source: DeploymentReference, from: string, to: string): DeploymentReference {
  const move = (path: string): string => (isWithin(path, from) ? join(to, relative(from, path)) : path);
  const { path, reading } = source;
  return { path: move(path), reading: { ...reading, file: (reading.file ?? []).map(move) } };
}

/** The source of a deployment that was loaded from the checkout, with the paths of the working tree. */
export function committedSourceOf(
  source: DeploymentReference,
  { root, top, commit }: Checkout,
): DeploymentReference {
  return { ...movedSource(source, root, top), commit };
}

function existingFolderOf(path: string): string {
  return pathKind(path) === 'folder' ? path : existingFolderOf(dirname(path));
}

export function loadFromCommit(
  source: Required<DeploymentReference>,
  at: Position,
  load: (path: string, options: LoadOptions) => Deployment,
): Deployment {
  const folder = existingFolderOf(resolve(source.path));
  const checkout = checkOutCommit(folder, source.commit);
  if (checkout === null) {
    const problems: Problems = [];
    addError(problems, at, 'the git repository of the deployment lacks this commit', { hint: 'fetch it' });
    throw toInputError(problems);
  }
  try {
    // Git names the top by its real path.
    const top = resolve(folder, relative(realPathOf(folder), checkout.top));
    const { path, reading } = movedSource(source, top, checkout.root);
    return { ...load(path, reading), source };
  } finally {
    checkout.remove();
  }
}
