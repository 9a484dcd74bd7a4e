/** Formats the result of `sentinelsim survive` as a table for a terminal. */

import type { SurvivalRow } from '../../../analysis/survive/survivalRows.ts';
import { compareScores, type Score, type Survival } from '../../../analysis/survive/survive.ts';
import { pluralize } from '../../../util/text/format.ts';
import type { Paint } from '../../../util/text/terminalColours.ts';
import { PAGE_WIDTH, wrap } from '../../../util/text/wrap.ts';
import { footerLines, labelledRow } from '../footer.ts';
import { fitBlocks, labelledText, verdictLines } from '../screen.ts';
import {
  failureNamesText,
  hasPods,
  hostItems,
  RESULT_COLUMNS,
  scoresText,
  slowRecoveryText,
  suggestionText,
  survivalLabel,
  surviveAssumptions,
} from './descriptions.ts';

const MARK_WIDTH = 2;
const GAP = 2;

const WIDTHS = [39, 13, 15, 12, 11];

function formatCells(cells: readonly string[]): string[] {
  const wrapped = cells.map((text, index) => wrap(text, WIDTHS[index]!));
  const height = Math.max(...wrapped.map((lines) => lines.length));
  return Array.from({ length: height }, (_, line) =>
    wrapped
      .map((lines, index) => (lines[line] ?? '').padEnd(WIDTHS[index]! + GAP))
      .join('')
      .trimEnd(),
  );
}

/** Without `--verbose`, a row names this many of its failures. */
const BRIEF_NAMES = 2;

function rowLines(row: SurvivalRow, survival: Survival, isVerbose: boolean, paint: Paint): string[] {
  const mark = row.isSurvived ? paint.green('✓') : paint.red('✗');
  const names = failureNamesText(row, isVerbose ? undefined : BRIEF_NAMES);
  const lines = formatCells([names, ...RESULT_COLUMNS.map(({ cell }) => cell(row, survival))]);
  const why = row.why === null ? [] : wrap(row.why, PAGE_WIDTH - MARK_WIDTH - GAP);
  return [
    ...lines.map((text, index) => `${index === 0 ? mark : ' '} ${text}`),
    ...why.map((text) => `    ${paint.dim(text)}`),
  ];
}

function tableLines(survival: Survival, maxLines: number, paint: Paint): string[] {
  const isVerbose = maxLines === Number.POSITIVE_INFINITY;
  const [head] = formatCells(['Failure', ...RESULT_COLUMNS.map(({ title }) => title)]);
  const suggestion = suggestionText(survival);
  const tail = [
    '',
    ...(suggestion === null ? [] : labelledText('Improve', suggestion)),
    ...(isVerbose ? labelledRow(hasPods(survival) ? 'Nodes' : 'Hosts', hostItems(survival)) : []),
  ];
  const rows = fitBlocks(
    survival.lines.map((row) => rowLines(row, survival, isVerbose, paint)),
    maxLines - tail.length - 1,
    (count) => `  and ${pluralize(count, 'more row')} (--verbose)`,
  );
  return [`  ${paint.dim(head!)}`, ...rows, ...tail];
}

const TEST_NOTE =
  'Each lasts a day. The test command adds short faults, restarts and a client on the master’s host, which can cost more.';

const POD_NOTE =
  'Each lasts a day, unless Kubernetes repairs it. The test command adds short faults and saves a scenario of each that fails.';

export interface SurviveReportContext {
  /** The command to suggest. */
  readonly next: string;
  /** Infinite with `--verbose`. */
  readonly maxLines: number;
}

/** With several masters or client libraries, the default report has the table of the worst one. */
export function surviveText(
  survivals: readonly Survival[],
  { next, maxLines }: SurviveReportContext,
  paint: Paint,
): string {
  const total = (size: 'one' | 'two'): Score => ({
    survived: survivals.reduce((sum, each) => sum + each[size].survived, 0),
    all: survivals.reduce((sum, each) => sum + each[size].all, 0),
  });
  const scores = { one: total('one'), two: total('two') };
  const slow = slowRecoveryText(survivals);
  const verdict = verdictLines(
    scores.one.survived === scores.one.all,
    scoresText(scores),
    paint,
    slow === null ? [] : [slow],
  );
  const tail = [
    ...labelledText('Faults', survivals.some(hasPods) ? POD_NOTE : TEST_NOTE),
    ...footerLines({ ...surviveAssumptions(survivals), next: [next] }),
  ];
  const isVerbose = maxLines === Number.POSITIVE_INFINITY;
  const shown = isVerbose ? survivals : survivals.toSorted((a, b) => compareScores(b, a)).slice(0, 1);
  const tables = shown.flatMap((survival) => {
    const scope = isVerbose ? '' : ` (the worst of ${survivals.length}; --verbose shows all)`;
    const title = `${survivalLabel(survival, survivals)}${scope}: ${scoresText(survival)}`;
    const head = ['', ...(survivals.length === 1 ? [] : wrap(title, PAGE_WIDTH))];
    return [...head, ...tableLines(survival, maxLines - verdict.length - head.length - tail.length, paint)];
  });
  return [...verdict, ...tables, ...tail].join('\n');
}
