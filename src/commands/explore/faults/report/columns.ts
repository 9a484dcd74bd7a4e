/** What all reports of a study with named faults or a range show. */

import { firstOfEach } from '../../../../util/sorted.ts';
import { formatNumber, pluralize } from '../../../../util/text/format.ts';
import type { FaultAnswer, FaultVariant, JudgedThreshold, WorstFigure } from '../../shared/faultAnswer.ts';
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
  return firstOfEach([...missed, ...thresholds, ...(variants[0]?.figures ?? [])], ({ label }) => label).map(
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

function titleOf({ name, configuration, value, isCurrent }: FaultVariant): string {
  const title = value === null || configuration === '' ? name : `${configuration}: ${name}`;
  return isCurrent && name !== 'current' ? `${title} (current)` : title;
}

/** The heads, then a row for each variant. */
export function tableOf(answer: FaultAnswer, variants = answer.variants): string[][] {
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

export function legendOf({ variants, searched }: FaultAnswer): string {
  const hasPercentile = variants[0]?.requirements.some(({ percentile }) => percentile !== undefined);
  const hasBounds = variants.some(({ figures }) => figures.some(({ isLowerBound }) => isLowerBound));
  return `Each figure is the worst of its runs${searched ? ', which end at the first failure' : ''}${hasPercentile ? ', or the percentile of its threshold' : ''}.${hasBounds ? ' ≥: a lower bound.' : ''}`;
}

export const extentItems = ({ faults, runs, seed, hasTimeline }: FaultAnswer): string[] => [
  ...(faults.length === 0 ? [hasTimeline ? "the scenario's timeline" : 'the faults of test'] : faults),
  `${pluralize(runs, 'run')} in all, from seed ${seed}`,
];

/** True for the values on both sides of a limit. */
export function bordersLimit(variant: FaultVariant, variants: readonly FaultVariant[]): boolean {
  const index = variants.indexOf(variant);
  return [variants[index - 1], variants[index + 1]].some(
    (other) => other?.configuration === variant.configuration && other.verdict !== variant.verdict,
  );
}
