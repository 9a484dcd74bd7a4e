/** Decides whether a change has made a figure worse or better, from runs with the same faults and seeds. */

export type Difference = 'worse' | 'better' | 'undecided';

/** A figure varies with the seed, because detection and replication have periods of a second. */
const VARIATION = { ms: { share: 0.03, least: 1000 }, count: { share: 0.1, least: 1 } } as const;

export type FigureUnit = keyof typeof VARIATION;

/** Compares one pair of figures, of which the lower is the better. A failed run counts as 1, and a passed one as 0. */
export function compareFigure(before: number, after: number, unit: FigureUnit = 'count'): Difference {
  const { share, least } = VARIATION[unit];
  if (!(Math.abs(after - before) >= Math.max(least, share * Math.min(before, after)))) return 'undecided';
  return after > before ? 'worse' : 'better';
}

/** Judges the confidence interval of a figure after the change minus the figure before it. */
export function compareInterval(low: number, high: number): Difference {
  return low > 0 ? 'worse' : high < 0 ? 'better' : 'undecided';
}

/** The fewest pairs that decide a comparison, if all agree. This is McNemar's test at about the 5 % level. */
export const DECISIVE_PAIRS = 4;

/**
 * A sign test, to which pairs can be added until it decides. Failovers and restarts are races, so any change makes
 * some seeds worse and others better.
 */
export class PairedComparison {
  worse = 0;
  better = 0;
  readonly #decisivePairs: number;

  /** A caller that compares many figures asks for more `decisivePairs`, because each could differ by chance. */
  constructor(decisivePairs = DECISIVE_PAIRS) {
    this.#decisivePairs = decisivePairs;
  }

  /** Returns the difference within this pair. */
  add(before: number, after: number, unit?: FigureUnit): Difference {
    const difference = compareFigure(before, after, unit);
    if (difference !== 'undecided') this[difference]++;
    return difference;
  }

  get result(): Difference {
    const net = this.worse - this.better;
    // The half lets exactly `decisivePairs` equal pairs decide.
    const margin = Math.sqrt((this.#decisivePairs - 0.5) * (this.worse + this.better));
    return compareInterval(net - margin, net + margin);
  }
}

/** `before[i]` and `after[i]` come from the same seed. */
export function comparePaired(
  before: readonly number[],
  after: readonly number[],
  unit?: FigureUnit,
  decisivePairs?: number,
): Difference {
  const comparison = new PairedComparison(decisivePairs);
  for (const [index, figure] of after.entries()) comparison.add(before[index]!, figure, unit);
  return comparison.result;
}
