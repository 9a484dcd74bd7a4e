/** Finds the file that mentions Sentinel where no cluster could be simulated, and adds the way out to a refusal. */

import { join, relative } from 'node:path';
import { COPY_HINT, hasWayOut } from '../input/waysOut.ts';
import { type Diagnostic, InputError, type Position, positionAt } from '../util/parsing/diagnostic.ts';
import { addError, addNote, hasErrors, type Problems, UNSUPPORTED_RULE } from '../util/parsing/problems.ts';
import { folderOf, pathKind, readText } from '../util/parsing/readFiles.ts';
import { isWithin } from '../util/paths.ts';
import { listRepository } from './repositoryFiles.ts';

const FILES_MAX = 5000;
const FILE_BYTES_MAX = 256 * 1024;
const IRRELEVANT = /\.(?:log|lock|sum|map|svg|min\.js)$|-lock\.\w+$|\.\w+ignore$/i;
const SENTINEL = /sentinel(?!sim)/i;
export const DOCUMENT = /\.(?:md|rst|adoc|txt|html)$/i;
export const INSTALLS_SENTINEL =
  /(?:redis|valkey)[-:]+sentinel|--sentinel\b|sentinel\.conf|sentinel monitor/i;

export interface TextFile {
  readonly file: string;
  readonly text: string;
}

function textFileAt(file: string): TextFile[] {
  const opened = IRRELEVANT.test(file) || pathKind(file) !== 'file' ? null : readText(file, FILE_BYTES_MAX);
  return opened !== null && 'text' in opened ? [opened] : [];
}

export function textFilesIn(folder: string): TextFile[] {
  return listRepository(folder)
    .flatMap(({ path, names }) => names.map((name) => join(path, name)))
    .slice(0, FILES_MAX)
    .flatMap(textFileAt);
}

/** The most telling mention: a set-up comes before other code, and that before a document. */
export function sentinelMentionIn(files: readonly TextFile[], root: string): Position | undefined {
  // Programs of all kinds have sentinel values.
  const mentions = files.filter(({ file, text }) =>
    [SENTINEL, /redis|valkey|6379/i].every((word) => word.test(relative(root, file)) || word.test(text)),
  );
  const code = mentions.filter(({ file }) => !DOCUMENT.test(file));
  for (const pattern of [/^[^#\n]*?sentinel monitor/im, INSTALLS_SENTINEL]) {
    const found = code.find(({ text }) => pattern.test(text));
    if (found !== undefined) return positionAt(found.file, found.text, found.text.search(pattern));
  }
  const best = code[0] ?? mentions[0];
  return best && positionAt(best.file, best.text, Math.max(0, best.text.search(SENTINEL)));
}

/** It asks for the folder of a deployment, which is misleading if this is that folder. */
const findsNothing = ({ code, rule }: Diagnostic): boolean => code === 'no-server' && rule === undefined;
const isLimit = (problem: Diagnostic): boolean =>
  problem.severity === 'error' && (problem.rule === UNSUPPORTED_RULE || findsNothing(problem));

/** A refusal stays as it is unless it is our limit, and a file of the refused input mentions Sentinel. */
export function withWayOut(error: InputError, targets: readonly string[]): InputError {
  const { diagnostics } = error;
  const refused = diagnostics
    .filter(isLimit)
    .map(({ at }) => at.file)
    .filter((path) => pathKind(path) !== 'missing');
  if (refused.length === 0 || diagnostics.some(hasWayOut)) return error;
  const path = refused[0]!;
  // A limit may also be in another input, such as the second one of `compare`.
  const isInTarget = (target: string): boolean =>
    pathKind(path) === 'file' && isWithin(path, folderOf(target));
  const scope = targets.find(isInTarget) ?? path;
  const root = folderOf(scope);
  const at =
    sentinelMentionIn(refused.flatMap(textFileAt), root) ??
    sentinelMentionIn(scope === root ? textFilesIn(root) : textFileAt(scope), root);
  if (at === undefined) return error;
  const problems: Problems = diagnostics.filter((each) => !findsNothing(each));
  const add = hasErrors(problems) ? addNote : addError;
  add(
    problems,
    at,
    'this file mentions Sentinel, but sentinelsim cannot simulate that cluster from these files',
    {
      hint: COPY_HINT,
    },
  );
  return new InputError(problems);
}
