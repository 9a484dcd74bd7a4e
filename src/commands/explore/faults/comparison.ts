/** Says what changes between listed variants, and by how much. */

import { compareFigure } from '../../../domain/metrics/pairedComparison.ts';
import { MINOR_LOSS_WRITES } from '../../../domain/runResult/runDocument.ts';
import { groupBy } from '../../../util/sorted.ts';
import { formatList, formatNumber, pluralize, withoutFullStop } from '../../../util/text/format.ts';
import { durationCell } from '../../../verdict/measuredValues.ts';
import type { FaultVariant, RunFigure, VariantFigure } from '../shared/faultAnswer.ts';
import { compareRuns } from './typicalRuns.ts';
import { namesOf, plainNameOf } from './variantNames.ts';

interface VariantRunFigure extends RunFigure {
  readonly variant: FaultVariant;
}

/** The best and the worst variant by one figure. */
interface Contrast {
  readonly low: VariantRunFigure;
  readonly high: VariantRunFigure;
  /** The names of `low` and `high`, in that order. */
  readonly names: readonly [string, string];
}

type VariantUnit = VariantFigure['unit'];

export const hasTypicalRuns = (variants: readonly FaultVariant[]): boolean =>
  variants.length > 0 && variants.every(({ figures }) => figures[0]!.median !== undefined);

/** Ascending, with unknown figures last. */
function entriesOf(
  variants: readonly FaultVariant[],
  unit: VariantUnit,
  statistic: 'median' | 'worst',
): VariantRunFigure[] {
  const entries = variants.map((variant): VariantRunFigure => {
    const figure = variant.figures.find((each) => each.unit === unit)!;
    if (statistic === 'median') return { ...figure.median!, variant };
    return { ...figure.runs!.toSorted(compareRuns).at(-1)!, variant };
  });
  return entries.sort(compareRuns);
}

function differ(a: RunFigure, b: RunFigure, unit: VariantUnit): boolean {
  if (a.isLowerBound || b.isLowerBound) return a.isLowerBound !== b.isLowerBound;
  return compareFigure(a.value!, b.value!, unit) !== 'undecided';
}

/** Names only one setting of a grid if the others change neither figure. */
function contrastNamesOf(
  low: VariantRunFigure,
  high: VariantRunFigure,
  entries: readonly VariantRunFigure[],
  unit: VariantUnit,
): [string, string] {
  const decides = (entry: VariantRunFigure, index: number): boolean => {
    const title = entry.variant.varied?.[index]?.title;
    const alike = entries.filter(({ variant }) => variant.varied?.[index]?.title === title);
    return title !== undefined && alike.every((each) => each.value !== null && !differ(each, entry, unit));
  };
  const index = (low.variant.varied ?? []).findIndex((_, at) => decides(low, at) && decides(high, at));
  if (index < 0) return [plainNameOf(low.variant), plainNameOf(high.variant)];
  return [low.variant.varied![index]!.title, high.variant.varied![index]!.text];
}

/** Of equally good variants it takes the one most like the worst, so that no setting is named by chance. */
function contrastOf(all: readonly VariantRunFigure[], unit: VariantUnit): Contrast | undefined {
  const entries = all.filter(({ value }) => value !== null);
  const high = entries.at(-1);
  if (high === undefined) return undefined;
  const sharedCountOf = ({ variant: { varied = [] } }: VariantRunFigure): number =>
    varied.filter(({ title }, index) => title === high.variant.varied?.[index]?.title).length;
  const [low] = entries
    .filter((each) => !differ(entries[0]!, each, unit) && differ(each, high, unit))
    .sort((a, b) => sharedCountOf(b) - sharedCountOf(a));
  return low && { low, high, names: contrastNamesOf(low, high, all, unit) };
}

function downtimeClause({ low, high, names: [first, second] }: Contrast): string {
  const start =
    low.value === 0 ? `do not stop with ${first}` : `stop for ${durationCell(low.value!)} with ${first}`;
  if (high.isLowerBound) return `${start}, and do not resume with ${second}`;
  return `${start}, and ${low.value === 0 ? 'stop ' : ''}for ${durationCell(high.value!)} with ${second}`;
}

function lossClause({ low, high, names: [first, second] }: Contrast): string {
  const fewest = low.value === 0 ? 'no write' : pluralize(low.value!, 'write');
  return `loses ${fewest} with ${first}, and ${formatNumber(high.value!)} with ${second}`;
}

function spanOf(entries: readonly VariantRunFigure[], format: (value: number) => string): string {
  return [...new Set([entries[0]!, entries.at(-1)!].map(({ value }) => format(value!)))].join(' to ');
}

function sharedDowntimeClause(entries: readonly VariantRunFigure[]): string {
  if (entries[0]!.isLowerBound) return 'do not resume';
  if (entries.at(-1)!.value === 0) return 'do not stop';
  return `stop for ${spanOf(entries, durationCell)}`;
}

function sharedLossSentences(
  losses: readonly VariantRunFigure[],
  variants: readonly FaultVariant[],
): string[] {
  const known = losses.filter(({ value }) => value !== null);
  if (!known[0]?.value) return [];
  const names = namesOf(
    known.map(({ variant }) => variant),
    variants,
  );
  const noun = known.at(-1)!.value === 1 ? 'write' : 'writes';
  return [`With ${names}, a typical run loses ${spanOf(known, formatNumber)} ${noun}.`];
}

