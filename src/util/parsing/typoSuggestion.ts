/** Suggests the closest valid word for a likely typo. */

import { editDistance } from '../text/editDistance.ts';

const MAX_WORD_LENGTH = 64;
const MIN_PREFIX_LENGTH = 4;

/** Returns the candidate closest to `word`. Null if none is close enough to be a likely typo. */
export function nearestWord(word: string, candidates: Iterable<string>): string | null {
  if (word.length > MAX_WORD_LENGTH) return null;
  const limit = Math.max(1, Math.floor(word.length / 3));
  let best: string | null = null;
  let bestDistance = limit + 1;
  for (const candidate of candidates) {
    if (Math.abs(candidate.length - word.length) >= bestDistance) continue;
    const distance = editDistance(word.toLowerCase(), candidate.toLowerCase());
    if (distance < bestDistance) {
      best = candidate;
      bestDistance = distance;
    }
  }
  return best;
}

/**
 * Returns the only candidate that starts with `word`, such as down-after-milliseconds for `down-after`. Null
 * otherwise.
 */
function uniqueCompletion(word: string, candidates: readonly string[]): string | null {
  const matches = word.length < MIN_PREFIX_LENGTH ? [] : candidates.filter((each) => each.startsWith(word));
  return matches.length === 1 ? matches[0]! : null;
}

export function intendedWord(word: string, candidates: readonly string[]): string | null {
  return nearestWord(word, candidates) ?? uniqueCompletion(word, candidates);
}

/**
 * Returns `did you mean x?`, or else lists the candidates if there are few, or else returns an empty string.
 * `listed` replaces a list that is already shown.
 */
export function typoSuggestion(word: string, candidates: readonly string[], listed?: string): string {
  const nearest = intendedWord(word, candidates);
  if (nearest !== null) return `did you mean ${nearest}?`;
  return candidates.length > 0 && candidates.length <= 12
    ? `use one of ${listed ?? candidates.join(', ')}`
    : '';
}
