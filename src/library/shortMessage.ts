/** Keeps the error of a failed test short enough for a CI log. */

import { sumBy } from 'es-toolkit';
import { pluralize } from '../util/text/format.ts';

export const MAX_ERROR_LINES = 60;

function withoutMiddle(lines: readonly string[], maxLines: number): readonly string[] {
  if (lines.length <= maxLines) return lines;
  const head = Math.floor(maxLines / 2);
  const left = lines.length - maxLines + 1;
  return [...lines.slice(0, head), `… ${pluralize(left, 'line')} left out …`, ...lines.slice(head + left)];
}

/** Joins a few parts, and leaves out the middle of the longest. */
export function shortMessage(parts: readonly string[], maxLines = MAX_ERROR_LINES): string {
  const lines = parts.filter((part) => part !== '').map((part) => part.split('\n'));
  let maxPartLines = Math.min(
    maxLines,
    sumBy(lines, ({ length }) => length),
  );
  while (sumBy(lines, ({ length }) => Math.min(length, maxPartLines)) > maxLines) maxPartLines--;
  return lines.flatMap((each) => withoutMiddle(each, maxPartLines)).join('\n');
}
