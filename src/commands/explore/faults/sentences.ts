/** The question and the answer of a study with named faults or a range, in words. */
import { formatList, pluralize } from '../../../util/text/format.ts';
import type { FaultVariant } from './faultAnswer.ts';
import type { FaultStudy } from './faultStudy.ts';
import { intervalsOf, limitsOf, type Probed } from './findLimits.ts';
import type { ValueRange } from './valueRange.ts';

export type Point = Probed & { readonly variant: FaultVariant };

const quoted = (texts: readonly string[]): string => formatList(texts.map((text) => `"${text}"`));

function goalText({ require }: FaultStudy): string {
  if (require.length === 0) return 'the checks of test';
  return require.length <= 2 ? quoted(require) : `all ${require.length} thresholds`;
}

export function questionOf(study: FaultStudy): string {
  const { question, range, fault } = study;
  const subject = range === null ? 'variants' : `values of ${range.name}`;
  return (
    question ??
    `Which ${subject} meet ${goalText(study)}${fault.length > 0 ? ` under ${quoted(fault)}` : ''}?`
  );
}

function limitSentences(study: FaultStudy, { name }: ValueRange, points: readonly Point[]): string[] {
  const intervals = intervalsOf(points);
  const [lowest, highest] = [points[0]!, points.at(-1)!];
  const { configuration } = lowest.variant;
  const lead = configuration === '' ? '' : `With ${configuration}: `;
  const spanText = (first: Point, last: Point) =>
    first === last ? first.variant.name : `from ${first.variant.name} to ${last.variant.name}`;
  const failures = (failed: readonly Point[]) =>
    [...new Set(failed)].map(({ variant }) => `At ${variant.name}, ${variant.failure}.`);
  if (intervals.length === 0)
    return [
      `${lead}No ${name} ${spanText(lowest, highest)} was found to meet ${goalText(study)}.`,
      ...failures([lowest, highest]),
    ];
  const outside = intervals.flatMap(({ below, above }) => [below ?? [], above ?? []].flat());
  const spans = formatList(intervals.map(({ first, last }) => spanText(first, last)));
  const others = formatList([...new Set(outside)].map(({ variant }) => variant.name));
  const rest =
    outside.length === 0
      ? ': the whole range'
      : `; ${others} ${new Set(outside).size === 1 ? 'does' : 'do'} not`;
  return [`${lead}${name} ${spans} meets ${goalText(study)}${rest}.`, ...failures(outside)];
}

export function rangeSentences(
  study: FaultStudy,
  range: ValueRange,
  searches: readonly (readonly Point[])[],
  isTest: boolean,
): string[] {
  const answers = searches
    .toSorted((a, b) => intervalsOf(b).length - intervalsOf(a).length)
    .flatMap((points) => limitSentences(study, range, points));
  const limits = searches.flatMap(intervalsOf).flatMap(limitsOf);
  const names = formatList([...new Set(limits.map(({ variant }) => variant.name))]);
  const confirmation = limits
    .slice(0, 1)
    .map(
      ({ variant }) =>
        `Confirmed at ${names} with ${pluralize(variant.seeds, 'seed')}${isTest ? ' of test' : ''}. A rarer failure, such as a split vote, remains possible.`,
    );
  return [...answers, ...confirmation];
}

const MAX_NAMED = 3;

export function variantSentences(study: FaultStudy, variants: readonly FaultVariant[]): string[] {
  const nameOf = ({ name }: FaultVariant) => (name === 'current' ? 'the current configuration' : `“${name}”`);
  const passing = variants.filter(({ failure }) => failure === null);
  const [count, all] = [passing.length, pluralize(variants.length, 'variant')];
  const subject =
    count === 0 ? `None of ${all}` : count === variants.length ? `Each of ${all}` : `${count} of ${all}`;
  const isSome = count > 0 && count < variants.length;
  const names = isSome && count <= MAX_NAMED ? `: ${formatList(passing.map(nameOf))}` : '';
  return [
    `${subject} ${isSome && count > 1 ? 'meet' : 'meets'} ${goalText(study)}${names}.`,
    ...variants
      .flatMap((each) => (each.failure === null ? [] : `With ${nameOf(each)}, ${each.failure}.`))
      .slice(0, MAX_NAMED),
  ];
}
