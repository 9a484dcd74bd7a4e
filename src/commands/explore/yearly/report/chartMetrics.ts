/** The metrics that the trade-off chart can plot, with their labels and significance tests. */

import { quantile } from '../../../../domain/metrics/quantile.ts';
import type { YearFigure } from '../../../../experiment/runner/outcome.ts';
import { pairsOf } from '../../../../util/combinations.ts';
import type { AxisUnit } from '../../../../util/html/axis.ts';
import { formatYearlyValue } from '../../../../util/text/formatEstimates.ts';
import type { Answer, Estimate, StudyRequirement, VariantAnswer } from '../../shared/studyResult.ts';
import { downtimeText } from '../changeTexts.ts';

export interface ChartRange {
  readonly value: number;
  readonly low: number;
  readonly high: number;
}

export interface ChartMetric {
  readonly limits: YearFigure;
  readonly isYearly: boolean;
  readonly unit: AxisUnit;
  /** The name in the chart's title, e.g. `false failovers`. */
  readonly noun: string;
  readonly axis: string;
  /** Describes what the error bar of a point shows. */
  readonly errorBarLabel: string;
  of(variant: VariantAnswer, reference: VariantAnswer): ChartRange | null;
  /**
   * -1 if significantly lower than the reference (baseline) variant, 1 if significantly higher, otherwise 0.
   */
  compare(variant: VariantAnswer, reference: VariantAnswer): number;
  text(value: number): string;
}

type MetricPair = readonly [ChartMetric, ChartMetric];

function significantSign({ low, high }: Estimate): number {
  if (high !== null && high < 0) return -1;
  return low > 0 ? 1 : 0;
}

/**
 * A yearly metric. Error bars show the uncertainty of the run-by-run difference from the reference variant,
 * which is smaller than that of each value alone.
 */
function yearlyMetric(
  limits: YearFigure,
  unit: AxisUnit,
  labels: Pick<ChartMetric, 'noun' | 'axis'>,
): ChartMetric {
  return {
    limits,
    unit,
    isYearly: true,
    ...labels,
    errorBarLabel: '95 % interval of the difference',
    of({ year, difference }, reference) {
      const { value } = year[limits];
      if (difference === null) return { value, low: value, high: value };
      const base = reference.year[limits].value;
      const { low, high } = difference[limits];
      return {
        value,
        low: Math.max(0, Math.min(value, base + low)),
        high: Math.max(value, base + (high ?? 0)),
      };
    },
    compare: ({ difference }) => (difference === null ? 0 : significantSign(difference[limits])),
    text: (value) => formatYearlyValue(value, unit),
  };
}

const CRASH_DOWNTIME: ChartMetric = {
  limits: 'withoutWrites',
  isYearly: false,
  unit: 'ms',
  noun: 'downtime per crash',
  axis: 'write downtime per crash',
  errorBarLabel: 'median, 1st to 99th percentile',
  of({ crash }) {
    if (crash === null) return null;
    return { value: crash.median.value, low: quantile(crash.ms, 1)!, high: crash.p99.value };
  },
  compare({ crash }, reference) {
    const [median, referenceMedian] = [crash?.median, reference.crash?.median];
    if (!median || !referenceMedian) return 0;
    if (median.high !== null && median.high < referenceMedian.low) return -1;
    return referenceMedian.high !== null && median.low > referenceMedian.high ? 1 : 0;
  },
  text: downtimeText,
};

/** Ordered by importance to users. */
const METRICS: readonly ChartMetric[] = [
  CRASH_DOWNTIME,
  yearlyMetric('needless', 'count', {
    noun: 'false failovers',
    axis: 'false failovers per year',
  }),
  yearlyMetric('lost', 'count', {
    noun: 'lost writes',
    axis: 'lost writes per year',
  }),
  yearlyMetric('withoutWrites', 'ms', {
    noun: 'write downtime',
    axis: 'write downtime per year',
  }),
];

/** Counts the variants that are better than the reference in one metric and worse in the other. */
function countTradeOffs(
  { variants }: Answer,
  reference: VariantAnswer,
  [xMetric, yMetric]: MetricPair,
): number {
  return variants.filter(
    (variant) => xMetric.compare(variant, reference) * yMetric.compare(variant, reference) < 0,
  ).length;
}

export function requirementFor({ requirements }: Answer, metric: ChartMetric): StudyRequirement | undefined {
  return requirements.find(
    ({ limits, isYearly }) => limits === metric.limits && isYearly === metric.isYearly,
  );
}

/**
 * The two metrics with the strongest trade-off, favoring metrics with a requirement. Null if there is no
 * trade-off.
 */
export function findTradeOffMetrics(answer: Answer, reference: VariantAnswer): MetricPair | null {
  const ranked = pairsOf(METRICS)
    .map((pair) => ({
      pair,
      weight:
        countTradeOffs(answer, reference, pair) *
        (1 + pair.filter((metric) => requirementFor(answer, metric)).length),
    }))
    .sort((a, b) => b.weight - a.weight);
  return ranked[0]!.weight > 0 ? ranked[0]!.pair : null;
}
