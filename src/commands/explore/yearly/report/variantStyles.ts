/**
 * Chart styles of variants: `good` for the recommended one, `bad` for the main rejected alternative, `name`
 * for all others.
 */
import type { Answer, VariantAnswer } from '../../shared/studyResult.ts';

export type VariantStyle = 'good' | 'bad' | 'name';

export const STYLE_COLOURS: Readonly<Record<VariantStyle, string>> = {
  good: 'var(--good)',
  bad: 'var(--bad)',
  name: 'var(--ink)',
};

export interface VariantStyles {
  of(variant: VariantAnswer): VariantStyle;
  /** The variants with the highlighted ones first, so that their labels are placed first. */
  readonly byRank: readonly VariantAnswer[];
}

/**
 * The main rejected alternative: the current configuration if it is not the recommended one, otherwise the
 * variant with the least downtime and loss that misses a requirement.
 */
function rejectedOf({ variants, recommended }: Answer): VariantAnswer | undefined {
  if (recommended === null) return undefined;
  const current = variants.find(({ isCurrent, isRecommended }) => isCurrent && !isRecommended);
  if (current !== undefined) return current;
  const failing = variants.filter(({ requirements }) =>
    requirements.some(({ verdict }) => verdict === 'missed'),
  );
  return failing.sort((a, b) => a.price.value - b.price.value)[0];
}

export function variantStylesOf(answer: Answer): VariantStyles {
  const rejected = rejectedOf(answer);
  const of = (variant: VariantAnswer): VariantStyle =>
    variant.isRecommended ? 'good' : variant === rejected ? 'bad' : 'name';
  const ranks: readonly VariantStyle[] = ['good', 'bad', 'name'];
  const byRank = [...answer.variants].sort((a, b) => ranks.indexOf(of(a)) - ranks.indexOf(of(b)));
  return { of, byRank };
}
