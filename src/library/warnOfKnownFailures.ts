import { isOpenGuess } from '../domain/verdict/notChecked.ts';
import type { KnownFailure } from '../domain/verdict/verdict.ts';
import { warnOnce } from '../util/parsing/options.ts';

/** Neither a red nor a green test would be true of the user's cluster. */
export function rejectOpenGuess(failures: readonly KnownFailure[]): void {
  const guess = failures.find(isOpenGuess);
  if (guess !== undefined) throw new Error(`INCONCLUSIVE: ${guess.text}`);
}

/** A green test has no place for WARN, so the library says it in a process warning. */
export function warnOfKnownFailures(failures: readonly KnownFailure[]): void {
  rejectOpenGuess(failures);
  const texts = failures.map(({ text, allow }) => `${text} (To accept this, allow ${allow}.)`);
  if (texts.length > 0) warnOnce(`WARN: a passing test does not cover everything. ${texts.join(' ')}`);
}
