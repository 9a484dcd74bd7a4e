/** The HTML report of a study with named faults or a range. */

import { causeAndFixTexts } from '../../../../cli/causeAndFix.ts';
import { assumptionItems } from '../../../../cli/footer.ts';
import { type Axis, axisOf } from '../../../../util/html/axis.ts';
import { html, type Markup, prose } from '../../../../util/html/markup.ts';
import {
  type ChartFrame,
  createLabelPlacer,
  renderAxes,
  renderChart,
  roundPixels,
  svgText,
} from '../../../../util/html/plot.ts';
import { renderNotes, renderReportPage, renderSection } from '../../../../util/html/reportPage.ts';
import { renderTable } from '../../../../util/html/table.ts';
import { groupBy } from '../../../../util/sorted.ts';
import { pluralize } from '../../../../util/text/format.ts';
import type { FaultAnswer, FaultVariant } from '../../shared/faultAnswer.ts';
import { qualificationsOf, remarkTexts, withVerdict } from '../../shared/report/remarks.ts';
import { bordersLimit } from '../failedExample.ts';
import { figureText } from '../sentences.ts';
import {
  extentItems,
  type FigureColumn,
  figureColumnsOf,
  legendOf,
  shownVerdictOf,
  tableOf,
} from './columns.ts';
import { comparisonSections } from './comparisonSections.ts';
import { causeAndFixOfStudy } from './text.ts';

const CELL_VERDICTS = { PASS: 'met', FAIL: 'missed', INCONCLUSIVE: 'open' } as const;
/** Keeps the markers at both ends inside the plot. */
const INSET = 0.03;
const TICK_PIXELS = 70;

const isLogarithmic = (points: readonly FaultVariant[]): boolean =>
  points.at(-1)!.value! > 12 * (points[0]!.value || points[1]!.value!);

/** Its ticks are values that were tried, the limits first. */
function valueAxis(points: readonly FaultVariant[], { x }: ChartFrame): Axis {
  const offset = points[0]!.value === 0 ? points[1]!.value! : 0;
  const scaled = (value: number) => (isLogarithmic(points) ? Math.log(value + offset) : value);
  const [low, high] = [scaled(points[0]!.value!), scaled(points.at(-1)!.value!)];
  const at = (value: number) => INSET + ((1 - 2 * INSET) * (scaled(value) - low)) / (high - low);
  const limits = points.filter((each) => each.verdict === 'PASS' && bordersLimit(each, points));
  const ticks: { value: number; text: string }[] = [];
  for (const { value, name } of [...limits, points.at(-1)!, ...points])
    if (ticks.every((tick) => Math.abs(x(at(tick.value)) - x(at(value!))) >= TICK_PIXELS))
      ticks.push({ value: value!, text: name });
  return { at, ticks: ticks.sort((a, b) => a.value - b.value) };
}

