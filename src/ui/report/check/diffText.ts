/** The changes that `check --fix` offers. */

import { structuredPatch } from 'diff';
import type { Paint } from '../../../util/text/terminalColours.ts';
import { fileText } from './findingText.ts';

export interface ChangedFile {
  readonly file: string;
  readonly before: string;
  readonly after: string;
}

export function diffText(files: readonly ChangedFile[], paint: Paint): string {
  const painted = (line: string) => {
    const text = `${line[0]} ${line.slice(1)}`.trimEnd();
    return line.startsWith('+') ? paint.green(text) : line.startsWith('-') ? paint.red(text) : text;
  };
  // Unchanged lines may hold the secrets of other services, so none is shown.
  return files
    .flatMap(({ file, before, after }) => [
      paint.bold(fileText(file)),
      ...structuredPatch('', '', `${before.trimEnd()}\n`, `${after.trimEnd()}\n`, '', '', {
        context: 0,
      }).hunks.flatMap(({ oldStart, lines }) => [paint.dim(`  line ${oldStart}`), ...lines.map(painted)]),
    ])
    .join('\n');
}
