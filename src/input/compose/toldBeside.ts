/** What the owner of a project writes down beside its files: how it is built and started. */
import { dirname, join, resolve } from 'node:path';
import { listFolder, pathKind } from '../../util/parsing/source.ts';

const TOLD_IN = /(?:\.sh|\.md|\.txt|\.bat|\.ps1|^makefile|^readme|^\.travis\.yml|^\.gitlab-ci\.yml)$/i;
const DEPTH_MAX = 3;
const FILES_MAX = 60;

export function filesThatTell(folder: string, depth = 0): readonly string[] {
  const isOurs = (name: string) => (!name.startsWith('.') || TOLD_IN.test(name)) && name !== 'node_modules';
  const names = listFolder(folder).filter(isOurs);
  const paths = names.map((name) => join(folder, name));
  const own = paths.filter((path, place) => TOLD_IN.test(names[place]!) && pathKind(path) === 'file');
  const folders = depth === DEPTH_MAX ? [] : paths.filter((path) => pathKind(path) === 'folder');
  return [...own, ...folders.flatMap((path) => filesThatTell(path, depth + 1))].slice(0, FILES_MAX);
}

/** The folders above, up to the one that is the repository; none: there is no repository so near. */
function foldersAbove(folder: string): readonly string[] {
  const above: string[] = [];
  for (let at = resolve(folder); above.length <= DEPTH_MAX; at = dirname(at)) {
    if (pathKind(join(at, '.git')) !== 'missing') return above;
    above.push(dirname(at));
  }
  return [];
}

/** Where it stands how the project in a folder is started: beside it, one folder below, or above. */
export function startingFiles(folder: string): readonly string[] {
  const above = foldersAbove(folder).flatMap((each) => filesThatTell(each, DEPTH_MAX));
  return [...filesThatTell(folder, DEPTH_MAX - 1), ...above];
}

export type Values = ReadonlyMap<string, string>;

/** What a Makefile (`NAME := value`), a script (`NAME=value`) or the jobs of a service (`NAME: value`) set; the first one counts. */
export function valuesIn(text: string): Values {
  const set = text.matchAll(
    /^[ \t-]*(?:export[ \t]+)?(\w+)[ \t]*(?:[:?]?=|:)[ \t]*["']?([\w./:@-]+)["']?[ \t]*$/gm,
  );
  return new Map([...set].reverse().map(([, name, value]) => [name!, value!]));
}

/** With the values in place of `$(NAME)`, `${NAME}` and `$NAME`, as far as they are known. */
export function filledIn(text: string, values: Values): string {
  return text.replace(/\$(?:\((\w+)\)|\{(\w+)\}|(\w+))/g, (whole, ...names: (string | undefined)[]) => {
    return values.get(names.slice(0, 3).find((name) => name !== undefined)!) ?? whole;
  });
}
