/**
 * Reads rejected config lines as their author meant them, so that one such line does not hide what else is
 * wrong with a deployment.
 */
import { canonicalDirective } from '../../../models/redis/config/directives.ts';
import type { ConfLine, ConfWord } from '../../domain/deployment/config/confFile.ts';
import type { Problems } from '../../util/parsing/problems.ts';

function startsDirective({ text }: ConfWord, before: readonly ConfWord[]): boolean {
  const name = text.toLowerCase();
  const shortest = before[0]!.text.toLowerCase() === 'sentinel' ? 3 : 2;
  return before.length >= shortest && (name === 'sentinel' || canonicalDirective(name) !== null);
}

/** Whether a line looks like several directives that have lost their line breaks. */
export function hasJoinedDirectives(line: string): boolean {
  const words = line.split(/\s+/).map((text) => ({ text, column: 1 }));
  return words.some((word, index) => index > 0 && startsDirective(word, words.slice(0, index)));
}

/** Drops a trailing comment, and splits directives that were joined into one line. */
function intendedLinesOf(line: ConfLine): readonly ConfLine[] {
  const parts: ConfWord[][] = [];
  for (const word of line.words) {
    const part = parts.at(-1);
    if (word.text.startsWith('#')) break;
    if (part === undefined || startsDirective(word, part)) parts.push([word]);
    else part.push(word);
  }
  if (parts.length === 1) return [{ ...line, words: parts[0]! }];
  return parts.map((words) => ({ ...line, words, text: words.map(({ text }) => text).join(' ') }));
}

/** Returns what `read` makes of the intended lines, and reports the problems of the written ones. */
export function readAsIntended<Config>(
  lines: readonly ConfLine[],
  problems: Problems,
  read: (lines: readonly ConfLine[], problems: Problems) => Config,
): Config {
  const known = problems.length;
  const written = read(lines, problems);
  const rejected = problems
    .slice(known)
    .filter(({ severity, rule }) => severity === 'error' && rule === 'bad-directive');
  if (rejected.length === 0) return written;
  const isRejected = ({ at }: ConfLine) =>
    rejected.some((each) => each.at.file === at.file && each.at.line === at.line);
  return read(
    lines.flatMap((line) => (isRejected(line) ? intendedLinesOf(line) : line)),
    [],
  );
}
