/** What all reports of a study with named faults or a range show. */

import { uniqBy } from 'es-toolkit';
import { formatNumber, pluralize } from '../../../../util/text/format.ts';
import type {
  FaultAnswer,
  FaultVariant,
  JudgedThreshold,
  VariantFigure,
  WorstFigure,
} from '../../shared/faultAnswer.ts';
import { warnsOfVariants } from '../../shared/report/remarks.ts';
import { hasTypicalRuns } from '../comparison.ts';
import { figureText } from '../sentences.ts';

export const MARKS = { PASS: '✓', FAIL: '✗', INCONCLUSIVE: '?' } as const;

export interface FigureColumn {
  readonly label: string;
  /** Set if it is the reason why some value fails. */
  readonly isDeciding: boolean;
  of(variant: FaultVariant): WorstFigure & Partial<JudgedThreshold>;
}

/** The thresholds that are missed somewhere, the others, then write downtime and lost writes. */
export function figureColumnsOf({ variants }: FaultAnswer): FigureColumn[] {
  const thresholds = variants
    .flatMap(({ requirements }) => requirements)
    .filter(({ limit }) => limit !== null);
  const missed = thresholds.filter(({ verdict }) => verdict === 'missed');
  return uniqBy([...missed, ...thresholds, ...(variants[0]?.figures ?? [])], ({ label }) => label).map(
    (first) => ({
      label: first.label,
      isDeciding: missed.some(({ label }) => label === first.label),
      // Each master has a threshold of its own on downtime.
      of: ({ requirements, figures }) =>
        requirements
          .filter(({ label, limit }) => label === first.label && limit !== null)
          .sort((a, b) => (b.value ?? 0) - (a.value ?? 0))[0] ??
        figures.find(({ label }) => label === first.label) ?? { ...first, value: null },
    }),
  );
}

export function titleOf({ name, configuration, value, isCurrent }: FaultVariant): string {
  const title = value === null || configuration === '' ? name : `${configuration}: ${name}`;
  return isCurrent && name !== 'current' ? `${title} (current)` : title;
}

export const typicalText = (figure: VariantFigure): string => figureText({ ...figure, ...figure.median });

/** Null for a comparison without thresholds in which the variants give no reason to warn. */
export function shownVerdictOf(answer: FaultAnswer): FaultAnswer['verdict'] | null {
  const { verdict, variants, warnsOfRuns } = answer;
  const hasThresholds = variants.some(({ requirements }) => requirements.length > 0);
  if (hasThresholds || warnsOfRuns || !hasTypicalRuns(variants)) return verdict;
  return verdict === 'PASS' || (verdict === 'WARN' && !warnsOfVariants(answer)) ? null : verdict;
}

type TextColumn = readonly [head: string, textOf: (variant: FaultVariant) => string];

/** The thresholds whose figure is not simply the worst downtime or loss. */
function thresholdColumnsOf(answer: FaultAnswer): TextColumn[] {
  const { variants } = answer;
  const keyOf = ({ label, percentile }: JudgedThreshold): string =>
    percentile === undefined ? label : `p${percentile} ${label.toLowerCase()}`;
  const isShown = (threshold: JudgedThreshold, { figures }: FaultVariant): boolean =>
    figures.some((each) => each.label === keyOf(threshold) && (each.value ?? 0) === (threshold.value ?? 0));
  const thresholds = variants.flatMap((variant) =>
    variant.requirements.filter((each) => each.limit !== null && !isShown(each, variant)),
  );
  return uniqBy(thresholds, ({ text }) => text).map((first) => {
    const isAmbiguous =
      variants[0]!.figures.some(({ label }) => label === keyOf(first)) ||
      thresholds.some((each) => each.text !== first.text && keyOf(each) === keyOf(first));
    return [
      isAmbiguous ? first.text : keyOf(first),
      ({ requirements }) =>
        figureText(requirements.find(({ text }) => text === first.text) ?? { ...first, value: null }),
    ];
  });
}

function comparisonTableOf(answer: FaultAnswer): string[][] {
  const { variants } = answer;
  const columns: TextColumn[] = [
    ['Variant', titleOf],
    ['Downtime', ({ figures }) => typicalText(figures[0]!)],
    ['worst', ({ figures }) => figureText(figures[0]!)],
    ['Lost writes', ({ figures }) => typicalText(figures[1]!)],
  ];
  if (variants.some(({ figures }) => figures[1]!.value))
    columns.push(['worst', ({ figures }) => figureText(figures[1]!)]);
  columns.push(...thresholdColumnsOf(answer));
  if (sharedFailoverText(variants) === undefined)
    columns.push(['Failover in', ({ runsWithFailover, runs }) => `${runsWithFailover} of ${runs}`]);
  return [
    columns.map(([head]) => head),
    ...variants.map((each) => columns.map(([, textOf]) => textOf(each))),
  ];
}

function sharedFailoverText(variants: readonly FaultVariant[]): string | undefined {
  if (variants.every(({ runsWithFailover }) => runsWithFailover === 0)) return 'No run has a failover.';
  if (variants.every(({ runsWithFailover, runs }) => runsWithFailover === runs))
    return 'Every run has a failover.';
  return undefined;
}

function comparisonLegendOf(answer: FaultAnswer): string {
  const figures = answer.variants.flatMap((each) => each.figures);
  const texts = ['Downtime and lost writes are typical (the median).'];
  if (thresholdColumnsOf(answer).length > 0)
    texts.push('A threshold shows the worst run, or its percentile.');
  if (figures.some(({ isLowerBound }) => isLowerBound))
    texts.push('≥: writes had not resumed when the run ended.');
  if (figures.some(({ median }) => median!.value === null)) texts.push('A dash is an unknown loss.');
  return texts.concat(sharedFailoverText(answer.variants) ?? []).join(' ');
}

/** The heads, then a row for each variant. */
export function tableOf(answer: FaultAnswer, variants = answer.variants): string[][] {
  if (hasTypicalRuns(variants)) return comparisonTableOf(answer);
  const columns = figureColumnsOf(answer);
  const { searched } = answer;
  return [
    [
      searched?.name ?? 'Variant',
      ...columns.map(({ label }) => label),
      searched ? 'Runs' : 'Runs with failover',
    ],
    ...variants.map((each) => [
      titleOf(each),
      ...columns.map(({ of }) => figureText(of(each))),
      searched ? formatNumber(each.runs) : `${each.runsWithFailover} of ${each.runs}`,
    ]),
  ];
}

export function legendOf(answer: FaultAnswer): string {
  const { variants, searched } = answer;
  if (hasTypicalRuns(variants)) return comparisonLegendOf(answer);
  const hasPercentile = variants[0]?.requirements.some(({ percentile }) => percentile !== undefined);
  const hasBounds = variants.some(({ figures }) => figures.some(({ isLowerBound }) => isLowerBound));
  return `Each figure is the worst of its runs${searched ? ', which end at the first failure' : ''}${hasPercentile ? ', or the percentile of its threshold' : ''}.${hasBounds ? ' ≥: a lower bound.' : ''}`;
}

export const extentItems = ({ faults, runs, seed, hasTimeline }: FaultAnswer): string[] => [
  ...(faults.length === 0 ? [hasTimeline ? "the scenario's timeline" : 'the faults of test'] : faults),
  `${pluralize(runs, 'run')} in all, from seed ${seed}`,
];
