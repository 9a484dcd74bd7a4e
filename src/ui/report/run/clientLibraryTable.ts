/** The table that shows what applications see during a failover, with one row per client library. */

import type { Forecast, Forecasts } from '../../../analysis/clients/libraryForecasts.ts';
import {
  CLIENT_FAULT_NAMES,
  CLIENT_FAULTS,
  type ClientOutcome,
} from '../../../experiment/runner/clientOutcomes.ts';
import { formatList, formatNumber, formatRoughTime } from '../../../util/text/format.ts';
import type { Paint } from '../../../util/text/terminalColours.ts';
import { PAGE_WIDTH, wrap } from '../../../util/text/wrap.ts';

const COLUMN_GAP = 3;
const MAX_ROWS = 4;
/** Longer names, such as those with options, get their own line above their figures. */
const MAX_NAME_WIDTH = 24;
/** Linux drops a connection after 15 unanswered retransmissions, which takes at least 924 s. */
const TCP_TIMEOUT_TEXT = 'over 15 min';

function waitText(ms: number): string {
  return ms < 9_950 ? formatRoughTime(ms) : `${Math.round(ms / 1000)} s`;
}

function outcomeText({ end, waitMs, lost }: ClientOutcome): string {
  if (end === 'gone') return 'gone with it';
  if (end === 'forsaken') return TCP_TIMEOUT_TEXT;
  const wait = end === 'waits' ? `over ${waitText(waitMs)}` : waitText(waitMs);
  return lost === 0 ? wait : `${wait}, ${formatNumber(lost)} lost`;
}

function fixText({ fix }: Forecast): string {
  return fix === null ? '' : `${fix.text} (then ${waitText(fix.waitMs)})`;
}

/**
 * True for a library that the deployment is not known to use, that recovers promptly and that loses no
 * writes. Such libraries share one line of the table.
 */
function isCollapsible({ isOwn, recoversPromptly, outcomes }: Forecast): boolean {
  return !isOwn && recoversPromptly && Object.values(outcomes).every(({ lost }) => lost === 0);
}

/** Such as `jedis and node-redis write again within 10 s each time`. */
function collapsedText(forecasts: readonly Forecast[]): string {
  const waits = forecasts.flatMap(({ outcomes }) => Object.values(outcomes).map(({ waitMs }) => waitMs));
  const names = formatList(forecasts.map(({ name }) => name));
  const verb = forecasts.length === 1 ? 'writes' : 'write';
  return `${names} ${verb} again within ${Math.ceil(Math.max(...waits) / 1000)} s each time`;
}

function legendText(hasLost: boolean, hasFixes: boolean, writesPerSecond: number): string {
  return [
    'the longest wait for writes (a lone acknowledged one does not end it)',
    ...(hasLost ? [`, and how many acknowledged ones (${writesPerSecond} a second) are lost`] : []),
    ...(hasFixes ? ['; “then”: the longest of the three with that set'] : []),
  ].join('');
}

export function clientLibraryTable(
  { master, isOneOfSeveral, forecasts: all, writesPerSecond }: Forecasts,
  paint: Paint,
): string[] {
  const collapsed = all.length > MAX_ROWS ? all.filter(isCollapsible) : [];
  const forecasts = all.filter((forecast) => !collapsed.includes(forecast));
  const fixes = forecasts.map(fixText);
  const titles = [
    isOneOfSeveral ? `writes to ${master}` : 'your application',
    ...CLIENT_FAULT_NAMES.map((fault) => CLIENT_FAULTS[fault].title),
  ];
  const rows = forecasts.map(({ name, outcomes }) => [
    name.length > MAX_NAME_WIDTH ? '' : name,
    ...CLIENT_FAULT_NAMES.map((fault) => outcomeText(outcomes[fault])),
  ]);
  const widths = titles.map(
    (title, column) => Math.max(title.length, ...rows.map((row) => row[column]!.length)) + COLUMN_GAP,
  );
  const formatRow = (cells: readonly string[]) =>
    cells.map((cell, column) => cell.padEnd(widths[column]!)).join('');
  const tableWidth = widths.reduce((sum, width) => sum + width, 0);
  const hasLost = forecasts.some(({ outcomes }) =>
    CLIENT_FAULT_NAMES.some((fault) => outcomes[fault].lost > 0),
  );
  const hasFixes = fixes.some((text) => text !== '');
  return [
    paint.dim(`${formatRow(titles)}${hasFixes ? 'to set' : ''}`.trimEnd()),
    ...rows.flatMap((row, index) => {
      const [first = '', ...more] = wrap(fixes[index]!, PAGE_WIDTH - tableWidth);
      const nameLines = row[0] === '' ? wrap(forecasts[index]!.name, PAGE_WIDTH) : [];
      return [
        ...nameLines,
        `${formatRow(row)}${first}`.trimEnd(),
        ...more.map((text) => ' '.repeat(tableWidth) + text),
      ];
    }),
    ...(collapsed.length === 0 ? [] : wrap(collapsedText(collapsed), PAGE_WIDTH)),
    ...wrap(legendText(hasLost, hasFixes, writesPerSecond), PAGE_WIDTH).map(paint.dim),
  ];
}
