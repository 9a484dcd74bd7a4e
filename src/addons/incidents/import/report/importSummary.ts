/** Formats the text summary that `import` prints about the logs it read. */

import { cappedRow, labelledRow, nextRow } from '../../../../cli/footer.ts';
import { parseSwitch } from '../../../../domain/runResult/eventPayloads.ts';
import { FAILOVER_OUTCOMES } from '../../../../domain/runResult/outcomeTexts.ts';
import type { RunFailover } from '../../../../domain/runResult/runDocument.ts';
import { alignColumns } from '../../../../util/text/columns.ts';
import { formatList, formatNumber, formatTime, pluralize } from '../../../../util/text/format.ts';
import { shellQuote } from '../../../../util/text/shellCommand.ts';
import { createPaint } from '../../../../util/text/terminalColours.ts';
import { PAGE_WIDTH, withLabelColumn, wrap } from '../../../../util/text/wrap.ts';
import type { ImportResult } from '../../logs/importLogs.ts';
import { lineCount } from '../../logs/logSources.ts';

export interface ImportSummaryOptions {
  /** The file that the run result was written to. */
  readonly out: string | null;
  readonly offsetsMs: ReadonlyMap<string, number>;
  /** The height of the summary. Null shows everything. */
  readonly maxLines: number | null;
  readonly colour: boolean;
}

/** A failover attempt with its number for `--failover`. */
interface NumberedFailover {
  readonly number: number;
  readonly failover: RunFailover;
  /** False if it is outside the selected time range. */
  readonly isImported: boolean;
}

const MAX_ATTEMPTS = 10;
const MAX_LISTED_OFFSETS = 2;

function attemptsOf({ failovers, document }: ImportResult): NumberedFailover[] {
  const keyOf = ({ master, leader, epoch }: RunFailover) => `${master} ${leader} ${epoch}`;
  const imported = new Set(document.failovers.map(keyOf));
  return failovers.map((failover, index) => ({
    number: index + 1,
    failover,
    isImported: imported.has(keyOf(failover)),
  }));
}

/** Only the leader logs the steps of a failover. Every Sentinel logs its result. */
function switchVerdict({ document }: ImportResult): string | null {
  const switches = document.events.filter(({ event }) => event === '+switch-master');
  if (switches.length === 0 || document.failovers.some(({ outcome }) => outcome === 'completed')) return null;
  const { master, from, to } = parseSwitch(switches.at(-1)!.message);
  const isOnly = switches.every(({ message }) => message === switches[0]!.message);
  return `The logs show ${isOnly ? 'a failover' : 'failovers; the last is'} of ${master}: ${to} replaced ${from} as master.`;
}

function verdictText(attempts: readonly NumberedFailover[]): string {
  const imported = attempts.filter(({ isImported }) => isImported).map(({ failover }) => failover);
  if (attempts.length === 0) return 'The logs contain no failover attempt.';
  const total = pluralize(attempts.length, 'failover attempt');
  if (imported.length === 0)
    return `The selected time range has no failover attempt; the logs have ${formatNumber(attempts.length)}.`;
  const count = imported.length === attempts.length ? total : `${formatNumber(imported.length)} of ${total}`;
  const completed = imported.filter(({ outcome }) => outcome === 'completed');
  if (completed.length === 0)
    return `Imported ${count}; ${imported.length === 1 ? 'it is not' : 'none'} completed in these logs.`;
  const { from, to } = completed[0]!;
  return completed.length === 1 && to !== null
    ? `Imported ${count}: ${to} replaced ${from} as master.`
    : `Imported ${count}; ${formatNumber(completed.length)} completed.`;
}

function missingLeaderLines({ failovers, document }: ImportResult): string[] {
  const hasAdopted = document.events.some(({ event }) => event === '+config-update-from');
  return hasAdopted && !failovers.some(({ promotedAt }) => promotedAt !== null)
    ? ['A Sentinel learned of a new master from a peer. Add the leader’s log to see that failover.']
    : [];
}

function attemptText({ failover, isImported }: NumberedFailover): string {
  const { master, from, to, leader, epoch, outcome, switchAt, abortedAt } = failover;
  const end = switchAt ?? abortedAt;
  const result = FAILOVER_OUTCOMES[outcome].brief + (end === null ? '' : ` at ${formatTime(end)}`);
  const nodes = to === null ? from : `${from} to ${to}`;
  return `${master}: ${nodes}, ${result} (by ${leader}${epoch === 0 ? '' : `, epoch ${epoch}`})${isImported ? '' : ', not imported'}`;
}

/** Lists `count` attempts in time order. Imported attempts are chosen first, and of those the completed ones. */
function attemptLines(attempts: readonly NumberedFailover[], count: number): string[] {
  if (attempts.length === 0) return [];
  const rankOf = ({ isImported, failover }: NumberedFailover) =>
    (isImported ? 0 : 2) + (failover.outcome === 'completed' ? 0 : 1);
  const shown = [...attempts]
    .sort((a, b) => rankOf(a) - rankOf(b))
    .slice(0, count)
    .sort((a, b) => a.number - b.number);
  const [header, ...labels] = alignColumns(
    [['  #', 'Started'], ...shown.map(({ number, failover }) => [`  ${number}`, formatTime(failover.tryAt)])],
    2,
  );
  const width = Math.max(header!.length, ...labels.map(({ length }) => length)) + 2;
  const hidden = attempts.length - shown.length;
  return [
    `${header!.padEnd(width)}Failover attempt`,
    ...shown.flatMap((attempt, index) =>
      withLabelColumn(labels[index]!, wrap(attemptText(attempt), PAGE_WIDTH - width), width),
    ),
    ...(hidden > 0 ? [`  and ${formatNumber(hidden)} more (--verbose shows all)`] : []),
  ];
}

