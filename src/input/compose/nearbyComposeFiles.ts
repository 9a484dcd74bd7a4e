/**
 * Finds other compose files in the same repository that may supply the Redis servers or Sentinels missing
 * from a project.
 */
import { basename, dirname, join, resolve } from 'node:path';
import { listFolder, pathKind } from '../../util/parsing/readFiles.ts';
import { listRedisComposeFiles } from './parser/findFiles.ts';

/** Folder names that suggest one component of a deployment, such as `redis` or `sentinel`. */
const COMPONENT_FOLDER =
  /^(?:redis|valkey|(?:redis[-_]?|valkey[-_]?)?(?:sentinels?|servers?|nodes?|masters?|slaves?|replicas?|master[-_]slave))$/i;
const REPOSITORY_ROOT_FILE =
  /^(?:\.git|\.gitignore|readme.*|license.*|makefile|(?:docker-)?compose.*\.ya?ml)$/i;

export function listSubfolders(folder: string): readonly string[] {
  return listFolder(folder)
    .filter((name) => !name.startsWith('.') && name !== 'node_modules')
    .map((name) => join(folder, name))
    .filter((path) => pathKind(path) === 'folder');
}

/** The parent and sibling folders that appear to belong to the same repository or deployment. */
function parentAndSiblings(folder: string): readonly string[] {
  const parent = join(folder, '..');
  if (pathKind(join(folder, '.git')) !== 'missing') return [];
  if (listFolder(parent).some((name) => REPOSITORY_ROOT_FILE.test(name)))
    return [parent, ...listSubfolders(parent)];
  return COMPONENT_FOLDER.test(basename(resolve(folder)))
    ? listSubfolders(parent).filter((path) => COMPONENT_FOLDER.test(basename(path)))
    : [];
}

/** The compose files near `file`, starting with those in its own folder. */
export function findNearbyComposeFiles(file: string): readonly string[] {
  const folder = dirname(file);
  const folders = new Map(
    [folder, ...listSubfolders(folder), ...parentAndSiblings(folder)].map((path) => [resolve(path), path]),
  );
  return [...folders.values()]
    .flatMap(listRedisComposeFiles)
    .filter((other) => resolve(other) !== resolve(file));
}
