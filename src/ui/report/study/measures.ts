/** What variants are compared in, for pictures: each with its words, and whether one is surely better than another. */

import type { Answer, Estimate, StudyRequirement, VariantAnswer } from '../../../analysis/study/answer.ts';
import { quantile } from '../../../domain/metrics/quantile.ts';
import type { YearFigure } from '../../../experiment/runner/outcome.ts';
import type { Unit } from '../../../util/html/axis.ts';
import { span } from '../../../util/text/numbers.ts';
import { yearlyText } from '../../../util/text/yearlyNumbers.ts';

export interface Range {
  readonly value: number;
  readonly low: number;
  readonly high: number;
}

export interface Measure {
  readonly limits: YearFigure;
  readonly isYearly: boolean;
  readonly unit: Unit;
  /** `Shorter outages`. */
  readonly less: string;
  /** `more needless failovers`. */
  readonly more: string;
  /** `how long a crash stops the writes`. */
  readonly about: string;
  readonly axis: string;
  /** What the line through a point spans. */
  readonly spread: string;
  of(variant: VariantAnswer, reference: VariantAnswer): Range | null;
  /** -1: surely less than the reference; 1: surely more; 0: nobody can tell. */
  side(variant: VariantAnswer, reference: VariantAnswer): number;
  text(value: number): string;
}

type Pair = readonly [Measure, Measure];

function sideOf({ low, high }: Estimate): number {
  if (high !== null && high < 0) return -1;
  return low > 0 ? 1 : 0;
}

/** Differences come from the same luck, so they are told better than each value alone. */
function yearly(
  limits: YearFigure,
  unit: Unit,
  words: Pick<Measure, 'less' | 'more' | 'about' | 'axis'>,
): Measure {
  return {
    limits,
    unit,
    isYearly: true,
    ...words,
    spread: '95 % interval of the difference',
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
    side: ({ difference }) => (difference === null ? 0 : sideOf(difference[limits])),
    text: (value) => yearlyText(value, unit),
  };
}

const CRASH: Measure = {
  limits: 'withoutWrites',
  isYearly: false,
  unit: 'ms',
  less: 'Shorter outages',
  more: 'longer outages',
  about: 'how long a crash stops the writes',
  axis: 'without writes after a crash',
  spread: 'median, 1st to 99th percentile',
  of({ crash }) {
    if (crash === null) return null;
    return { value: crash.median.value, low: quantile(crash.ms, 1)!, high: crash.p99.value };
  },
  side({ crash }, reference) {
    const [own, other] = [crash?.median, reference.crash?.median];
    if (!own || !other) return 0;
    if (own.high !== null && own.high < other.low) return -1;
    return other.high !== null && own.low > other.high ? 1 : 0;
  },
  text: span,
};

/** In the order in which people ask for them. */
const MEASURES: readonly Measure[] = [
  CRASH,
  yearly('needless', 'count', {
    less: 'Fewer needless failovers',
    more: 'more needless failovers',
    about: 'how often a year a master is replaced that had only stalled',
    axis: 'needless failovers a year',
  }),
  yearly('lost', 'count', {
    less: 'Fewer lost writes',
    more: 'more lost writes',
    about: 'how many acknowledged writes a year are gone afterwards',
    axis: 'lost writes a year',
  }),
  yearly('withoutWrites', 'ms', {
    less: 'Less time without writes',
    more: 'more time without writes',
    about: 'how long a year the application cannot write',
    axis: 'without writes in a year',
  }),
];

/** The variants for which one speaks and against which the other does, compared with the reference. */
function oppositions({ variants }: Answer, reference: VariantAnswer, [across, up]: Pair): number {
  return variants.filter((variant) => across.side(variant, reference) * up.side(variant, reference) < 0)
    .length;
}

export function limitOf({ requirements }: Answer, measure: Measure): StudyRequirement | undefined {
  return requirements.find(
    ({ limits, isYearly }) => limits === measure.limits && isYearly === measure.isYearly,
  );
}

/** The two that speak against each other most; what is required counts for more. Null: nothing speaks against the best. */
export function opposed(answer: Answer, reference: VariantAnswer): Pair | null {
  const pairs = MEASURES.flatMap((across, place) =>
    MEASURES.slice(place + 1).map((up): Pair => [across, up]),
  );
  const ranked = pairs
    .map((pair) => ({
      pair,
      weight:
        oppositions(answer, reference, pair) *
        (1 + pair.filter((measure) => limitOf(answer, measure)).length),
    }))
    .sort((a, b) => b.weight - a.weight);
  return ranked[0]!.weight > 0 ? ranked[0]!.pair : null;
}
