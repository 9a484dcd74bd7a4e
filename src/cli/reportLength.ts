/** Works out how long a report may be, after the warnings on stderr have taken their share of the screen. */
import { PAGE_WIDTH } from '../util/text/wrap.ts';
import { SCREEN_LINES } from './screen.ts';

/** The share of the warnings, including the line that counts the omitted ones. */
export const MAX_WARNING_LINES = 5;

/** The screen lines that these texts take. The terminal wraps a line that is wider than the page. */
export function screenLinesOf(texts: readonly string[]): number {
  return texts
    .flatMap((text) => text.split('\n'))
    .reduce((sum, line) => sum + Math.max(1, Math.ceil(line.length / PAGE_WIDTH)), 0);
}

/** The lines left for the report. There is no limit with `--verbose`. */
export function linesLeftAfter(warnings: readonly string[], isVerbose = false): number {
  return isVerbose ? Number.POSITIVE_INFINITY : SCREEN_LINES - screenLinesOf(warnings);
}
