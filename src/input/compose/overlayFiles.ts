/** Decides which Compose files go on top of which. */
import { basename, dirname, join, resolve } from 'node:path';
import { listFolder, pathKind, readText } from '../../util/parsing/readFiles.ts';
import { DEFAULT_NAMES, findDefaultComposeFile, OVERRIDE_NAMES } from './parser/findFiles.ts';

const INSTRUCTIONS = /^(?:readme.*|makefile|justfile|taskfile.*|package\.json|.*\.sh)$/i;

/** The files before and after `file` in the commands in its comments and in instructions near it. */
function* documentedUsesOf(file: string): Generator<{ before: string[]; after: string[] }> {
  const own = dirname(file);
  const folders = pathKind(join(own, '.git')) === 'missing' ? [own, join(own, '..')] : [own];
  const instructions = folders.flatMap((folder) =>
    listFolder(folder)
      .filter((name) => INSTRUCTIONS.test(name))
      .map((name) => join(folder, name)),
  );
  for (const opened of [file, ...instructions].map((each) => readText(each))) {
    const text = 'text' in opened ? opened.text.replace(/\\\n[ \t#]*/g, ' ').replace(/[ \t]+/g, ' ') : '';
    for (const options of text.match(/(?: (?:-f|--file)[ =][\w./-]+\.ya?ml)+/g) ?? [])
      for (const folder of [...folders, join(own, '../..')]) {
        const files = options.match(/[\w./-]+\.ya?ml/g)!.map((name) => join(folder, name));
        const index = files.findIndex((each) => resolve(each) === resolve(file));
        if (index >= 0 && files.every((each) => pathKind(each) === 'file'))
          yield { before: files.slice(0, index), after: files.slice(index + 1) };
      }
  }
}

/** The files that every documented command puts on top of `file`. */
export function usualOverlaysOf(file: string): readonly string[] {
  const [first, ...others] = documentedUsesOf(file);
  return first?.after.filter((each) => others.every(({ after }) => after.includes(each))) ?? [];
}

/** The files that come before `file` in the first documented command, or else by default. */
export function usualBasesOf(file: string): readonly string[] {
  const [first] = documentedUsesOf(file);
  if (first !== undefined) return first.before;
  const base = OVERRIDE_NAMES.includes(basename(file)) ? findDefaultComposeFile(dirname(file)) : undefined;
  return base === undefined ? [] : [base];
}

export function isOverlayOf(file: string, base: string): boolean {
  if (usualBasesOf(file).some((each) => resolve(each) === resolve(base))) return true;
  const [name, baseName] = [basename(file), basename(base)];
  if (resolve(dirname(file)) !== resolve(dirname(base)) || DEFAULT_NAMES.includes(name)) return false;
  return (
    DEFAULT_NAMES.includes(baseName) ||
    /\b(?:base|common)\b/.test(baseName) ||
    name.startsWith(baseName.replace(/\.ya?ml$/, ''))
  );
}
