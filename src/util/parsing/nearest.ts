/** The nearest valid word for a likely typo. */

/** Edits between two words: insertions, deletions, substitutions and swaps of neighbours (optimal string alignment). */
function editDistance(a: string, b: string): number {
  let beforePrevious: number[] = [];
  let previous = Array.from({ length: b.length + 1 }, (_, j) => j);
  for (let i = 1; i <= a.length; i++) {
    const row = [i];
    for (let j = 1; j <= b.length; j++) {
      const cost = a[i - 1] === b[j - 1] ? 0 : 1;
      let best = Math.min(previous[j]! + 1, row[j - 1]! + 1, previous[j - 1]! + cost);
      if (i > 1 && j > 1 && a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1]) {
        best = Math.min(best, beforePrevious[j - 2]! + 1);
      }
      row.push(best);
    }
    beforePrevious = previous;
    previous = row;
  }
  return previous[b.length]!;
}

const WORD_MAX = 64;
const BEGINNING_MIN = 4;

/** The candidate nearest to `word`, or null when none is near enough to be meant. */
function nearestWord(word: string, candidates: Iterable<string>): string | null {
  if (word.length > WORD_MAX) return null;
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

/** `down-after` for down-after-milliseconds. */
function begunWord(word: string, candidates: readonly string[]): string | null {
  const begun = word.length < BEGINNING_MIN ? [] : candidates.filter((each) => each.startsWith(word));
  return begun.length === 1 ? begun[0]! : null;
}

/** `did you mean x?`, or the candidates themselves when they are few, or nothing. */
export function suggestion(word: string, candidates: readonly string[]): string {
  const nearest = nearestWord(word, candidates) ?? begunWord(word, candidates);
  if (nearest !== null) return `did you mean ${nearest}?`;
  return candidates.length > 0 && candidates.length <= 12 ? `one of ${candidates.join(', ')}` : '';
}
