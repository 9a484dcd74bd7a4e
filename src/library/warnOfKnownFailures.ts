import type { KnownFailure } from '../domain/verdict/verdict.ts';
import { warnOnce } from '../util/parsing/options.ts';

/** A green test has no place for WARN, so the library says it in a process warning. */
export function warnOfKnownFailures(failures: readonly KnownFailure[]): void {
  const texts = failures.map(({ text, allow }) => `${text} (To accept this, allow ${allow}.)`);
  if (texts.length > 0) warnOnce(`WARN: a passing test does not cover everything. ${texts.join(' ')}`);
}
