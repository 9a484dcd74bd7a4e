/** A table of interim study results, redrawn above the progress bar. Shown only on a terminal. */
import { type Output, type Progress, printToStderr } from './printing.ts';

export interface TableProgress {
  /** Replaces the previously shown lines. */
  show(lines: readonly string[]): void;
  clear(): void;
}

export function startProgressTable(output: Output, progress: Progress): TableProgress {
  const { err } = output;
  let shownLines = 0;
  const clear = () => {
    progress.clear();
    if (shownLines > 0) err.write(`\x1b[${shownLines}A\x1b[J`);
    shownLines = 0;
  };
  return {
    show(lines) {
      if (err.isTTY !== true) return;
      clear();
      printToStderr(output, lines.join('\n'));
      shownLines = lines.length;
    },
    clear,
  };
}
