/** An Ansible project as a target. */
import { basename, join, resolve } from 'node:path';
import type { LoadOptions } from '../../domain/deployment/loadOptions.ts';
import { throwIfErrors, UNSUPPORTED_RULE } from '../../util/parsing/problems.ts';
import { readAnsible } from '../ansible/readAnsible.ts';
import type { DeploymentSource } from './deploymentSource.ts';
import { listRepository } from './repositoryFiles.ts';

export const filesOfRepository = (root: string): string[] =>
  listRepository(root).flatMap(({ path, names }) => names.map((name) => join(path, name)));

export function readAnsibleProject(
  path: string,
  options: LoadOptions,
  collectsAllErrors: boolean,
): DeploymentSource | null {
  const project = readAnsible(path, options, filesOfRepository);
  if (project === null) return null;
  const { draft, usedFiles } = project;
  throwIfErrors(draft.problems.filter(({ rule }) => !collectsAllErrors || rule === UNSUPPORTED_RULE));
  return {
    name: basename(resolve(draft.file)),
    draft,
    containers: false,
    readFiles: { withSection: [], others: usedFiles },
  };
}
