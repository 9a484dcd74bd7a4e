/** Finds the file that mentions Sentinel where no cluster could be simulated, and adds the way out to a refusal. */

import { dirname, join, relative } from 'node:path';
import { type Diagnostic, InputError, type Position, positionAt } from '../../util/parsing/diagnostic.ts';
import {
  addError,
  addNote,
  hasErrors,
  type Problems,
  UNSUPPORTED_RULE,
} from '../../util/parsing/problems.ts';
import { pathKind, readText } from '../../util/parsing/readFiles.ts';
import { COPY_HINT, hasWayOut } from '../waysOut.ts';
import { listRepository } from './repositoryFiles.ts';

const FILES_MAX = 5000;
const FILE_BYTES_MAX = 256 * 1024;
const GENERATED = /\.(?:log|lock|sum|map|svg|min\.js)$|-lock\.\w+$/i;
const SENTINEL = /sentinel(?!sim)/i;
export const DOCUMENT = /\.(?:md|rst|adoc|txt|html)$/i;
export const INSTALLS_SENTINEL =
  /(?:redis|valkey)[-:]+sentinel|--sentinel\b|sentinel\.conf|sentinel monitor/i;

export interface TextFile {
  readonly file: string;
  readonly text: string;
}

function textFileAt(file: string): TextFile[] {
  const opened = GENERATED.test(file) ? null : readText(file, FILE_BYTES_MAX);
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
  const best = code.find(({ text }) => INSTALLS_SENTINEL.test(text)) ?? code[0] ?? mentions[0];
  return best && positionAt(best.file, best.text, Math.max(0, best.text.search(SENTINEL)));
}

/** It asks for the folder of a deployment, which is misleading if this is that folder. */
const findsNothing = ({ code, rule }: Diagnostic): boolean => code === 'no-server' && rule === undefined;
const isLimit = (problem: Diagnostic): boolean =>
  problem.severity === 'error' && (problem.rule === UNSUPPORTED_RULE || findsNothing(problem));

/** `error` is why the target was refused. It stays as it is unless that is our limit, and a file mentions Sentinel. */
export function withWayOut(error: InputError, target: string): InputError {
  const { diagnostics } = error;
  if (!diagnostics.some(isLimit) || diagnostics.some(hasWayOut)) return error;
  const isFolder = pathKind(target) === 'folder';
  const root = isFolder ? target : dirname(target);
  const refused = diagnostics.filter(isLimit).flatMap(({ at }) => textFileAt(at.file));
  const at =
    sentinelMentionIn(refused, root) ??
    sentinelMentionIn(isFolder ? textFilesIn(target) : textFileAt(target), root);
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
