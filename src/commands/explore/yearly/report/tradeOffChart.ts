/** The trade-off chart: a scatter plot of all variants over two metrics that conflict. */

import { type Axis, axisOf } from '../../../../util/html/axis.ts';
import { html, type Markup } from '../../../../util/html/markup.ts';
import type { LabelPosition } from '../../../../util/html/plot.ts';
import {
  type BoundingBox,
  type ChartFrame,
  createLabelPlacer,
  labelBoxOf,
  renderAxes,
  renderChart,
  roundPixels,
  svgText,
} from '../../../../util/html/plot.ts';
import { renderSection } from '../../../../util/html/reportPage.ts';
import type { Answer, StudyRequirement, VariantAnswer } from '../../shared/studyResult.ts';
import { groupByPosition, labelMarkup, labelSpotsAround, numbersNote } from './chartLabels.ts';
import { type ChartMetric, type ChartRange, findTradeOffMetrics, requirementFor } from './chartMetrics.ts';
import { dataTable } from './dataTable.ts';
import { STYLE_COLOURS, type VariantStyle, variantStylesOf } from './variantStyles.ts';

interface ChartPoint {
  readonly variant: VariantAnswer;
  readonly xRange: ChartRange;
  readonly yRange: ChartRange;
}

interface Plot {
  readonly answer: Answer;
  readonly metrics: readonly [ChartMetric, ChartMetric];
  readonly points: readonly ChartPoint[];
}

/** A point with its error bars, in pixels. */
interface Mark {
  readonly variant: VariantAnswer;
  readonly x: number;
  readonly y: number;
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
}

/**
 * An axis covers error bars up to this multiple of their value. Longer bars are clipped, so that they do not
 * compress the chart.
 */
const MAX_ERROR_BAR_FACTOR = 1.5;

function axisFor({ answer, metrics, points }: Plot, dimension: 0 | 1, maxTicks: number): Axis {
  const metric = metrics[dimension];
  const values = points.flatMap((point) => {
    const { value, high } = dimension === 0 ? point.xRange : point.yRange;
    return [value, Math.min(high, MAX_ERROR_BAR_FACTOR * value)];
  });
  const limit = requirementFor(answer, metric)?.limit;
  return axisOf(limit === undefined ? values : [...values, limit], metric.unit, maxTicks);
}

function markOf(
  { variant, xRange, yRange }: ChartPoint,
  frame: ChartFrame,
  [horizontal, vertical]: readonly [Axis, Axis],
): Mark {
  const x = (value: number) => roundPixels(frame.x(Math.min(1, horizontal.at(value))));
  const y = (value: number) => roundPixels(frame.y(Math.min(1, vertical.at(value))));
  return {
    variant,
    x: x(xRange.value),
    y: y(yRange.value),
    left: x(xRange.low),
    right: x(xRange.high),
    top: y(yRange.high),
    bottom: y(yRange.low),
  };
}

/** With more points than this, error bars are drawn faintly and labels may overlap them. */
const MAX_UNCROWDED_POINTS = 8;

/** The bounding boxes of a mark, which labels must avoid. */
function markBoxes(
  { x, y, left, right, top, bottom }: Mark,
  _: number,
  { length }: readonly Mark[],
): BoundingBox[] {
  const disc = { left: x - 6, right: x + 6, top: y - 6, bottom: y + 6 };
  if (length > MAX_UNCROWDED_POINTS) return [disc];
  return [disc, { left, right, top: y - 1, bottom: y + 1 }, { left: x - 1, right: x + 1, top, bottom }];
}

function markMarkup(mark: Mark, style: VariantStyle, isFaint: boolean): Markup {
  const { variant, x, y, left, right, top, bottom } = mark;
  const colour = STYLE_COLOURS[style];
  const radius = style === 'good' ? 8 : 5.5;
  return html`<path d="M${left} ${y}H${right}M${x} ${bottom}V${top}" stroke="${colour}" stroke-width="1.5" fill="none"${isFaint ? html` opacity=".25"` : null}/><circle cx="${x}" cy="${y}" r="${radius}" fill="${colour}" stroke="var(--bg)" stroke-width="2"><title>${variant.title}</title></circle>`;
}

/**
 * The marks to connect with a line: all of them if the variants differ in one numeric setting, otherwise
 * none.
 */
function connectedMarks(marks: readonly Mark[]): readonly Mark[] {
  const isNumericSeries = marks.every(
    ({ variant: { settings } }) => settings.length === 1 && /^\d+$/.test(settings[0]!.value),
  );
  return isNumericSeries ? marks : [];
}

function connectorMarkup(connected: readonly Mark[]): Markup | null {
  if (connected.length < 2) return null;
  const coordinates = connected.map(({ x, y }) => `${x} ${y}`).join('L');
  return html`<path d="M${coordinates}" fill="none" stroke="var(--muted)" stroke-dasharray="2 4"/>`;
}

const BOXES_PER_SEGMENT = 16;

function connectorBoxes(connected: readonly Mark[]): BoundingBox[] {
  return connected.slice(1).flatMap((to, index) => {
    const from = connected[index]!;
    return Array.from({ length: BOXES_PER_SEGMENT }, (_, step): BoundingBox => {
      const [x, y] = [
        from.x + ((to.x - from.x) * step) / BOXES_PER_SEGMENT,
        from.y + ((to.y - from.y) * step) / BOXES_PER_SEGMENT,
      ];
      return { left: x, right: x + (to.x - from.x) / BOXES_PER_SEGMENT, top: y - 1, bottom: y + 1 };
    });
  });
}

