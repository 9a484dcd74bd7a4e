/** Names of variants in pictures: where there is room, one for all that lie at the same place. */
import type { VariantAnswer } from '../../../analysis/study/answer.ts';
import type { Markup } from '../../../util/html/markup.ts';
import { type Placer, type Spot, text } from '../../../util/html/plot.ts';
import { count } from '../../../util/text/numbers.ts';
import type { Look } from './looks.ts';

/** Beside a point, the usual place first. */
export function spotsBeside(x: number, y: number): Spot[] {
  return [
    { x: x + 12, y: y - 10, anchor: 'start' },
    { x: x - 12, y: y - 10, anchor: 'end' },
    { x: x + 12, y: y + 20, anchor: 'start' },
    { x: x - 12, y: y + 20, anchor: 'end' },
    { x, y: y - 16, anchor: 'middle' },
    { x, y: y - 28, anchor: 'middle' },
  ];
}

/** What the names of all have in common: `1 s` for those with it, whatever else they set; else the first and how many more. */
export function commonName(variants: readonly VariantAnswer[]): string {
  const [first, ...others] = variants.map(({ name }) => name.split(', '));
  const common = first!.filter((part) => others.every((parts) => parts.includes(part)));
  if (common.length > 0) return common.join(', ');
  return `${first!.join(', ')} and ${count(others.length, 'other')}`;
}

/** Those that lie at the same place of a picture share a name there; the first of each group leads it. */
export function groupsOf<Item>(items: readonly Item[], isSamePlace: (a: Item, b: Item) => boolean): Item[][] {
  const groups: Item[][] = [];
  for (const item of items) {
    const group = groups.find(([leader]) => isSamePlace(leader!, item));
    if (group === undefined) groups.push([item]);
    else group.push(item);
  }
  return groups;
}

const LONG = 16;

/** The variant to take is always told, if not by its name. Null: there is no room. */
export function nameMarkup(
  place: Placer,
  variants: readonly VariantAnswer[],
  look: Look,
  spots: readonly Spot[],
  isLarge = false,
): Markup | null {
  for (const words of [commonName(variants), ...(look === 'good' ? ['recommended'] : [])]) {
    const isTitle = isLarge && look !== 'name' && words.length < LONG;
    const spot = place(words, spots, isTitle ? 1.3 : 1);
    if (spot !== null)
      return text(spot.x, spot.y, words, spot.anchor, `halo ${look}${isTitle ? ' large' : ''}`);
  }
  return null;
}
