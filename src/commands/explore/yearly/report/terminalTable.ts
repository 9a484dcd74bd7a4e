/** Lays out the table of variants for a terminal. No cell is ever cut: headings wrap, and then the table splits. */

import { capitalize } from '../../../../util/text/format.ts';
import type { Paint } from '../../../../util/text/terminalColours.ts';
import { PAGE_WIDTH } from '../../../../util/text/wrap.ts';
import type { Answer, VariantAnswer } from '../../shared/studyResult.ts';
import { estimateText, observedText, orderedFigures, VERDICT_MARKS, valueText } from './figureTexts.ts';
import { singleFaultColumns } from './singleFaultColumns.ts';
import { identityColumns, statusOf } from './variantRows.ts';

interface TableColumn {
  /** The heading, in pieces between which a line may break. */
  readonly head: readonly string[];
  readonly cells: readonly string[];
  readonly isNumeric: boolean;
}

interface LaidOutColumn extends TableColumn {
  readonly lines: readonly string[];
  readonly width: number;
}

const GAP = 2;
const HEAD_HEIGHTS = [2, 3, 4];
/** With more requirements than this, the default table shows only their marks. */
const MAX_REQUIREMENT_COLUMNS = 2;

/** The cells of down-after-milliseconds have their own units. */
const piecesOf = (name: string) => name.replace(/-milliseconds$/, '').split(/(?<=[._-])/);

function requirementColumns(
  { requirements }: Answer,
  rows: readonly VariantAnswer[],
  isVerbose: boolean,
): TableColumn[] {
  if (!isVerbose && requirements.length > MAX_REQUIREMENT_COLUMNS) {
    const cells = rows.map((row) => row.requirements.map(({ verdict }) => VERDICT_MARKS[verdict]).join(' '));
    return [{ head: ['Thresholds'], cells, isNumeric: false }];
  }
  return requirements.map((requirement, index) => ({
    head: requirement.text.split(/(?<= )/),
    cells: rows.map(({ requirements: results }) => {
      const result = results[index]!;
      return `${observedText(result, requirement)} ${VERDICT_MARKS[result.verdict]}`;
    }),
    isNumeric: true,
  }));
}

function figureColumns(answer: Answer, rows: readonly VariantAnswer[], isVerbose: boolean): TableColumn[] {
  const format = isVerbose ? estimateText : valueText;
  const column = (label: string, cell: (variant: VariantAnswer) => string): TableColumn => ({
    head: [...`${capitalize(label)} `.split(/(?<= )/), 'per year'],
    cells: rows.map(cell),
    isNumeric: true,
  });
  return [
    ...singleFaultColumns(answer).map(({ head, cell }) => ({
      head: head.split(/(?<= )/),
      cells: rows.map(cell),
      isNumeric: true,
    })),
    ...orderedFigures(answer)
      .filter(({ name }) => isVerbose || name !== 'twoMasters')
      .map(({ name, label, unit }) => column(label, ({ year }) => format(year[name], unit))),
    ...(answer.variants.some(({ emptied }) => emptied.value > 0)
      ? [column('total data losses', ({ emptied }) => format(emptied, 'count'))]
      : []),
    ...requirementColumns(answer, rows, isVerbose),
  ];
}

function wrapPieces(pieces: readonly string[], width: number): string[] {
  const lines: string[] = [];
  for (const piece of pieces) {
    const joined = `${lines.at(-1)}${piece}`;
    if (lines.length > 0 && joined.trimEnd().length <= width) lines[lines.length - 1] = joined;
    else lines.push(piece);
  }
  return lines.map((line) => line.trimEnd());
}

/** Makes a column as narrow as its cells and a heading of at most `height` lines allow. */
function layOut(column: TableColumn, height: number): LaidOutColumn {
  const { head, cells } = column;
  let width = Math.max(...[...head, ...cells].map((text) => text.trimEnd().length));
  while (wrapPieces(head, width).length > height) width++;
  return { ...column, width, lines: wrapPieces(head, width) };
}

const widthOf = (columns: readonly LaidOutColumn[]) =>
  columns.reduce((sum, { width }) => sum + GAP + width, -GAP);

/** One block if the columns fit side by side. Otherwise several, each starting with the row numbers. */
function blocksOf(columns: readonly TableColumn[]): LaidOutColumn[][] {
  const layouts = HEAD_HEIGHTS.map((height) => columns.map((column) => layOut(column, height)));
  const fitting = layouts.find((layout) => widthOf(layout) <= PAGE_WIDTH);
  if (fitting !== undefined) return [fitting];
  const cells = columns[0]!.cells.map((_, index) => String(index + 1));
  const numbers = layOut({ head: ['#'], cells, isNumeric: true }, 1);
  const blocks = [[numbers]];
  for (const [index, column] of layouts[0]!.entries()) {
    const block = blocks.at(-1)!;
    const startsFigures = column.isNumeric && columns[index - 1]?.isNumeric === false;
    if (block.length > 1 && (startsFigures || widthOf([...block, column]) > PAGE_WIDTH))
      blocks.push([numbers, column]);
    else block.push(column);
  }
  return blocks;
}

export function studyTableLines(
  answer: Answer,
  rows: readonly VariantAnswer[],
  paint: Paint,
  isVerbose = false,
): string[] {
  const columns: TableColumn[] = [
    { head: [''], cells: rows.map((row) => statusOf(answer, row)), isNumeric: false },
    ...identityColumns(answer).map(({ head, cell }) => ({
      head: piecesOf(head),
      cells: rows.map(cell),
      isNumeric: false,
    })),
    ...figureColumns(answer, rows, isVerbose),
  ];
  return blocksOf(columns).flatMap((block, blockIndex) => {
    const line = (textOf: (column: LaidOutColumn) => string) =>
      block
        .map((column) => textOf(column)[column.isNumeric ? 'padStart' : 'padEnd'](column.width))
        .join(' '.repeat(GAP))
        .trimEnd();
    const height = Math.max(...block.map(({ lines }) => lines.length));
    const heads = Array.from({ length: height }, (_, index) =>
      line(({ lines }) => lines[index - height + lines.length] ?? ''),
    );
    const body = rows.map(({ isRecommended }, index) => {
      const text = line(({ cells }) => cells[index]!);
      return isRecommended && answer.decision !== 'trade-off' ? paint.bold(text) : text;
    });
    return [...(blockIndex === 0 ? [] : ['']), ...heads.map((head) => paint.dim(head)), ...body];
  });
}