interface RequirementRegion {
  readonly right: number;
  readonly top: number;
  readonly words: string;
}

/** `limits` has the requirement for each axis. Returns null if neither axis has one. */
function requirementRegionOf(
  limits: readonly (StudyRequirement | undefined)[],
  { x, y, isNarrow }: ChartFrame,
  scales: readonly Axis[],
): RequirementRegion | null {
  const defined = limits.filter((limit) => limit !== undefined);
  if (defined.length === 0) return null;
  const [right = 1, top = 1] = scales.map((axis, index) =>
    Math.min(1, axis.at(limits[index]?.limit ?? Number.POSITIVE_INFINITY)),
  );
  const both = isNarrow ? 'meets both' : 'meets both thresholds';
  return {
    right: roundPixels(x(right)),
    top: roundPixels(y(top)),
    words: defined.length === 2 ? both : isNarrow ? 'meets the threshold' : `meets “${defined[0]!.text}”`,
  };
}

function regionMarkup({ right, top }: RequirementRegion, { x, y }: ChartFrame): Markup {
  return html`<rect x="${x(0)}" y="${top}" width="${roundPixels(right - x(0))}" height="${roundPixels(y(0) - top)}" fill="var(--good-soft)"/>`;
}

/** Candidate positions for the region's label: in a corner, or above the region. */
function regionLabelSpots({ right, top }: RequirementRegion, { x, y }: ChartFrame): LabelPosition[] {
  return [
    { x: x(0) + 10, y: y(0) - 12, anchor: 'start' },
    { x: right - 10, y: y(0) - 12, anchor: 'end' },
    { x: x(0) + 10, y: top + 20, anchor: 'start' },
    { x: right - 10, y: top - 8, anchor: 'end' },
    { x: x(0) + 10, y: top - 8, anchor: 'start' },
  ];
}

function drawChart(plot: Plot, frame: ChartFrame): Markup {
  const { answer, metrics, points } = plot;
  const scales = [axisFor(plot, 0, frame.isNarrow ? 5 : 10), axisFor(plot, 1, 4)] as const;
  const marks = points.map((point) => markOf(point, frame, scales));
  const styles = variantStylesOf(answer);
  const ranked = styles.byRank.flatMap((variant) => marks.filter((mark) => mark.variant === variant));
  const connected = connectedMarks(marks);
  const title = labelBoxOf({ x: 0, y: 14, anchor: 'start' }, metrics[1].axis);
  const placeLabel = createLabelPlacer(frame, [
    title,
    ...marks.flatMap(markBoxes),
    ...connectorBoxes(connected),
  ]);
  const groupRadius = marks.length > MAX_UNCROWDED_POINTS ? 24 : 10;
  const groups = groupByPosition(ranked, (a, b) => Math.hypot(a.x - b.x, a.y - b.y) < groupRadius);
  const labels = groups.map((group) => {
    const { variant, x, y } = group[0]!;
    const variants = group.map((mark) => mark.variant);
    return labelMarkup(answer, placeLabel, variants, styles.of(variant), labelSpotsAround(x, y), true);
  });
  const limits = metrics.map((metric) => requirementFor(answer, metric));
  const region = requirementRegionOf(limits, frame, scales);
  const regionLabelSpot = region && placeLabel(region.words, regionLabelSpots(region, frame));
  const [first, second] = metrics;
  const xAxisLabel = frame.isNarrow ? first.axis : `${first.axis}: ${first.errorBarLabel}`;
  return html`${region && regionMarkup(region, frame)}${renderAxes(frame, ...scales, [second.axis, xAxisLabel])}${connectorMarkup(connected)}${ranked
    .map((mark) =>
      markMarkup(
        mark,
        styles.of(mark.variant),
        marks.length > MAX_UNCROWDED_POINTS && styles.of(mark.variant) === 'name',
      ),
    )
    .reverse()}${labels}${regionLabelSpot && svgText(regionLabelSpot.x, regionLabelSpot.y, region!.words, regionLabelSpot.anchor, 'good halo')}`;
}

export function tradeOffSection(answer: Answer): Markup | null {
  const reference = answer.variants.find(({ name }) => name === answer.reference)!;
  const metrics = findTradeOffMetrics(answer, reference);
  if (metrics === null) return null;
  const [first, second] = metrics;
  const points = answer.variants.flatMap((variant) => {
    const [xRange, yRange] = metrics.map((metric) => metric.of(variant, reference));
    return xRange && yRange ? [{ variant, xRange, yRange }] : [];
  });
  const title = `Trade-off: ${first.noun} against ${second.noun}`;
  return renderSection(
    {
      title,
      about: `Each point is a variant. Lower left is better.${numbersNote(answer)}`,
    },
    renderChart(title, { wide: 390, narrow: 340 }, (frame) => drawChart({ answer, metrics, points }, frame)),
    dataTable(
      answer,
      title,
      metrics.map(({ axis }) => axis),
      points.map(({ variant, xRange, yRange }) => ({
        variant,
        texts: [xRange, yRange].map(({ value, low, high }, index) => {
          const { text: format } = metrics[index]!;
          return low === high ? format(value) : `${format(value)} (${format(low)} to ${format(high)})`;
        }),
      })),
    ),
  );
}
