/** The table of write downtime and lost writes under three faults, with one row per client library. */

import {
  CLIENT_FAULT_NAMES,
  CLIENT_FAULTS,
  type ClientFault,
} from '../../experiment/runner/clientOutcomes.ts';
import { formatDowntime } from '../../util/text/format.ts';
import type { Paint } from '../../util/text/terminalColours.ts';
import { PAGE_WIDTH, wrap } from '../../util/text/wrap.ts';
import { clientOutcomeText } from '../../verdict/clientFailures.ts';
import type { Forecast, Forecasts } from '../../verdict/clients/libraryForecasts.ts';
import { moreLineFor, RANK, type ScreenSection } from './screenLayout.ts';

const COLUMN_GAP = 2;
/** Longer names, such as those with options, get their own line above their figures. */
const MAX_NAME_WIDTH = 26;
/** In a narrower last column, the recommended options go below their row. */
const MIN_OPTIONS_WIDTH = 36;

function fixText({ fix, recoversPromptly, evidence, loginProblem }: Forecast): string {
  if (loginProblem !== null) return `none; it ${loginProblem}`;
  const basis = evidence === 'recorded' ? 'tested with the real library' : 'modelled from its source code';
  if (fix !== null)
    return `${fix.text} (the longest downtime was then ${formatDowntime(fix.waitMs)}; ${basis})`;
  return recoversPromptly
    ? `no change is needed${evidence === 'recorded' ? '' : ` (${basis})`}`
    : 'none was found that helps';
}

export function clientLibrarySection(
  { master, isPod, isOneOfSeveral, forecasts, writesPerSecond, seed }: Forecasts,
  paint: Paint,
  isVerbose: boolean,
): ScreenSection {
  const titleOf = ({ title, podTitle = title }: ClientFault) => (isPod ? podTitle : title);
  const titles = ['Client', ...CLIENT_FAULT_NAMES.map((fault) => titleOf(CLIENT_FAULTS[fault]))];
  const rows = forecasts.map(({ name, outcomes }) => [
    name.length > MAX_NAME_WIDTH ? '' : name,
    ...CLIENT_FAULT_NAMES.map((fault) => clientOutcomeText(outcomes[fault])),
  ]);
  const widths = titles.map(
    (title, column) => Math.max(title.length, ...rows.map((row) => row[column]!.length)) + COLUMN_GAP,
  );
  const formatRow = (cells: readonly string[]) =>
    cells.map((cell, column) => cell.padEnd(widths[column]!)).join('');
  const tableWidth = formatRow(titles).length;
  const isBeside = PAGE_WIDTH - tableWidth >= MIN_OPTIONS_WIDTH;
  const entries = forecasts.map((forecast, index) => {
    const row = rows[index]!;
    const options = isBeside
      ? wrap(fixText(forecast), PAGE_WIDTH - tableWidth).map(
          (text, line) => (line === 0 ? formatRow(row) : ' '.repeat(tableWidth)) + text,
        )
      : [
          formatRow(row).trimEnd(),
          ...wrap(`Recommended options: ${fixText(forecast)}`, PAGE_WIDTH - 2).map((text) => `  ${text}`),
        ];
    const nameLines = row[0] === '' ? wrap(forecast.name, PAGE_WIDTH) : [];
    // The figures of pods can fill the screen, which would leave a heading without a row.
    return { lines: [...nameLines, ...options], rank: isPod && index === 0 ? RANK.always : RANK.failure };
  });
  const method = isVerbose
    ? ` Measured at ${writesPerSecond} writes/s. A single acknowledged write does not end the downtime.`
    : '';
  const caption = `Write downtime and lost writes when ${isOneOfSeveral ? master : 'the master'} fails (one run per fault, seed ${seed}; varies by seed).${method}`;
  const heading = [
    ...wrap(caption, PAGE_WIDTH),
    paint.dim(`${formatRow(titles)}${isBeside ? 'Recommended options' : ''}`.trimEnd()),
  ];
  return { heading, entries, moreLine: moreLineFor('client', 0) };
}
