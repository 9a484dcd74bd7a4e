/** Who stands out in the pictures of a study: the variant to take, and the one that would be taken without it. */
import type { Answer, VariantAnswer } from '../../../analysis/study/answer.ts';

export type Look = 'good' | 'bad' | 'name';

export const COLOURS: Readonly<Record<Look, string>> = {
  good: 'var(--good)',
  bad: 'var(--bad)',
  name: 'var(--ink)',
};

export interface Looks {
  of(variant: VariantAnswer): Look;
  /** Those that stand out first, so that their names find room. */
  readonly byRank: readonly VariantAnswer[];
}

/** What one has now, or else the cheapest that misses a requirement. */
function rejectedOf({ variants, recommended }: Answer): VariantAnswer | undefined {
  if (recommended === null) return undefined;
  const current = variants.find(({ isCurrent, isRecommended }) => isCurrent && !isRecommended);
  if (current !== undefined) return current;
  const missing = variants.filter(({ requirements }) =>
    requirements.some(({ verdict }) => verdict === 'missed'),
  );
  return missing.sort((a, b) => a.price.value - b.price.value)[0];
}

export function looksOf(answer: Answer): Looks {
  const rejected = rejectedOf(answer);
  const of = (variant: VariantAnswer): Look =>
    variant.isRecommended ? 'good' : variant === rejected ? 'bad' : 'name';
  const ranks: readonly Look[] = ['good', 'bad', 'name'];
  const byRank = [...answer.variants].sort((a, b) => ranks.indexOf(of(a)) - ranks.indexOf(of(b)));
  return { of, byRank };
}
