/** An Ansible project as a target. */

import { basename, dirname, join, resolve } from 'node:path';
import { SETUP_FILE_ITEM } from '../domain/deployment/coverage.ts';
import type { LoadOptions } from '../domain/deployment/loadOptions.ts';
import { findProject, type Project } from '../input/ansible/project.ts';
import { readAnsible } from '../input/ansible/readAnsible.ts';
import { unlessInputError } from '../util/parsing/diagnostic.ts';
import {
  addNote,
  fileStart,
  type Problems,
  throwIfErrors,
  UNSUPPORTED_RULE,
} from '../util/parsing/problems.ts';
import type { SourcedDeployment } from './deploymentSource.ts';
import { listRepository } from './repositoryFiles.ts';

export const filesOfRepository = (root: string): string[] =>
  listRepository(root).flatMap(({ path, names }) => names.map((name) => join(path, name)));

export function readAnsibleProject(
  path: string,
  options: LoadOptions,
  collectsAllErrors: boolean,
): SourcedDeployment | null {
  const project = readAnsible(path, options, filesOfRepository);
  if (project === null) return null;
  const { draft, playbooks, usedFiles } = project;
  // Plain config files may also load without the playbooks, so a saved run names those.
  const isAmbiguous =
    !options.file?.length &&
    path === draft.file &&
    [...usedFiles, ...filesOfRepository(path)].some((file) => file.endsWith('.conf'));
  throwIfErrors(draft.problems.filter(({ rule }) => !collectsAllErrors || rule === UNSUPPORTED_RULE));
  return {
    name: basename(resolve(draft.file)),
    draft,
    containers: false,
    ...(isAmbiguous && { found: { path, overrides: playbooks } }),
    readFiles: { withSection: [], others: usedFiles },
  };
}

function mayCopy({ text, playbooks, roles }: Project, file: string): boolean {
  if (roles.some((role) => resolve(role) === resolve(dirname(file)))) return true;
  const owners = [...playbooks.map((playbook) => dirname(playbook)), ...roles];
  const isAt = (path: string): boolean => owners.some((owner) => resolve(owner, path) === resolve(file));
  if (isAt(`files/${basename(file)}`) || isAt(`templates/${basename(file)}`)) return true;
  const sources = [...text.matchAll(/\bsrc *[:=] *["']?(?:\{\{[^{}]*\}\}\/)?([\w./-]+)/g)];
  return sources.some(([, source]) => isAt(source!) || isAt(`files/${source}`));
}

/** The project that copies config files to its hosts, if they form no cluster by themselves. */
export function projectThatCopies(
  { draft, containers, compose }: SourcedDeployment,
  path: string,
  options: LoadOptions,
): Project | null {
  const { redis, sentinels } = draft;
  const isCluster = sentinels.length > 1 && redis.some(({ node }) => node.config.replicaof !== null);
  if (containers || compose !== undefined || isCluster) return null;
  const project = unlessInputError(() => findProject(path, options, filesOfRepository));
  if (project === null) return null;
  return [...redis, ...sentinels].every(({ node }) => mayCopy(project, node.at.file)) ? project : null;
}

export function reportUnreadProject({ playbooks, roles }: Project, problems: Problems): void {
  const wayOut = playbooks.length > 0 ? `add --file ${playbooks[0]}` : 'add your inventory with --file';
  addNote(
    problems,
    fileStart(playbooks[0] ?? roles[0]!),
    `Ansible may copy these config files to several hosts, and its tasks were not read. To follow them, ${wayOut}`,
    { notChecked: SETUP_FILE_ITEM, code: 'unknown-roles' },
  );
}
