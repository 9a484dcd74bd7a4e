/** A table that fills in above the bar while a study is played: on a terminal alone. */
import type { Output, Progress } from './printing.ts';

export interface TableProgress {
  /** In place of the lines before. */
  show(lines: readonly string[]): void;
  clear(): void;
}

export function startTable({ err }: Output, progress: Progress): TableProgress {
  let shown = 0;
  const clear = () => {
    progress.clear();
    if (shown > 0) err.write(`\x1b[${shown}A\x1b[J`);
    shown = 0;
  };
  return {
    show(lines) {
      if (err.isTTY !== true) return;
      clear();
      err.write(`${lines.join('\n')}\n`);
      shown = lines.length;
    },
    clear,
  };
}
