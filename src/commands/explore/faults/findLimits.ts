/** Finds where the values of a range stop meeting the thresholds: a grid, then bisection, then more seeds. */
import { roundValue, type ValueRange } from '../shared/valueRange.ts';

export interface LimitProbe {
  readonly value: number;
  /** Whether it gets the larger number of seeds. */
  readonly isConfirming: boolean;
}

export interface Probed extends LimitProbe {
  /** The checks that do not hold. Empty if the value meets the thresholds. */
  readonly unmet: readonly string[];
  /** How the cluster got through the faults, such as with or without a failover. */
  readonly behaviour: string;
}

/** A limit is at most this far from a value that fails, as a share of the lower one. */
const RESOLUTION = 0.04;
const GRID_STEPS = 8;
/** A range of up to this many values is tried in full. */
const FEW_VALUES = 12;
/** Zero has no place on a geometric scale, so the value above it is this share of the top. */
const ABOVE_ZERO = { inGrid: 1 / 128, inBisection: 1 / 8 };

/** Geometric, because the resolution is relative. */
export function gridOf(range: ValueRange): number[] {
  const { min, max, step } = range;
  if (step === 1 && max - min < FEW_VALUES)
    return Array.from({ length: max - min + 1 }, (_, index) => min + index);
  const low = min || Math.max(step, max * ABOVE_ZERO.inGrid);
  const ratio = (max / low) ** (1 / GRID_STEPS);
  const inner = Array.from({ length: GRID_STEPS - 1 }, (_, index) => low * ratio ** (index + 1));
  const rounded = inner.map((value) => roundValue(range, value, (value * (1 - 1 / ratio)) / 3));
  return [...new Set([min, ...rounded.filter((value) => value > min && value < max), max])];
}

/** Null if the two are close enough. */
function between(range: ValueRange, low: number, high: number): number | null {
  if (high <= low * (1 + RESOLUTION)) return null;
  const middle = low === 0 ? Math.max(range.step, high * ABOVE_ZERO.inBisection) : Math.sqrt(low * high);
  const value = roundValue(range, middle, (middle - low) / 3);
  return value > low && value < high ? value : null;
}

const meets = ({ unmet }: Probed): boolean => unmet.length === 0;

/**
 * Values that fail for different reasons can have some between them that pass. Values that pass in different ways can
 * have a race between them, as when a fault ends during the failover.
 */
const mayHideLimit = (low: Probed, high: Probed): boolean =>
  meets(low) && meets(high)
    ? low.behaviour !== high.behaviour
    : !low.unmet.some((name) => high.unmet.includes(name));

export interface ProbedInterval<Point> {
  readonly first: Point;
  readonly last: Point;
  /** The neighbours that fail. Undefined at the ends of the range. */
  readonly below: Point | undefined;
  readonly above: Point | undefined;
}

/** The runs of ascending points that meet the thresholds. */
export function intervalsOf<Point extends Probed>(points: readonly Point[]): ProbedInterval<Point>[] {
  return points.flatMap((first, index) => {
    const below = points[index - 1];
    if (!meets(first) || (below !== undefined && meets(below))) return [];
    const end = points.findIndex((each, at) => at > index && !meets(each));
    return { first, last: points.at(end < 0 ? -1 : end - 1)!, below, above: points[end] };
  });
}

/** An end of the range counts too: an extreme value can fail with a few seeds only. */
export const limitsOf = <Point>({ first, last }: ProbedInterval<Point>): Point[] => [
  ...new Set([first, last]),
];

/** What to try after the ascending `points`, which include the grid. Null once every limit is confirmed. */
export function nextProbe(range: ValueRange, points: readonly Probed[]): LimitProbe | null {
  for (const [index, high] of points.slice(1).entries()) {
    const low = points[index]!;
    const value = mayHideLimit(low, high) ? between(range, low.value, high.value) : null;
    // Beside a failure that only more seeds have shown, the few seeds would pass again.
    if (value !== null)
      return { value, isConfirming: [low, high].some((each) => each.isConfirming && !meets(each)) };
  }
  const open = intervalsOf(points)
    .flatMap(limitsOf)
    .find(({ isConfirming }) => !isConfirming);
  return open === undefined ? null : { value: open.value, isConfirming: true };
}
