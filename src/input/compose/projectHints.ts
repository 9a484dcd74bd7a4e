/**
 * Finds and reads hint files: the scripts, Makefiles, READMEs and CI files that show how a project is built
 * and started.
 */
import { dirname, join, resolve } from 'node:path';
import { listFolder, pathKind } from '../../util/parsing/readFiles.ts';

const HINT_FILE = /(?:\.sh|\.md|\.txt|\.bat|\.ps1|^makefile|^readme|^\.travis\.yml|^\.gitlab-ci\.yml)$/i;
const DEPTH_MAX = 3;
const FILES_MAX = 60;

export function findHintFiles(folder: string, depth = 0): readonly string[] {
  const isSearched = (name: string) =>
    (!name.startsWith('.') || HINT_FILE.test(name)) && name !== 'node_modules';
  const names = listFolder(folder).filter(isSearched);
  const paths = names.map((name) => join(folder, name));
  const files = paths.filter((path, index) => HINT_FILE.test(names[index]!) && pathKind(path) === 'file');
  const folders = depth === DEPTH_MAX ? [] : paths.filter((path) => pathKind(path) === 'folder');
  return [...files, ...folders.flatMap((path) => findHintFiles(path, depth + 1))].slice(0, FILES_MAX);
}

/** The ancestor folders up to the repository root. Empty if no root is found within `DEPTH_MAX` levels. */
function ancestorFolders(folder: string): readonly string[] {
  const ancestors: string[] = [];
  for (let at = resolve(folder); ancestors.length <= DEPTH_MAX; at = dirname(at)) {
    if (pathKind(join(at, '.git')) !== 'missing') return ancestors;
    ancestors.push(dirname(at));
  }
  return [];
}

/**
 * The hint files that may show how the project in `folder` is started: in that folder, one level below it, or
 * in its ancestors.
 */
export function findStartupHintFiles(folder: string): readonly string[] {
  const inAncestors = ancestorFolders(folder).flatMap((each) => findHintFiles(each, DEPTH_MAX));
  return [...findHintFiles(folder, DEPTH_MAX - 1), ...inAncestors];
}

export type ScriptVariables = ReadonlyMap<string, string>;

/**
 * Extracts variable assignments from a Makefile (`NAME := value`), script (`NAME=value`) or CI file (`NAME:
 * value`). The first assignment wins.
 */
export function parseScriptVariables(text: string): ScriptVariables {
  const assignments = text.matchAll(
    /^[ \t-]*(?:export[ \t]+)?(\w+)[ \t]*(?:[:?]?=|:)[ \t]*["']?([\w./:@-]+)["']?[ \t]*$/gm,
  );
  return new Map([...assignments].reverse().map(([, name, value]) => [name!, value!]));
}

/** Substitutes `$(NAME)`, `${NAME}` and `$NAME`, leaving unknown variables unchanged. */
export function substituteScriptVariables(text: string, values: ScriptVariables): string {
  return text.replace(/\$(?:\((\w+)\)|\{(\w+)\}|(\w+))/g, (whole, ...names: (string | undefined)[]) => {
    return values.get(names.slice(0, 3).find((name) => name !== undefined)!) ?? whole;
  });
}
