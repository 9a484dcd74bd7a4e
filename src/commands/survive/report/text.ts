/** Formats the result of `sentinelsim survive` as a table for a terminal. */

import { type CauseAndFix, causeAndFixLines } from '../../../cli/causeAndFix.ts';
import { footerLines, labelledRow } from '../../../cli/footer.ts';
import type { OperationRow } from '../../../cli/operationText.ts';
import {
  type Headline,
  type HeadlineParts,
  headlineOf,
  labelledText,
  noteLines,
} from '../../../cli/screen.ts';
import { knownAdviceLines } from '../../../cli/testAdvice.ts';
import { idsToAllow } from '../../../domain/verdict/acceptance.ts';
import type { KnownFailure } from '../../../domain/verdict/verdict.ts';
import { withExampleNames } from '../../../util/text/exampleNames.ts';
import { pluralize, withoutFullStop } from '../../../util/text/format.ts';
import type { Paint } from '../../../util/text/terminalColours.ts';
import { PAGE_WIDTH, wrap } from '../../../util/text/wrap.ts';
import {
  compareScores,
  fatalCount,
  type Scores,
  type Survival,
  survivalVerdictOf,
  totalScores,
} from '../survive.ts';
import {
  hasPods,
  hostItems,
  RESULT_COLUMNS,
  scoresText,
  suggestionText,
  survivalLabel,
  surviveAssumptions,
  verdictNotes,
} from './descriptions.ts';
import { type TableRow, tableRowsOf } from './tableRows.ts';

const MARK_WIDTH = 2;
const GAP = 2;

/** The column of runs, which is the last, fits only if the others wrap more often. */
const WIDTHS = { brief: [39, 13, 15, 12, 11], verbose: [34, 13, 14, 11, 11, 5] };

function formatCells(cells: readonly string[], widths: readonly number[]): string[] {
  const wrapped = widths.map((width, index) => wrap(cells[index] ?? '', width));
  const height = Math.max(...wrapped.map((lines) => lines.length));
  return Array.from({ length: height }, (_, line) =>
    wrapped
      .map((lines, index) => (lines[line] ?? '').padEnd(widths[index]! + GAP))
      .join('')
      .trimEnd(),
  );
}

function rowsLines(
  rows: readonly TableRow[],
  survival: Survival,
  widths: readonly number[],
  paint: Paint,
): string[] {
  return rows.flatMap((row, index) => {
    const titles = row.isSingle
      ? ['Single failure', ...RESULT_COLUMNS.map(({ title }) => title), 'Runs']
      : ['Double failure'];
    const head = row.isSingle === rows[index - 1]?.isSingle ? [] : formatCells(titles, widths);
    const mark = row.isSurvived ? paint.green('✓') : paint.red('✗');
    const cells = formatCells(
      [row.name, ...RESULT_COLUMNS.map(({ cell }) => cell(row, survival)), String(row.summary.runs)],
      widths,
    );
    const why = row.why?.();
    const cause = why ? wrap(withExampleNames(why), PAGE_WIDTH - MARK_WIDTH - GAP) : [];
    return [
      ...head.map((text) => `  ${paint.dim(text)}`),
      ...cells.map((text, line) => `${line === 0 ? mark : ' '} ${text}`),
      ...cause.map((text) => `    ${paint.dim(text)}`),
    ];
  });
}

/** The rows that fit, and at least one. Survived failures that spare the master give way to a fatal double failure. */
function fitRows(rows: readonly TableRow[], survival: Survival, maxLines: number, paint: Paint): string[] {
  const widths = Number.isFinite(maxLines) ? WIDTHS.brief : WIDTHS.verbose;
  const double = rows.find(({ isSingle, isSurvived }) => !isSingle && !isSurvived);
  const isEssential = (row: TableRow) =>
    row === double || (row.isSingle && (row.isMasterLost || !row.isSurvived));
  const ranked = rows.toSorted((a, b) => Number(isEssential(b)) - Number(isEssential(a)));
  for (let count = Math.min(rows.length, Math.max(1, maxLines)); ; count--) {
    const more =
      count === rows.length ? [] : [`  and ${pluralize(rows.length - count, 'more row')} (--verbose)`];
    const shown = rows.filter((row) => ranked.indexOf(row) < count);
    const lines = [...rowsLines(shown, survival, widths, paint), ...more];
    if (lines.length <= maxLines || count <= 1) return lines;
  }
}

function operationLines(rows: readonly OperationRow[], isVerbose: boolean, paint: Paint): string[] {
  const colours = { '✓': paint.green, '✗': paint.red, '·': paint.dim };
  const width = WIDTHS[isVerbose ? 'verbose' : 'brief'][0]! + GAP;
  const lines = rows.map(({ mark, name, text }) => `${colours[mark](mark)} ${name.padEnd(width)}${text}`);
  return lines.length === 0 ? [] : [`  ${paint.dim('Operation')}`, ...lines];
}

const fatalRowOf = (survival: Survival): TableRow | undefined =>
  tableRowsOf(survival, false).find(({ isSingle, isSurvived }) => isSingle && !isSurvived);

const curesSingleFailure = ({ change }: Survival): boolean =>
  change !== null && fatalCount(change.one) < fatalCount(change.before.one);

