/** The chart of write downtime after a master crash: one cumulative distribution per variant. */

import { type Axis, axisOf } from '../../../../util/html/axis.ts';
import { html, type Markup } from '../../../../util/html/markup.ts';
import {
  type BoundingBox,
  type ChartFrame,
  createLabelPlacer,
  type LabelPosition,
  labelBoxOf,
  renderAxes,
  renderChart,
  roundPixels,
  svgText,
} from '../../../../util/html/plot.ts';
import { renderSection } from '../../../../util/html/reportPage.ts';
import { formatExactMs, pluralize } from '../../../../util/text/format.ts';
import type { Answer, Estimate, Outages, StudyRequirement, VariantAnswer } from '../../shared/studyResult.ts';
import { downtimeText } from '../changeTexts.ts';
import { groupByPosition, labelMarkup, numbersNote } from './chartLabels.ts';
import { dataTable } from './dataTable.ts';
import { STYLE_COLOURS, type VariantStyle, variantStylesOf } from './variantStyles.ts';

interface Curve {
  readonly variant: VariantAnswer;
  readonly style: VariantStyle;
  readonly crash: Outages;
}

/** The x axis covers outages up to this quantile, so that rare long ones do not compress the rest. */
const MAX_SHOWN_QUANTILE = 0.99;

const PERCENT_AXIS: Axis = {
  at: (value) => value / 100,
  ticks: [0, 50, 100].map((value) => ({ value, text: String(value) })),
};

function isAboutOutages({ limits, isYearly }: StudyRequirement): boolean {
  return limits === 'withoutWrites' && !isYearly;
}

/** The outage duration at the quantile `share` (between 0 and 1). */
function outageAt(share: number, { ms }: Outages): number {
  return ms[Math.round(share * (ms.length - 1))]!;
}

function curvePath({ ms }: Outages, { x, y, width }: ChartFrame, xAxis: Axis): string {
  const shown = ms.filter((each) => xAxis.at(each) <= 1);
  const steps = shown.map(
    (each, index) => `H${roundPixels(x(xAxis.at(each)))}V${roundPixels(y((index + 1) / ms.length))}`,
  );
  return `M${x(0)} ${y(0)}${steps.join('')}H${width}`;
}

/** Bounding boxes along a curve, each about one text line high, that labels must avoid. */
function curveBoxes({ crash }: Curve, { x, y }: ChartFrame, xAxis: Axis): BoundingBox[] {
  const steps = 24;
  return Array.from({ length: steps }, (_, index) => ({
    left: x(xAxis.at(outageAt(index / steps, crash))) - 2,
    right: x(xAxis.at(outageAt((index + 1) / steps, crash))) + 2,
    top: y((index + 1) / steps),
    bottom: y(index / steps),
  }));
}

/** Candidate label positions beside the curve or above it. */
function labelSpotsAlong({ crash }: Curve, { x, y }: ChartFrame, xAxis: Axis): LabelPosition[] {
  const beside = [0.24, 0.4, 0.6, 0.8, 0.1].flatMap((share): LabelPosition[] => {
    const at = x(xAxis.at(outageAt(share, crash)));
    return [
      { x: at + 8, y: y(share), anchor: 'start' },
      { x: at - 8, y: y(share), anchor: 'end' },
    ];
  });
  return [...beside, { x: x(xAxis.at(outageAt(MAX_SHOWN_QUANTILE, crash))), y: y(1) - 8, anchor: 'middle' }];
}

/**
 * An annotation for a long tail: crashes with over 2.5 times the median downtime. Null unless they make up 1
 * to 30 %.
 */
function tailAnnotation({
  crash: { ms, median },
}: Curve): { readonly text: string; readonly share: number } | null {
  const from = ms.findIndex((each) => each > 2.5 * median.value);
  const share = from < 0 ? 0 : (ms.length - from) / ms.length;
  if (share < 0.01 || share > 0.3) return null;
  return { text: `1 crash in ${Math.round(1 / share)} takes over ${downtimeText(ms[from]!)}`, share };
}

interface LimitLine {
  readonly at: number;
  readonly words: string;
  readonly spot: LabelPosition;
}

function limitLinesOf({ requirements }: Answer, { x, y, isNarrow }: ChartFrame, xAxis: Axis): LimitLine[] {
  return requirements.filter(isAboutOutages).map(({ limit, text: required }) => {
    const at = roundPixels(x(xAxis.at(limit)));
    const anchor = at > x(0.6) ? 'end' : at < x(0.25) ? 'start' : 'middle';
    const label = isNarrow ? formatExactMs(limit) : `required: ${required}`;
    return { at, words: label, spot: { x: at, y: y(1) - 12, anchor } };
  });
}

