/** The changes that `check --fix` offers. */

import { structuredPatch } from 'diff';
import { fileText } from '../../../cli/positionText.ts';
import { maskKnownPasswords } from '../../../util/text/knownPasswords.ts';
import type { Paint } from '../../../util/text/terminalColours.ts';

export interface ChangedFile {
  readonly file: string;
  readonly before: string;
  readonly after: string;
}

const linesOf = (text: string): string[] => text.trimEnd().split('\n');

/** A file is masked whole, because only the line before may tell that a word is a password. */
function sideOf(text: string): { compared: string; shown: string[] } {
  const [lines, shown] = [linesOf(text), linesOf(maskKnownPasswords(text))];
  // The mask of a password with line breaks moves the later lines.
  return { compared: `${(lines.length === shown.length ? lines : shown).join('\n')}\n`, shown };
}

function fileDiffLines({ file, before, after }: ChangedFile, paint: Paint): string[] {
  const [old, now] = [sideOf(before), sideOf(after)];
  const marked = (sign: string, lines: readonly string[], first: number, count: number) =>
    lines.slice(first - 1, first - 1 + count).map((line) => `${sign} ${line}`.trimEnd());
  // Unchanged lines may hold the secrets of other services, so none is shown.
  const { hunks } = structuredPatch('', '', old.compared, now.compared, '', '', { context: 0 });
  return [
    paint.bold(fileText(file)),
    ...hunks.flatMap(({ oldStart, oldLines, newStart, newLines }) => [
      paint.dim(`  line ${oldStart}`),
      ...marked('-', old.shown, oldStart, oldLines).map((line) => paint.red(line)),
      ...marked('+', now.shown, newStart, newLines).map((line) => paint.green(line)),
    ]),
  ];
}

export function diffText(files: readonly ChangedFile[], paint: Paint): string {
  return files.flatMap((file) => fileDiffLines(file, paint)).join('\n');
}