function drawChart(
  answer: FaultAnswer,
  points: readonly FaultVariant[],
  { label, of }: FigureColumn,
  frame: ChartFrame,
): Markup {
  const figure = of(points[0]!);
  const limit = figure.limit ?? 0;
  const measured = points.filter((each) => of(each).value !== null);
  const xAxis = valueAxis(points, frame);
  const yAxis = axisOf([limit, ...measured.map((each) => of(each).value!)], figure.unit, 4);
  const x = (value: number) => roundPixels(frame.x(xAxis.at(value)));
  const y = (value: number) => roundPixels(frame.y(yAxis.at(value)));
  const places = measured.map((each) => ({ ...each, left: x(each.value!), top: y(of(each).value!) }));
  const bands = answer.ranges
    .filter(({ configuration = points[0]!.configuration }) => configuration === points[0]!.configuration)
    .map(
      ({ min, max }) =>
        html`<rect x="${x(min) - 2}" width="${roundPixels(x(max) - x(min) + 4)}" y="${frame.y(1)}" height="${frame.y(0) - frame.y(1)}" fill="var(--good-soft)"/>`,
    );
  const markers = places.map(({ verdict, left, top }) =>
    verdict === 'PASS'
      ? html`<circle cx="${left}" cy="${top}" r="4" fill="var(--good)"/>`
      : html`<path d="M${left} ${top}m-4 -4l8 8m0 -8l-8 8" stroke="var(--bad)" stroke-width="2"/>`,
  );
  const place = createLabelPlacer(
    frame,
    places.map(({ left, top }) => ({ left: left - 5, right: left + 5, top: top - 5, bottom: top + 5 })),
  );
  const note = (text: string, lefts: readonly number[], top: number) => {
    // The title of the axis stands above the plot.
    const tops = [top - 10, top + 20, top - 24].filter((each) => each > frame.y(1));
    const at = place(
      text,
      tops.flatMap((each) => lefts.map((left) => ({ x: left, y: each, anchor: 'middle' }))),
    );
    return at && svgText(at.x, at.y, text, at.anchor, 'name');
  };
  const threshold =
    limit === 0
      ? null
      : html`<path d="M${frame.x(0)} ${y(limit)}H${frame.x(1)}" stroke="var(--ink)" stroke-dasharray="4 4"/>${note(`threshold ${figureText({ ...figure, value: limit, isLowerBound: false })}`, [frame.x(0), frame.x(1)], y(limit))}`;
  const wholeTicks = { ...yAxis, ticks: yAxis.ticks.filter(({ value }) => Number.isInteger(value)) };
  return html`${[
    bands,
    renderAxes(frame, xAxis, wholeTicks, [
      label,
      answer.searched!.name + (isLogarithmic(points) ? ' (log scale)' : ''),
    ]),
    threshold,
    html`<polyline points="${places.map(({ left, top }) => `${left},${top}`).join(' ')}" fill="none" stroke="var(--muted)"/>`,
    markers,
    places.map(({ isCurrent, left, top }) => (isCurrent ? note('current', [left], top) : null)),
  ]}`;
}

/** A chart for each figure that sets a limit. */
function chartSections(answer: FaultAnswer): Markup[] {
  const { searched, variants } = answer;
  if (searched === null) return [];
  const columns = figureColumnsOf(answer).filter(({ isDeciding }, index) => isDeciding || index === 0);
  const about =
    'A dot is a value that passes, and a cross one that does not. The range that passes is shaded.';
  return [...groupBy(variants, ({ configuration }) => configuration)].flatMap(([name, points]) =>
    (points.length < 2 ? [] : columns).map((column, index) => {
      const title = `${column.label} by ${searched.name}${name === '' ? '' : `, with ${name}`}`;
      const chart = renderChart(title, { wide: 280, narrow: 240 }, (frame) =>
        drawChart(answer, points, column, frame),
      );
      return renderSection({ title, about: index === 0 ? about : null }, chart);
    }),
  );
}

export function faultStudyPage(answer: FaultAnswer): string {
  const { deployment, runs, question, variants, source, command } = answer;
  const verdict = shownVerdictOf(answer);
  const [first, second, ...others] = answer.sentences;
  const [reason, ...qualifications] = qualificationsOf(answer, verdict);
  const lead = [reason, second].filter((text) => text !== undefined);
  const [heads, ...rows] = tableOf(answer);
  const title = answer.searched === null ? 'Variants' : 'Values tried';
  const table = renderTable({
    caption: title,
    heads: [...heads!, 'Passes'],
    rows: rows.map(([head, ...cells], index) => ({
      head: head!,
      cells: [
        ...cells.map((content) => ({ content })),
        { content: '', verdict: CELL_VERDICTS[variants[index]!.verdict] },
      ],
    })),
  });
  return renderReportPage({
    about: `${deployment} · ${pluralize(runs, 'run')}`,
    question,
    answer: [withVerdict(verdict, first!)],
    condition: lead.length === 0 ? null : prose(lead.join(' ')),
    sections: [
      ...comparisonSections(variants),
      ...chartSections(answer),
      renderSection({ title, about: legendOf(answer) }, table),
      renderNotes(
        'Notes',
        [...causeAndFixTexts(causeAndFixOfStudy(answer)), ...qualifications, ...others].map(prose),
      ),
      renderNotes('Warnings', remarkTexts(answer).map(prose)),
    ],
    foot: html`Assumes: ${[...assumptionItems(answer.setup), ...extentItems(answer)].join(' · ')}<br>Simulated by ${source}. To reproduce:<br><code>${command}</code>`,
  });
}
