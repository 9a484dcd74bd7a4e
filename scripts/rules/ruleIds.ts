/** Finds rule ids in text: `S-VOTE-3`, `S-CMD-PING`, and ranges such as `S-SCRIPT-3..6`. */

const ID = /\b(S-CMD-[A-Z]+(?:-\d+)?|[SR]-[A-Z]+-\d+[a-z]?)(?:\.\.(\d+))?/g;
const NUMBERED = /^(.*-)(\d+)$/;

/**
 * Expands a range, such as `S-SCRIPT-3` to number 6, into single ids. An id without a trailing number is
 * returned unchanged.
 */
function expandRange(first: string, last: string | undefined): string[] {
  const match = NUMBERED.exec(first);
  if (last === undefined || match === null) return [first];
  const from = Number(match[2]);
  const count = Math.max(1, Number(last) - from + 1);
  return Array.from({ length: count }, (_, index) => `${match[1]}${from + index}`);
}

/** The distinct rule ids in a text, with ranges expanded, in order of first appearance. */
export function findRuleIds(text: string): string[] {
  return [...new Set([...text.matchAll(ID)].flatMap(([, first, last]) => expandRange(first!, last)))];
}