function briefNodeLines({ nodes, absent }: ImportResult): string[] {
  const namesOf = (wanted: (typeof nodes)[number]['kind']) => [
    ...new Set(
      nodes
        .filter(({ kind }) => kind === wanted)
        .map(({ name, kind, keys }) =>
          kind === 'sentinel' || keys.length === 0 ? name : `${name} (${keys[0]})`,
        ),
    ),
  ];
  return [
    ...cappedRow('Sentinel', namesOf('sentinel')),
    ...cappedRow('Redis', namesOf('server')),
    ...cappedRow('No log', absent),
  ];
}

function nodeTable({ nodes, absent }: ImportResult): string[] {
  const rows = nodes.map(({ name, kind, file, keys, events }) => [
    name,
    kind === 'sentinel' ? 'Sentinel' : 'Redis',
    keys.length === 0 ? 'unknown' : keys.map(shortKey).join(', '),
    `${pluralize(events, 'event')} in ${file}`,
  ]);
  for (const name of absent) rows.push([name, '', '', 'no log']);
  return alignColumns([['Node', 'Type', 'ID or address', 'Log'], ...rows], 2).map((line) => `  ${line}`);
}

/** Shortens a 40-digit Sentinel id to its first 8 digits; addresses stay unchanged. */
function shortKey(key: string): string {
  return /^[0-9a-f]{40}$/.test(key) ? key.slice(0, 8) : key;
}

function skippedItems({ unrecognised, unstamped, belowLevel, outsideWindow }: ImportResult): string[] {
  return [
    ...(unrecognised.length > 0 ? [pluralize(lineCount(unrecognised), 'unrecognised line')] : []),
    ...(unstamped.length > 0 ? [`${pluralize(lineCount(unstamped), 'line')} without a Redis timestamp`] : []),
    ...(belowLevel > 0 ? [pluralize(belowLevel, 'verbose or debug event')] : []),
    ...(outsideWindow > 0 ? [`${pluralize(outsideWindow, 'event')} outside the selected time range`] : []),
  ];
}

function assumesRow(
  { zero, nodes, document }: ImportResult,
  { offsetsMs, maxLines }: ImportSummaryOptions,
): string[] {
  const offsets = [...offsetsMs].map(([log, ms]) => `${log} by ${ms < 0 ? '' : '+'}${formatNumber(ms)} ms`);
  const shifted =
    maxLines !== null && offsets.length > MAX_LISTED_OFFSETS ? `${offsets.length} logs` : formatList(offsets);
  const clocks = `synchronised clocks${offsets.length === 0 ? '' : ` after shifting ${shifted}`}`;
  const items = [
    zero.zone,
    ...(nodes.length > 1 || offsets.length > 0 ? [clocks] : []),
    ...(document.logs?.assumptions ?? []),
  ];
  return (maxLines === null ? labelledRow : cappedRow)('Assumes', items);
}

function nextItems(attempts: readonly NumberedFailover[], { out, maxLines }: ImportSummaryOptions): string[] {
  return [
    ...(out === null
      ? ['--out run.json (save the run result for explain and lab)']
      : ['explain', 'lab'].map((command) => `sentinelsim ${command} ${shellQuote(out)}`)),
    ...(attempts.filter(({ isImported }) => isImported).length > 1 ? ['--failover N (one attempt)'] : []),
    ...(maxLines === null ? [] : ['--verbose']),
  ];
}

export function importSummaryText(result: ImportResult, options: ImportSummaryOptions): string {
  const { nodes, zero, firstStamp, lastStamp, document } = result;
  const { out, maxLines } = options;
  const paint = createPaint(options.colour);
  const attempts = attemptsOf(result);
  const facts = [
    ...labelledRow('Logs', [
      `${pluralize(nodes.length, 'log')}, ${firstStamp} to ${lastStamp}`,
      `${pluralize(document.events.length, 'event')} imported`,
    ]),
    ...(maxLines === null ? [] : briefNodeLines(result)),
    ...labelledRow('Time 0', [`${zero.stamp} (${zero.reason})`]),
    ...labelledRow('Skipped', skippedItems(result)),
    ...labelledRow('Saved', out === null ? [] : [out]),
  ];
  const linesWith = (count: number) =>
    [
      [
        ...wrap(switchVerdict(result) ?? verdictText(attempts), PAGE_WIDTH).map((line) => paint.bold(line)),
        ...missingLeaderLines(result),
      ],
      count === 0 ? [] : attemptLines(attempts, count),
      maxLines === null ? nodeTable(result) : [],
      facts,
      [...assumesRow(result, options), ...nextRow(nextItems(attempts, options))],
    ]
      .filter((section) => section.length > 0)
      .flatMap((section, index) => (index === 0 ? section : ['', ...section]));
  if (maxLines === null) return linesWith(attempts.length).join('\n');
  let count = Math.min(attempts.length, MAX_ATTEMPTS);
  while (count > 0 && linesWith(count).length > maxLines) count--;
  return linesWith(count).join('\n');
}
