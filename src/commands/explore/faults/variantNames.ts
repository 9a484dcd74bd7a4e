/** The names of listed variants, without what the reader already knows. */

import { formatList } from '../../../util/text/format.ts';
import type { FaultVariant } from '../shared/faultAnswer.ts';

export const plainNameOf = ({ name }: FaultVariant): string =>
  name === 'current' ? 'the current configuration' : name;

/** For a variant that follows `first` in a sentence: only its value, if they differ in their only setting. */
export function nameAfter(first: FaultVariant, variant: FaultVariant): string {
  const [own, other] = [variant.varied, first.varied];
  if (own?.length === 1 && other?.length === 1) return own[0]!.text;
  return plainNameOf(variant);
}

const MAX_NAMED = 3;

/** Follows "with". */
export function namesOf(some: readonly FaultVariant[], all: readonly FaultVariant[]): string {
  if (some.length === all.length && all.length > 1) return 'each variant';
  const [first, ...others] = some as [FaultVariant, ...FaultVariant[]];
  const hasSetting = ({ varied = [] }: FaultVariant, title: string): boolean =>
    varied.some((each) => each.title === title);
  const common = first.varied?.find(({ title }) =>
    all.every((each) => hasSetting(each, title) === some.includes(each)),
  );
  if (common !== undefined) return common.title;
  if (some.length > MAX_NAMED) return `${plainNameOf(first)} and ${others.length} other variants`;
  if (others.length > 0 && first.varied?.length !== 1)
    return formatList(some.map((each) => `“${each.name}”`));
  return formatList([plainNameOf(first), ...others.map((each) => nameAfter(first, each))]);
}
