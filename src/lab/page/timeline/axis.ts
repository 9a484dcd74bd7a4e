/** The geometry of the timeline: the time axis, the label column and the heights of the lanes. */
import { fromAutoScreen, toAutoScreen } from '../playback.ts';
import { textWidth } from '../textWidth.ts';
import type { Lane } from './timelineLanes.ts';

export const FONT_SIZE = 13;
export const LABEL_GAP = 8;
const TOP_MARGIN = 26;
const BOTTOM_MARGIN = 24;
const RIGHT_MARGIN = 8;
/** The largest share of the width that the label column may take. */
const MAX_LABEL_SHARE = 0.34;
/** With more Sentinels than this, lanes of normal height would leave no room for the cluster diagram. */
const MAX_FULL_HEIGHT_SENTINELS = 5;

export interface TimeAxis {
  readonly left: number;
  readonly right: number;
  /** Whether lanes are drawn lower. */
  readonly isCompact: boolean;
  x(t: number): number;
  /** Like `x`, but clamped to the visible range. */
  clipped(t: number): number;
  t(x: number): number;
}

export function axisOf(
  width: number,
  [from, to]: readonly [number, number],
  lanes: readonly Lane[],
  isStretched: boolean,
  isSmallScreen: boolean,
): TimeAxis {
  const isCompact =
    isSmallScreen || lanes.filter(({ kind }) => kind === 'opinion').length > MAX_FULL_HEIGHT_SENTINELS;
  const widest = Math.max(0, ...lanes.map(({ label }) => textWidth(label, FONT_SIZE, 400)));
  const left = Math.min(Math.ceil(widest) + LABEL_GAP + 1, width * MAX_LABEL_SHARE);
  const right = width - RIGHT_MARGIN;
  const toAxis = isStretched ? toAutoScreen : (t: number) => t;
  const fromAxis = isStretched ? fromAutoScreen : (t: number) => t;
  const [a, b] = [toAxis(from), toAxis(to)];
  const x = (t: number) => left + ((toAxis(t) - a) / (b - a || 1)) * (right - left);
  return {
    left,
    right,
    isCompact,
    x,
    clipped: (t) => Math.min(right, Math.max(left, x(Math.min(to, Math.max(from, t))))),
    t: (at) => fromAxis(a + ((at - left) / (right - left)) * (b - a)),
  };
}

/** The height of each kind of lane, and the gap below it. */
type LaneSizes = Readonly<Record<Lane['kind'], readonly [number, number]>>;
const SIZES: LaneSizes = {
  master: [20, 4],
  opinion: [12, 5],
  pod: [16, 6],
  writes: [16, 6],
  causes: [18, 6],
};
const COMPACT_SIZES: LaneSizes = {
  master: [16, 3],
  opinion: [10, 5],
  pod: [14, 4],
  writes: [14, 4],
  causes: [16, 4],
};

export interface TimelineRow {
  readonly lane: Lane;
  readonly y: number;
  readonly height: number;
}

/** Stacks the lanes. `bottom` is the y coordinate below the last, and `height` includes the ticks. */
export function stackLanes(
  lanes: readonly Lane[],
  { isCompact }: TimeAxis,
): { rows: TimelineRow[]; bottom: number; height: number } {
  let bottom = TOP_MARGIN;
  const rows = lanes.map((lane) => {
    const [height, gap] = (isCompact ? COMPACT_SIZES : SIZES)[lane.kind];
    const y = bottom;
    bottom += height + gap;
    return { lane, y, height };
  });
  return { rows, bottom, height: bottom + BOTTOM_MARGIN };
}
