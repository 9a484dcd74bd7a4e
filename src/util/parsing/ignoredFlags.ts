/** Reports the flags that have no effect, for every command and for the library. */
import { recorded } from '../recordedReads.ts';
import { formatList } from '../text/format.ts';
import { addWarning, fileStart, type Problems } from './problems.ts';

let listener: ((warning: string) => void) | null = null;

/** The command line prints each warning at once, so that it precedes the report and no flag hides it. */
export function onIgnoredFlags(print: typeof listener): void {
  listener = print;
}

/** For the warnings that a worker thread has collected. */
export function passOnIgnoredFlags(warnings: readonly string[]): void {
  for (const warning of warnings) listener?.(warning);
}

/** False if nobody listens. Recorded, so that a load from the cache warns too. */
const printWarning = recorded('ignored-flags', (warning: string): boolean => {
  listener?.(warning);
  return listener !== null;
});

/**
 * `reason` continues "has no effect", as in `with --json`. Returns the warning if nobody listens, for the notes of the
 * deployment at `path`.
 */
export function reportIgnoredFlags(flags: readonly string[], reason: string, hint = '', path = ''): Problems {
  const warnings: Problems = [];
  if (flags.length === 0) return warnings;
  const message = `${formatList([...flags])} ${flags.length === 1 ? 'has' : 'have'} no effect ${reason}`;
  if (!printWarning(`warning: ${message}${hint === '' ? '' : `; ${hint}`}`))
    addWarning(warnings, fileStart(path), message, { hint, code: 'ignored-option' });
  return warnings;
}
