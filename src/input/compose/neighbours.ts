/** Compose files of the same repository that may run what a project lacks: its servers, or its sentinels. */
import { basename, dirname, join, resolve } from 'node:path';
import { listFolder, pathKind } from '../../util/parsing/source.ts';
import { composeFilesIn } from './reading/findFiles.ts';

/** Files are read until one fits. */
const FILES_MAX = 8;
/** Folders that are parts of one thing. */
const PART =
  /^(?:redis|valkey|(?:redis[-_]?|valkey[-_]?)?(?:sentinels?|servers?|nodes?|masters?|slaves?|replicas?|master[-_]slave))$/i;
const TOP = /^(?:\.git|\.gitignore|readme.*|license.*|makefile|(?:docker-)?compose.*\.ya?ml)$/i;

export function foldersIn(folder: string): readonly string[] {
  return listFolder(folder)
    .filter((name) => !name.startsWith('.') && name !== 'node_modules')
    .map((name) => join(folder, name))
    .filter((path) => pathKind(path) === 'folder');
}

/** The folder above, if it is of the same repository as far as one can see. */
function above(folder: string): readonly string[] {
  const parent = join(folder, '..');
  if (pathKind(join(folder, '.git')) !== 'missing') return [];
  if (listFolder(parent).some((name) => TOP.test(name))) return [parent, ...foldersIn(parent)];
  return PART.test(basename(resolve(folder)))
    ? foldersIn(parent).filter((path) => PART.test(basename(path)))
    : [];
}

/** `file`: the one that lacks something; those in its own folder come first. */
export function neighboursOf(file: string): readonly string[] {
  const folder = dirname(file);
  const folders = new Map(
    [folder, ...foldersIn(folder), ...above(folder)].map((path) => [resolve(path), path]),
  );
  return [...folders.values()]
    .flatMap(composeFilesIn)
    .filter((other) => resolve(other) !== resolve(file))
    .slice(0, FILES_MAX);
}
