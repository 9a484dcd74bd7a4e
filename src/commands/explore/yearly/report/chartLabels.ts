/** Places the labels of variants in charts. Variants at the same position share one label. */

import type { Markup } from '../../../../util/html/markup.ts';
import { type LabelPlacer, type LabelPosition, svgText } from '../../../../util/html/plot.ts';
import type { Answer, VariantAnswer } from '../../shared/studyResult.ts';
import { inTableOrder } from './variantRows.ts';
import type { VariantStyle } from './variantStyles.ts';

/** Candidate label positions around a point, preferred position first. */
export function labelSpotsAround(x: number, y: number): LabelPosition[] {
  return [
    { x: x + 12, y: y - 10, anchor: 'start' },
    { x: x - 12, y: y - 10, anchor: 'end' },
    { x: x + 12, y: y + 20, anchor: 'start' },
    { x: x - 12, y: y + 20, anchor: 'end' },
    { x, y: y - 16, anchor: 'middle' },
    { x, y: y - 28, anchor: 'middle' },
  ];
}

const MAX_NAME_LENGTH = 20;

/** True if the names of the variants are too long for charts, which then show their numbers in the table. */
export function isNumbered({ variants, varied }: Answer): boolean {
  const isGrid = varied.length > 1 && variants.some(({ label }) => label === null);
  return isGrid || variants.some(({ name }) => name.length > MAX_NAME_LENGTH);
}

export const numbersNote = (answer: Answer) =>
  isNumbered(answer) ? ' Numbers refer to the first table.' : '';

export function shortName(answer: Answer, variant: VariantAnswer): string {
  return isNumbered(answer) ? `#${inTableOrder(answer).indexOf(variant) + 1}` : variant.name;
}

/** Joins consecutive numbers, e.g. `#2–9`. */
function numberRanges(numbers: readonly number[]): string[] {
  const ascending = numbers.toSorted((a, b) => a - b);
  const firsts = ascending.filter((number) => !ascending.includes(number - 1));
  const lasts = ascending.filter((number) => !ascending.includes(number + 1));
  return firsts.map((first, index) => (first === lasts[index] ? `#${first}` : `#${first}–${lasts[index]}`));
}

/** The short names of several variants, as a list. */
export function shortNames(answer: Answer, variants: readonly VariantAnswer[]): string {
  if (!isNumbered(answer)) return variants.map(({ name }) => name).join(', ');
  const order = inTableOrder(answer);
  return numberRanges(variants.map((variant) => order.indexOf(variant) + 1)).join(', ');
}

const MAX_LABEL_LENGTH = 32;

/** Labels for variants at one position, from naming all of them to naming only the first. */
function groupLabels(answer: Answer, variants: readonly VariantAnswer[]): string[] {
  return variants
    .map((_, omitted) => {
      const listed = shortNames(answer, variants.slice(0, variants.length - omitted));
      return omitted === 0 ? listed : `${listed} and ${omitted} more`;
    })
    .filter(({ length }) => length <= MAX_LABEL_LENGTH);
}

/** Groups items that are at the same chart position as the first item of a group. */
export function groupByPosition<Item>(
  items: readonly Item[],
  isSamePosition: (a: Item, b: Item) => boolean,
): Item[][] {
  const groups: Item[][] = [];
  for (const item of items) {
    const group = groups.find(([first]) => isSamePosition(first!, item));
    if (group === undefined) groups.push([item]);
    else group.push(item);
  }
  return groups;
}

const LARGE_LABEL_LIMIT = 16;
/** Labels are bold and mostly digits, so they are wider than average text. */
const BOLD_SCALE = 1.15;

/** Places the most complete label that fits. Null if none does. */
export function labelMarkup(
  answer: Answer,
  placeLabel: LabelPlacer,
  variants: readonly VariantAnswer[],
  style: VariantStyle,
  spots: readonly LabelPosition[],
  isLarge = false,
): Markup | null {
  for (const label of groupLabels(answer, variants)) {
    const isEnlarged = isLarge && style !== 'name' && label.length < LARGE_LABEL_LIMIT;
    const spot = placeLabel(label, spots, BOLD_SCALE * (isEnlarged ? 1.3 : 1));
    if (spot !== null)
      return svgText(spot.x, spot.y, label, spot.anchor, `halo ${style}${isEnlarged ? ' large' : ''}`);
  }
  return null;
}
