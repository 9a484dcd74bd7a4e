/** What identifies a variant in the tables of a study, and which variants matter most. */

import type { Answer, ComparedFigure, VariantAnswer } from '../../shared/studyResult.ts';
import { changesText, lossesOf } from '../changeTexts.ts';
import { NEGLIGIBLE_FRACTION } from '../compareWithCurrent.ts';

export interface IdentityColumn {
  readonly head: string;
  cell(variant: VariantAnswer): string;
}

/** The name of the deployment or named variant, if there is one, and one column per varied setting. */
export function identityColumns({ variants, varied }: Answer): IdentityColumn[] {
  const hasLabels = varied.length === 0 ? variants.length > 1 : variants.some(({ label }) => label !== null);
  const labelOf = ({ label, name }: VariantAnswer) => label ?? (varied.length === 0 ? name : '');
  return [
    ...(hasLabels ? [{ head: 'Variant', cell: labelOf }] : []),
    ...varied.map((head, index) => ({ head, cell: ({ values }: VariantAnswer) => values[index]! })),
  ];
}

/** The variant whose details are shown: the recommended one or, if there is none, the reference. */
export function featuredVariantOf({ variants, reference }: Answer): VariantAnswer {
  return (
    variants.find(({ isRecommended }) => isRecommended) ?? variants.find(({ name }) => name === reference)!
  );
}

const EXTREMES = [
  ['withoutWrites', 'least downtime'],
  ['lost', 'fewest lost writes'],
  ['needless', 'fewest failovers'],
] as const satisfies readonly (readonly [ComparedFigure, string])[];

/** For each figure, the trade-off that has the lowest value of all variants. Requirements replace these. */
export function bestTradeOffs(answer: Answer): Map<VariantAnswer, string> {
  const { variants, requirements } = answer;
  const titles = new Map<VariantAnswer, string>();
  if (requirements.length > 0) return titles;
  for (const [figure, title] of EXTREMES) {
    const lowest = variants.reduce((a, b) =>
      (b.year[figure].value - a.year[figure].value || b.price.value - a.price.value) < 0 ? b : a,
    );
    const { standing, changes = [] } = lowest.versusCurrent ?? {};
    const isGain = changes.some((change) => change.figure === figure && change.verdict === 'better');
    // A trade-off is of no interest if the recommended variant is as good in this figure.
    const isAhead =
      lowest.year[figure].value < (1 - NEGLIGIBLE_FRACTION) * featuredVariantOf(answer).year[figure].value;
    if (standing === 'trade-off' && isGain && isAhead && !titles.has(lowest)) titles.set(lowest, title);
  }
  return titles;
}

/** The role of a variant, or else how it compares with the current configuration. */
export function statusOf(answer: Answer, variant: VariantAnswer): string {
  if (variant.isCurrent) return 'current';
  if (variant.testFailure !== undefined && !variant.sharesTestFailure) return 'fails test';
  if (variant.isRecommended && answer.dependsOnRates) return 'best at these rates';
  if (variant.isRecommended) return answer.end === 'firm' ? 'recommended' : 'best so far';
  if (answer.requirements.length > 0) return '';
  const standing = variant.versusCurrent?.standing ?? '';
  // The standing compares yearly figures. In a single fault the variant may well do better.
  return bestTradeOffs(answer).get(variant) ?? (standing === 'worse' ? 'worse per year' : standing);
}

/** Says in what each variant is worse, if its status calls it so and the summary does not. */
export function worseVariantTexts(answer: Answer, shown = answer.variants): string[] {
  return shown.flatMap(({ title, versusCurrent, isComparedTarget }) => {
    if (versusCurrent?.standing !== 'worse' || answer.requirements.length > 0 || isComparedTarget) return [];
    return `“${title}” is worse: ${changesText(lossesOf(versusCurrent.changes))}.`;
  });
}

const STANDINGS = ['better', 'trade-off', 'similar', 'worse'];

/** The number of variants at the start of {@link byImportance} that a report must show. */
export const essentialCount = (answer: Answer) =>
  new Set([...leadingVariants(answer), ...bestTradeOffs(answer).keys()]).size;

function leadingVariants({ variants }: Answer): VariantAnswer[] {
  const leading = [
    variants.find(({ isCurrent }) => isCurrent),
    variants.find(({ isRecommended }) => isRecommended),
  ];
  return leading.filter((variant) => variant !== undefined);
}

/** The current and the recommended variant, the best trade-offs, and then the others from best to worst. */
export function byImportance(answer: Answer): VariantAnswer[] {
  const rank = ({ requirements, versusCurrent }: VariantAnswer) =>
    requirements.length > 0
      ? requirements.filter(({ verdict }) => verdict === 'missed').length
      : STANDINGS.indexOf(versusCurrent?.standing ?? 'similar');
  const ranked = answer.variants.toSorted((a, b) => rank(a) - rank(b) || a.price.value - b.price.value);
  return [...new Set([...leadingVariants(answer), ...bestTradeOffs(answer).keys(), ...ranked])];
}

/** The current configuration first, and the others in the order in which the user gave them. */
export function inTableOrder({ variants }: Answer): VariantAnswer[] {
  return variants.toSorted((a, b) => Number(b.isCurrent) - Number(a.isCurrent));
}
