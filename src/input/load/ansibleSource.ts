/** An Ansible project as a target. */
import { basename, join, resolve } from 'node:path';
import type { LoadOptions } from '../../domain/deployment/loadOptions.ts';
import { unlessInputError } from '../../util/parsing/diagnostic.ts';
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

/** Whether config files that form no cluster by themselves are those that a playbook copies to its hosts. */
export function isCompletedByAnsible(
  { draft, containers, compose }: DeploymentSource,
  path: string,
  options: LoadOptions,
): boolean {
  const { redis, sentinels } = draft;
  const isCluster = sentinels.length > 1 && redis.some(({ node }) => node.config.replicaof !== null);
  if (containers || compose !== undefined || isCluster) return false;
  const project = unlessInputError(() => readAnsible(path, options, filesOfRepository));
  return (
    project !== null && [...redis, ...sentinels].every(({ node }) => project.usedFiles.includes(node.at.file))
  );
}