function limitMarkup({ at, words, spot }: LimitLine, { y }: ChartFrame): Markup {
  return html`<line x1="${at}" x2="${at}" y1="${y(1) - 6}" y2="${y(0)}" stroke="var(--muted)" stroke-dasharray="2 4"/>${svgText(spot.x, spot.y, words, spot.anchor)}`;
}

function drawChart(answer: Answer, curves: readonly Curve[], frame: ChartFrame): Markup {
  const required = answer.requirements.filter(isAboutOutages).map(({ limit }) => limit);
  const values = curves.flatMap(({ crash }) => [crash.median.value, outageAt(MAX_SHOWN_QUANTILE, crash)]);
  const xAxis = axisOf([...values, ...required], 'ms', frame.isNarrow ? 5 : 10);
  const limits = limitLinesOf(answer, frame, xAxis);
  const placeLabel = createLabelPlacer(frame, [
    ...curves.flatMap((curve) => curveBoxes(curve, frame, xAxis)),
    ...limits.map(({ spot, words }) => labelBoxOf(spot, words)),
  ]);
  const medianX = ({ crash }: Curve) => frame.x(xAxis.at(crash.median.value));
  const groups = groupByPosition(curves, (a, b) => Math.abs(medianX(a) - medianX(b)) < 5);
  return html`${renderAxes(frame, xAxis, PERCENT_AXIS, ['', 'write downtime per crash'])}${limits.map((limit) => limitMarkup(limit, frame))}${[
    ...curves,
  ]
    .reverse()
    .map(({ style, crash }) => {
      const isPlain = style === 'name';
      const colour = isPlain ? 'var(--muted)' : STYLE_COLOURS[style];
      return html`<path d="${curvePath(crash, frame, xAxis)}" fill="none" stroke="${colour}" stroke-width="${isPlain ? 1.25 : 2.5}" stroke-linejoin="round"/>`;
    })}${groups.map((group) => {
    const variants = group.map(({ variant }) => variant);
    return labelMarkup(
      answer,
      placeLabel,
      variants,
      group[0]!.style,
      labelSpotsAlong(group[0]!, frame, xAxis),
    );
  })}${curves.map((curve) => {
    const tail = curve.style === 'name' ? null : tailAnnotation(curve);
    if (tail === null) return null;
    const y = frame.y(1 - tail.share) + 20;
    const spot = placeLabel(tail.text, [{ x: frame.width, y, anchor: 'end' }]);
    return spot && svgText(spot.x, spot.y, tail.text, spot.anchor, curve.style);
  })}`;
}

function quantileText({ value, low, high }: Estimate): string {
  return `${downtimeText(value)} (${high === null ? `at least ${downtimeText(low)}` : `${downtimeText(low)} to ${downtimeText(high)}`})`;
}

export function outageSection(answer: Answer): Markup | null {
  const styles = variantStylesOf(answer);
  const curves = styles.byRank.flatMap((variant): Curve[] =>
    variant.crash === null ? [] : [{ variant, crash: variant.crash, style: styles.of(variant) }],
  );
  if (curves.length === 0) return null;
  const title = 'Write downtime after a master crash';
  const runs = curves.map(({ crash }) => crash.runs);
  const [minRuns, maxRuns] = [Math.min(...runs), Math.max(...runs)];
  const crashCountText =
    minRuns === maxRuns ? pluralize(maxRuns, 'crash', 'crashes') : `${minRuns} to ${maxRuns} crashes`;
  return renderSection(
    {
      title,
      about: `The master crashes and stays down (${crashCountText} per variant). Each curve shows the percentage of crashes after which writes had resumed by that time.${numbersNote(answer)}`,
    },
    renderChart(title, { wide: 310, narrow: 270 }, (frame) => drawChart(answer, curves, frame)),
    dataTable(
      answer,
      title,
      ['Median', '99th percentile', 'Crashes'],
      answer.variants.flatMap((variant) =>
        variant.crash === null
          ? []
          : [
              {
                variant,
                texts: [
                  quantileText(variant.crash.median),
                  quantileText(variant.crash.p99),
                  String(variant.crash.runs),
                ],
              },
            ],
      ),
    ),
  );
}
