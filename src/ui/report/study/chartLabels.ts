/** Places the labels of variants in charts. Variants at the same position share one label. */
import type { VariantAnswer } from '../../../analysis/study/studyResult.ts';
import type { Markup } from '../../../util/html/markup.ts';
import { type LabelPlacer, type LabelPosition, svgText } from '../../../util/html/plot.ts';
import { pluralize } from '../../../util/text/format.ts';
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

/**
 * A shared label for several variants: the common parts of their names, e.g. `1 s`, or else the first name
 * and a count of the others.
 */
export function commonName(variants: readonly VariantAnswer[]): string {
  const [first, ...others] = variants.map(({ name }) => name.split(', '));
  const common = first!.filter((part) => others.every((parts) => parts.includes(part)));
  if (common.length > 0) return common.join(', ');
  return `${first!.join(', ')} and ${pluralize(others.length, 'other')}`;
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

/**
 * Places a label. If the recommended variant's name does not fit, tries the word "recommended" instead. Null
 * if no label fits.
 */
export function labelMarkup(
  placeLabel: LabelPlacer,
  variants: readonly VariantAnswer[],
  style: VariantStyle,
  spots: readonly LabelPosition[],
  isLarge = false,
): Markup | null {
  for (const label of [commonName(variants), ...(style === 'good' ? ['recommended'] : [])]) {
    const isEnlarged = isLarge && style !== 'name' && label.length < LARGE_LABEL_LIMIT;
    const spot = placeLabel(label, spots, isEnlarged ? 1.3 : 1);
    if (spot !== null)
      return svgText(spot.x, spot.y, label, spot.anchor, `halo ${style}${isEnlarged ? ' large' : ''}`);
  }
  return null;
}
