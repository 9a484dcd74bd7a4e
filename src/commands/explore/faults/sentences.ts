/** The question and the answer of a study with named faults or a range, in words. */

import { fittingWording } from '../../../cli/screen.ts';
import { shownFault } from '../../../domain/scenario/shownOptions.ts';
import { capitalize, formatList, formatNumber, pluralize } from '../../../util/text/format.ts';
import { durationCell } from '../../../verdict/measuredValues.ts';
import type { FaultVariant, WorstFigure } from '../shared/faultAnswer.ts';
import type { FaultStudy } from '../shared/studyDefinition.ts';
import type { ValueRange } from '../shared/valueRange.ts';
import { intervalsOf, type Probed, type ProbedInterval } from './findLimits.ts';

export type ProbedVariant = Probed & {
  readonly variant: FaultVariant;
  readonly faultSeeds: number | undefined;
};

const spanText = (first: ProbedVariant, last: ProbedVariant): string =>
  first === last ? first.variant.name : `from ${first.variant.name} to ${last.variant.name}`;

export const spansText = (intervals: readonly ProbedInterval<ProbedVariant>[]): string =>
  formatList(intervals.map(({ first, last }) => spanText(first, last)));

const quoted = (texts: readonly string[]): string => formatList(texts.map((text) => `"${text}"`));

export function figureText({ value, unit, isLowerBound }: WorstFigure): string {
  if (value === null) return '-';
  return `${isLowerBound ? '≥ ' : ''}${unit === 'ms' ? durationCell(value) : formatNumber(value)}`;
}

/** The faults that a verdict covers, in full and in brief. */
export type FaultScope = readonly [full: string, brief: string];

/** `timelines` says for each target whether it has a timeline of its own. */
export function scopeOf({ fault }: FaultStudy, timelines: readonly boolean[]): FaultScope {
  const own = timelines.length === 1 ? 'the timeline' : 'their timelines';
  if (fault.length > 0) {
    const brief = fault.length === 1 ? 'the given fault' : 'the given faults';
    return [
      `under ${quoted(fault.map(shownFault))}${timelines.includes(true) ? ` and ${own}` : ''}`,
      `under ${brief}`,
    ];
  }
  const text = `under ${[...new Set(timelines)].map((hasOwn) => (hasOwn ? own : 'single faults')).join(' or ')}`;
  return [text, text];
}

/** From the longest wording to the shortest. */
function goalWordings(study: FaultStudy, [full, brief]: FaultScope): string[] {
  return [
    `${goalText(study)} ${full}`,
    `${briefGoalText(study)} ${full}`,
    `${briefGoalText(study)} ${brief}`,
  ];
}

function goalText({ require }: FaultStudy): string {
  if (require.length === 0) return 'the recovery and data checks';
  return require.length <= 2 ? quoted(require) : `all ${require.length} thresholds`;
}

/** Stands for thresholds that are too long to quote in a verdict. */
function briefGoalText(study: FaultStudy): string {
  return ['the checks', 'the threshold', 'both thresholds'][study.require.length] ?? goalText(study);
}

/** In a range that is searched for several configurations, the value alone is ambiguous. */
export function fullNameOf({ name, configuration, value }: FaultVariant): string {
  return value === null || configuration === '' ? name : `${name} and ${configuration}`;
}

export function questionOf(study: FaultStudy): string {
  const { question, range, fault } = study;
  if (range === null && fault.length > 0 && study.require.length === 0)
    return question ?? `How do the variants compare under ${quoted(fault.map(shownFault))}?`;
  const compared = range === null ? 'variants' : `values of ${range.name}`;
  const subject = study.isAboutCurrent ? 'Does the current configuration' : `Which ${compared}`;
  return (
    question ??
    `${subject} meet ${goalText(study)}${fault.length > 0 ? ` under ${quoted(fault.map(shownFault))}` : ''}?`
  );
}

function limitSentences(
  study: FaultStudy,
  { name, isOfFault }: ValueRange,
  points: readonly ProbedVariant[],
  scope: FaultScope,
): string[] {
  const intervals = intervalsOf(points);
  const [lowest, highest] = [points[0]!, points.at(-1)!];
  const { configuration } = lowest.variant;
  const lead = configuration === '' ? '' : `With ${configuration}, `;
  const failures = (failed: readonly ProbedVariant[]) =>
    [...new Set(failed)].map(({ variant }) => `At ${fullNameOf(variant)}, ${variant.failure}.`);
  const goals = goalWordings(study, scope);
  if (intervals.length === 0)
    return [
      fittingWording(
        ...goals.map((goal) =>
          capitalize(`${lead}no ${name} ${spanText(lowest, highest)} was found to meet ${goal}.`),
        ),
      ),
      ...failures([lowest, highest]),
    ];
  const outside = intervals.flatMap(({ below, above }) => [below ?? [], above ?? []].flat());
  const spans = spansText(intervals);
  const others = formatList([...new Set(outside)].map(({ variant }) => variant.name));
  const rest =
    outside.length === 0
      ? ': the whole range'
      : `; ${others} ${new Set(outside).size === 1 ? 'does' : 'do'} not`;
  const wordings = [goals[0] + rest, goals[1] + rest, ...goals].map(
    (goal) => `${lead}${isOfFault ? `${lead ? 'a' : 'A'} ` : ''}${name} ${spans} meets ${goal}.`,
  );
  return [fittingWording(...wordings), ...failures(outside)];
}

export function rangeSentences(
  study: FaultStudy,
  range: ValueRange,
  searches: readonly (readonly ProbedVariant[])[],
  scope: FaultScope,
): string[] {
  const answers = searches
    .toSorted((a, b) => intervalsOf(b).length - intervalsOf(a).length)
    .map((points) => limitSentences(study, range, points, scope));
  return [...answers.map(([result]) => result!), ...answers.flatMap((each) => each.slice(1))];
}

/** A goal tries more settings than the few variants that have failed. */
export function goalHint({ range, fault, require, isComparison }: FaultStudy): string[] {
  if (range !== null || isComparison || fault.length === 0 || require.length === 0) return [];
  const options = require.map((text) => `--require "${text} when ${fault.map(shownFault).join(' and ')}"`);
  return [`To search all settings, give explore only ${options.join(' ')}.`];
}

const quotedNameOf = ({ name }: FaultVariant): string =>
  name === 'current' ? 'the current configuration' : `“${name}”`;

const MAX_NAMED = 3;

export function passingSentence(
  study: FaultStudy,
  variants: readonly FaultVariant[],
  scope: FaultScope,
): string {
  const passing = variants.filter(({ failure }) => failure === null);
  const [count, all] = [passing.length, pluralize(variants.length, 'variant')];
  const subject =
    count === 0 ? `None of ${all}` : count === variants.length ? `Each of ${all}` : `${count} of ${all}`;
  const isSome = count > 0 && count < variants.length;
  const names = isSome && count <= MAX_NAMED ? `: ${formatList(passing.map(quotedNameOf))}` : '';
  const goals = [names, ''].flatMap((end) => goalWordings(study, scope).map((goal) => goal + end));
  return fittingWording(
    ...goals.map((goal) => `${subject} ${isSome && count > 1 ? 'meet' : 'meets'} ${goal}.`),
  );
}

const VERBS = { PASS: 'meets', FAIL: 'does not meet', INCONCLUSIVE: 'is not shown to meet' } as const;

export function currentSentence(study: FaultStudy, { verdict }: FaultVariant, scope: FaultScope): string {
  return fittingWording(
    ...goalWordings(study, scope).map((goal) => `The current configuration ${VERBS[verdict]} ${goal}.`),
  );
}