/** A few runs with a failover are told as other endings. */
function failoverSentences(variants: readonly FaultVariant[]): string[] {
  const usual = variants.filter(({ runs, runsWithFailover }) => runsWithFailover > runs / 2);
  const others = variants.filter((each) => !usual.includes(each));
  if (usual.length === 0 || others.length === 0) return [];
  return [
    `A typical run has a failover with ${namesOf(usual, variants)}, and none with ${namesOf(others, variants)}.`,
  ];
}

/** The worst variant of the first of `comparisonSentences`. Undefined if the typical figures do not differ. */
export function typicallyWorstOf(
  variants: readonly FaultVariant[],
): { readonly variant: FaultVariant; readonly unit: VariantUnit } | undefined {
  if (!hasTypicalRuns(variants)) return undefined;
  for (const unit of ['ms', 'count'] as const) {
    const contrast = contrastOf(entriesOf(variants, unit, 'median'), unit);
    if (contrast) return { variant: contrast.high.variant, unit };
  }
  return undefined;
}

/** What differs comes first, then what all variants share. */
export function comparisonSentences(variants: readonly FaultVariant[]): string[] {
  if (!hasTypicalRuns(variants)) return [];
  const [downtimes, losses] = [entriesOf(variants, 'ms', 'median'), entriesOf(variants, 'count', 'median')];
  const [downtime, loss] = [contrastOf(downtimes, 'ms'), contrastOf(losses, 'count')];
  const worstDowntime = contrastOf(entriesOf(variants, 'ms', 'worst'), 'ms');
  const worstLoss = contrastOf(entriesOf(variants, 'count', 'worst'), 'count');
  const sentences: string[] = [];
  if (downtime) sentences.push(`Writes typically ${downtimeClause(downtime)}.`);
  if (loss) sentences.push(`A typical run ${lossClause(loss)}.`);
  if (!downtime?.high.isLowerBound) sentences.push(...failoverSentences(variants));
  if (!downtime)
    sentences.push(
      `With ${namesOf(variants, variants)}, writes typically ${sharedDowntimeClause(downtimes)}.`,
    );
  if (!loss) sentences.push(...sharedLossSentences(losses, variants));
  if (!downtime && worstDowntime) sentences.push(`At worst, writes ${downtimeClause(worstDowntime)}.`);
  if (!loss && worstLoss && worstLoss.high.value! > MINOR_LOSS_WRITES)
    sentences.push(`The worst run ${lossClause(worstLoss)}.`);
  return sentences;
}

function endingText({ otherEndings, seeds }: FaultVariant): string {
  const { count, seed, text } = otherEndings!;
  const verb = count === 1 ? 'has a different outcome' : 'have a different outcome, at worst';
  return `${count} of ${seeds} runs ${verb}: ${text} (--seed ${seed}).`;
}

/** A Cause is long, so with several they follow all the numbers and seeds. Failing variants share the row `Cause`. */
export function otherEndingSentences(variants: readonly FaultVariant[]): string[] {
  const affected = variants.filter(({ otherEndings }) => otherEndings);
  const endings = [...groupBy(affected, endingText)].map(
    ([text, alike]) => `With ${namesOf(alike, variants)}, ${text}`,
  );
  const causes = [
    ...groupBy(affected, ({ verdict, otherEndings }) => (verdict === 'FAIL' ? null : otherEndings!.cause)),
  ];
  if (endings.length === 1 && causes.length === 1 && causes[0]![0] !== null)
    return [`${endings[0]} Cause: ${causes[0]![0]}.`];
  const known = causes.filter(([cause]) => cause !== null);
  return [
    ...endings,
    ...known.map(([cause, alike]) => `Cause of that run with ${namesOf(alike, variants)}: ${cause}.`),
  ];
}

/** Without these, a mistyped command would look harmless. The first of each variant is enough. */
export function rejectionSentences(variants: readonly FaultVariant[]): string[] {
  const affected = variants.filter(({ rejectedCommands }) => rejectedCommands?.length);
  return [...groupBy(affected, ({ rejectedCommands }) => rejectedCommands![0]!)].map(
    ([text, alike]) => `With ${namesOf(alike, variants)}, ${withoutFullStop(text)}.`,
  );
}

/** What the reader must know to read the lost writes. */
export function lossNotes(variants: readonly FaultVariant[]): string[] {
  const clients = [...new Set(variants.flatMap(({ lossOnlyClients = [] }) => lossOnlyClients))];
  const partlyKnown = variants.filter(
    ({ figures: [, loss] }) => loss!.value !== null && loss!.runs?.some(({ value }) => value === null),
  );
  const notes: string[] = [];
  if (clients.length > 0)
    notes.push(
      `The worst loss is that of ${formatList(clients)}, which only measures loss: its downtime does not count.`,
    );
  if (partlyKnown.length > 0)
    notes.push(
      `With ${namesOf(partlyKnown, variants)}, the loss of some runs is unknown, and the worst figure leaves them out.`,
    );
  return notes;
}
