/** The charts and grids of listed variants. */

import { type BarRow, renderBarChart } from '../../../../util/html/barChart.ts';
import { html, type Markup } from '../../../../util/html/markup.ts';
import { renderSection } from '../../../../util/html/reportPage.ts';
import { type Cell, renderTable } from '../../../../util/html/table.ts';
import { groupBy } from '../../../../util/sorted.ts';
import type { FaultVariant, VariantFigure } from '../../shared/faultAnswer.ts';
import { figureText } from '../sentences.ts';
import { titleOf, typicalText } from './columns.ts';

function barRowOf(variant: FaultVariant, figure: VariantFigure): BarRow {
  const { parts, seed } = figure.median!;
  return {
    name: titleOf(variant),
    text: `typical ${typicalText(figure)} (seed ${seed}), worst ${figureText(figure)}`,
    parts: parts.map(({ text, value }) => ({
      kind: text,
      value,
      title: `${figureText({ ...figure, value, isLowerBound: false })}: ${text}`,
    })),
    dots: figure
      .runs!.filter(({ value }) => value !== null)
      .map((run) => ({
        value: run.value!,
        isHollow: run.isLowerBound,
        title: `seed ${run.seed}: ${figureText({ ...figure, ...run })}`,
      })),
  };
}

function gridCellOf({ isCurrent, verdict }: FaultVariant, figure: VariantFigure): Cell {
  const mark = verdict === 'PASS' ? null : html`<small class="bad">${verdict}</small>`;
  return {
    content: html`<b>${typicalText(figure)}</b><small>worst ${figureText(figure)}${isCurrent ? ' (current)' : ''}</small>${mark}`,
  };
}

/** Null unless two settings are varied. The one with more values gives the rows. */
function gridSection(variants: readonly FaultVariant[], index: number): Markup | null {
  const cells = variants.filter(({ varied }) => varied?.length === 2);
  if (cells.length === 0) return null;
  const [rows, columns] = [0, 1]
    .map((axis) => [...groupBy(cells, ({ varied }) => varied![axis]!.title)])
    .sort((a, b) => b.length - a.length);
  const title = `${cells[0]!.figures[index]!.label} by both settings`;
  const table = renderTable({
    caption: title,
    heads: ['', ...columns!.map(([head]) => head)],
    rows: rows!.map(([head, row]) => ({
      head,
      cells: columns!.map(([, column]) => {
        const variant = row.find((each) => column.includes(each));
        return variant ? gridCellOf(variant, variant.figures[index]!) : { content: '-' };
      }),
    })),
  });
  return renderSection({ title, about: 'The typical figure, and below it the worst.' }, table);
}

function chartSection(variants: readonly FaultVariant[], index: number): Markup {
  const { label, unit } = variants[0]!.figures[index]!;
  const runs = variants.flatMap(({ figures }) => figures[index]!.runs!);
  const about = ['A bar is the typical (median) run, split into its parts. Each dot is one run.'];
  if (runs.some(({ isLowerBound }) => isLowerBound))
    about.push('A hollow dot is a run that ended before writes resumed.');
  if (runs.some(({ value }) => value === null)) about.push('A run whose loss is unknown has no dot.');
  const rows = variants.map((each) => barRowOf(each, each.figures[index]!));
  return renderSection(
    { title: label, about: about.join(' ') },
    renderBarChart(`${label} of each variant`, rows, unit),
  );
}

/** Write downtime, then lost writes if there are any. */
export function comparisonSections(variants: readonly FaultVariant[]): (Markup | null)[] {
  const measured = variants.filter(({ figures }) => figures[0]!.median);
  if (measured.length === 0) return [];
  const indexes = measured.some(({ figures }) => figures[1]!.value) ? [0, 1] : [0];
  return indexes.flatMap((index) => [gridSection(measured, index), chartSection(measured, index)]);
}