/** Of the first single failure that is not survived. */
function causeAndFixOfSurvival(survival: Survival): CauseAndFix {
  const row = fatalRowOf(survival);
  const why = row?.why?.();
  return {
    cause: row && why ? `${withoutFullStop(why)} (failure: ${row.name})` : undefined,
    fixes: curesSingleFailure(survival) ? [{ text: suggestionText(survival)! }] : [],
  };
}

function tableLines(
  survival: Survival,
  operations: readonly OperationRow[],
  maxLines: number,
  paint: Paint,
  showsFix: boolean,
): string[] {
  const isVerbose = maxLines === Number.POSITIVE_INFINITY;
  const isInFooter = survival.assumptions.placement?.hosts.every(({ site }) => site === null) === true;
  const suggestion = isVerbose || !showsFix ? suggestionText(survival) : null;
  const all = tableRowsOf(survival, isVerbose);
  // A short report has one Cause. That of a single failure is above the table.
  const explained = all.find(({ isSurvived }) => !isSurvived);
  const rows = all.map((row) =>
    isVerbose || (row === explained && !row.isSingle) ? row : { ...row, why: undefined },
  );
  const tail = [
    ...operationLines(operations, isVerbose, paint),
    '',
    ...(suggestion === null ? [] : labelledText('Improve', suggestion)),
    ...(isVerbose && !isInFooter
      ? labelledRow(hasPods(survival) ? 'Nodes' : 'Hosts', hostItems(survival))
      : []),
  ];
  return [...fitRows(rows, survival, maxLines - tail.length, paint), ...tail];
}

const TEST_NOTE =
  'Each lasts a day. The test command adds short faults and a master-side client, which can cost more.';

const POD_NOTE =
  'Each lasts a day, unless Kubernetes repairs it. The test command adds short faults and saves a scenario of each that fails.';

export interface SurviveReportContext {
  /** The command to suggest. */
  readonly next: string;
  /** Infinite with `--verbose`. */
  readonly maxLines: number;
  readonly operationRows?: readonly OperationRow[];
  readonly knownFailures?: readonly KnownFailure[];
}

export function surviveHeadline(
  scores: readonly Scores[],
  knownFailures: readonly KnownFailure[],
  paint: Paint,
  parts: Pick<HeadlineParts, 'notes' | 'omitsFurtherFailures'> = {},
): Headline {
  const verdict = survivalVerdictOf(scores, knownFailures);
  return headlineOf({ verdict, result: scoresText(totalScores(scores)), knownFailures, ...parts }, paint);
}

const MAX_OPERATION_ROWS = 3;

/** Leaves room for the failures. An operation that was survived gives way to any other. */
function briefOperationRows(rows: readonly OperationRow[], maxRows: number): OperationRow[] {
  const worst = rows.toSorted((a, b) => Number(a.mark === '✓') - Number(b.mark === '✓'));
  const hidden = worst.slice(maxRows);
  const failing = hidden.filter(({ mark }) => mark !== '✓');
  const shown = rows.filter((row) => !hidden.includes(row));
  return failing.length === 0
    ? shown
    : [...shown, { mark: failing[0]!.mark, name: `and ${failing.length} more`, text: '(--verbose)' }];
}

/** With several masters or client libraries, the default report has the table of the worst one. */
export function surviveText(
  survivals: readonly Survival[],
  { next, maxLines, knownFailures = [], operationRows = [] }: SurviveReportContext,
  paint: Paint,
): string {
  const isVerbose = maxLines === Number.POSITIVE_INFINITY;
  const worst = survivals.toSorted((a, b) => compareScores(b, a)).slice(0, 1);
  const known = knownAdviceLines(
    { verdict: survivalVerdictOf(survivals, knownFailures), knownFailures },
    isVerbose,
  );
  const advice = [...worst.map(causeAndFixOfSurvival).flatMap(causeAndFixLines), ...known];
  // The advice on a warning takes the room of lesser matters, and not that of the table.
  const isBrief = !isVerbose && known.length > 0;
  const parts = { notes: verdictNotes(survivals), omitsFurtherFailures: isBrief };
  const { lines, rest } = surviveHeadline(survivals, knownFailures, paint, parts);
  const verdict = [...lines, ...(advice.length > 0 ? ['', ...advice] : [])];
  const method = labelledText('Faults', survivals.some(hasPods) ? POD_NOTE : TEST_NOTE);
  const tail = [
    ...noteLines(rest),
    ...(isVerbose ? method : []),
    ...footerLines({
      ...surviveAssumptions(survivals),
      isBrief,
      allowIds: idsToAllow(survivalVerdictOf(survivals, knownFailures), knownFailures),
      next: [next],
    }),
  ];
  const operations = isVerbose
    ? operationRows
    : briefOperationRows(operationRows, isBrief ? 1 : MAX_OPERATION_ROWS);
  const shown = isVerbose ? survivals : worst;
  const tables = shown.flatMap((survival) => {
    const scope = isVerbose ? '' : ` (the worst of ${survivals.length}; --verbose shows all)`;
    const title = `${survivalLabel(survival, survivals)}${scope}: ${scoresText(survival)}`;
    const head = ['', ...(survivals.length === 1 ? [] : wrap(title, PAGE_WIDTH))];
    return [
      ...head,
      ...tableLines(
        survival,
        survival === shown.at(-1) ? operations : [],
        maxLines - verdict.length - head.length - tail.length,
        paint,
        isBrief || curesSingleFailure(survival),
      ),
    ];
  });
  return [...verdict, ...tables, ...tail].join('\n');
}
