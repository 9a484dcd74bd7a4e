/** Finds the deployment that a document is about, and the folders in which its commands are typed. */
import { basename, dirname, join, relative, resolve, sep } from 'node:path';
import type { LoadOptions } from '../../../domain/deployment/loadOptions.ts';
import {
  DEFAULT_NAMES,
  findDefaultComposeFile,
  listRedisComposeFiles,
} from '../../../input/compose/parser/findFiles.ts';
import { findDeployments } from '../../../load/findDeployments.ts';
import type { FoundDeployment } from '../../../load/foundDeployment.ts';
import { listFolder, pathKind, textOrEmpty } from '../../../util/parsing/readFiles.ts';
import type { Runbook } from '../parser/runbook.ts';

export interface DeploymentChoice {
  readonly path: string;
  readonly options: LoadOptions;
}

const LEVELS_MAX = 4;
/** Files that mark the top of a project. Other parent folders, such as a home folder, are not searched. */
const PROJECT_FILE =
  /^(?:\.git|readme(?:\.\w+)?|makefile|license.*|package\.json|go\.mod|pom\.xml|build\.gradle.*|pyproject\.toml|.*compose.*\.ya?ml)$/i;

const isProjectFolder = (folder: string): boolean =>
  listFolder(folder).some((name) => PROJECT_FILE.test(name));

const contains = (folder: string, path: string): boolean => `${path}${sep}`.startsWith(`${folder}${sep}`);

export const folderOf = (path: string): string => resolve(pathKind(path) === 'folder' ? path : dirname(path));

/** The folders above `folder`, up to the root of its repository. */
function parentsOf(folder: string): string[] {
  const parents: string[] = [];
  for (let each = folder; parents.length < LEVELS_MAX && pathKind(join(each, '.git')) === 'missing'; ) {
    each = join(each, '..');
    parents.push(each);
  }
  return parents;
}

/** Where the document first names a deployment's file or folder. Infinity if it does not. */
function firstMentionOf({ path, overrides }: FoundDeployment, text: string, top: string): number {
  const names = [path, ...overrides].flatMap((file) => {
    const folder = relative(top, folderOf(file)).replaceAll(sep, '/');
    if (!DEFAULT_NAMES.includes(basename(file)) && pathKind(file) === 'file') return [basename(file)];
    return folder === ''
      ? []
      : [`${basename(folder)}/${basename(file)}`, `cd ${folder}`, `/${basename(folder)}\n`];
  });
  return Math.min(...names.map((name) => text.indexOf(name)).filter((index) => index >= 0));
}

/** How many of the services and containers of a deployment the document names. */
function countNamesIn({ path }: FoundDeployment, words: ReadonlySet<string>): number {
  const names = textOrEmpty(path).matchAll(/^ {2}([\w.-]+):\s*$|container_name:\s*["']?([\w.-]+)/gm);
  return new Set(
    [...names].map(([, service, container]) => service ?? container).filter((name) => words.has(name!)),
  ).size;
}

/** Returns the files of the document's first command that combines the deployment's file with others by `-f`. */
function filesGivenWith(
  { path, overrides }: FoundDeployment,
  text: string,
  folders: readonly string[],
): string[] | undefined {
  const own = resolve(overrides.at(-1) ?? path);
  const lists = [...text.matchAll(/(?:\s+(?:-f|--file)\s+[\w./-]+\.ya?ml){2,}/g)].map(
    ([options]) => options.match(/\S+\.ya?ml/g)!,
  );
  return lists
    .flatMap((names) => [...folders, dirname(path)].map((folder) => names.map((name) => join(folder, name))))
    .find(
      (files) =>
        files.every((file) => pathKind(file) === 'file') && files.some((file) => resolve(file) === own),
    );
}

/** Picks the deployment that the document names. Null if nothing tells them apart. */
function choose(found: readonly FoundDeployment[], text: string, top: string): FoundDeployment | null {
  const words = new Set(text.match(/[\w.-]+/g));
  const [first, second] = found
    .map((each) => ({
      each,
      mention: Math.min(firstMentionOf(each, text, top), text.length),
      names: countNamesIn(each, words),
      isDefault: Number(
        each.overrides.length === 0 && resolve(each.path) === resolve(findDefaultComposeFile(top) ?? ''),
      ),
    }))
    .sort((a, b) => a.mention - b.mention || b.names - a.names || b.isDefault - a.isDefault);
  const isTied =
    second !== undefined &&
    second.mention === first!.mention &&
    second.names === first!.names &&
    first!.isDefault === 0;
  return isTied ? null : first!.each;
}

/**
 * Searches the document's folder and its subfolders, then the folders above it. If that settles nothing,
 * returns a folder for the loader, which reports what it finds there.
 */
export function findDeploymentFor({ file, text }: Runbook, options: LoadOptions): DeploymentChoice {
  const folder = dirname(file);
  const defaultFile = findDefaultComposeFile(folder);
  const isObvious =
    defaultFile !== undefined &&
    /sentinel/i.test(textOrEmpty(defaultFile)) &&
    !/compose.*\s(?:-f|--file)\b/.test(text);
  if (isObvious || options.hosts !== undefined) return { path: folder, options };
  for (const top of [folder, ...parentsOf(folder).filter(isProjectFolder)]) {
    const { deployments } = findDeployments(top);
    if (deployments.length > 0) {
      const chosen = choose(deployments, text, top);
      if (chosen === null) return { path: top, options };
      const [path = chosen.path, ...file] = filesGivenWith(chosen, text, [folder, top]) ?? [
        chosen.path,
        ...chosen.overrides,
      ];
      return { path, options: { ...options, file } };
    }
    if (listRedisComposeFiles(top).length > 0) return { path: top, options };
  }
  return { path: folder, options };
}

/** Returns the folder that holds both the document and the deployment, if it is a project; else the latter's. */
export function rootOf(document: string, deploymentPath: string): string {
  const [own, other] = [folderOf(deploymentPath), resolve(dirname(document))];
  const common = [own, ...parentsOf(own)].find((folder) => contains(folder, other));
  return common !== undefined && isProjectFolder(common) ? common : own;
}
