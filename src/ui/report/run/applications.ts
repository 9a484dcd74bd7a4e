/** What applications see of a failover, a line for each client library. */

import type { Forecast, Forecasts } from '../../../analysis/clients/forecast.ts';
import { FAULT_NAMES, FAULTS, type Outcome } from '../../../experiment/runner/clientOutcomes.ts';
import { list, roughly, thousands } from '../../../util/text/numbers.ts';
import type { Paint } from '../../../util/text/paint.ts';
import { PAGE_WIDTH, wrap } from '../../../util/text/wrap.ts';

const BETWEEN_COLUMNS = 3;
const MOST_ROWS = 4;
/** A longer name, as one with options is, stands above its figures. */
const LONGEST_NAME = 24;
/** A fifteenth unanswered retransmission is the last: Linux gives a connection up after 924 s at least. */
const KERNEL_GIVES_UP = 'over 15 min';

function waitText(ms: number): string {
  return ms < 9_950 ? roughly(ms) : `${Math.round(ms / 1000)} s`;
}

function outcomeText({ end, waitMs, lost }: Outcome): string {
  if (end === 'gone') return 'gone with it';
  if (end === 'forsaken') return KERNEL_GIVES_UP;
  const wait = end === 'waits' ? `over ${waitText(waitMs)}` : waitText(waitMs);
  return lost === 0 ? wait : `${wait}, ${thousands(lost)} lost`;
}

function mendText({ mend }: Forecast): string {
  return mend === null ? '' : `${mend.text} (then ${waitText(mend.waitMs)})`;
}

/** Libraries that nobody is known to use here and that need nothing share a line. */
function foldable({ isOwn, isWell, outcomes }: Forecast): boolean {
  return !isOwn && isWell && Object.values(outcomes).every(({ lost }) => lost === 0);
}

/** `jedis and node-redis write again within 10 s each time.` */
function foldedText(forecasts: readonly Forecast[]): string {
  const waits = forecasts.flatMap(({ outcomes }) => Object.values(outcomes).map(({ waitMs }) => waitMs));
  const names = list(forecasts.map(({ name }) => name));
  const verb = forecasts.length === 1 ? 'writes' : 'write';
  return `${names} ${verb} again within ${Math.ceil(Math.max(...waits) / 1000)} s each time`;
}

function legendText(hasLost: boolean, isMended: boolean, writesPerSecond: number): string {
  return [
    'the longest wait for writes (a lone acknowledged one does not end it)',
    ...(hasLost ? [`, and how many acknowledged ones (${writesPerSecond} a second) are lost`] : []),
    ...(isMended ? ['; “then”: the longest of the three with that set'] : []),
  ].join('');
}

export function applicationsText(
  { master, isOneOfSeveral, forecasts: all, writesPerSecond }: Forecasts,
  paint: Paint,
): string[] {
  const folded = all.length > MOST_ROWS ? all.filter(foldable) : [];
  const forecasts = all.filter((forecast) => !folded.includes(forecast));
  const mends = forecasts.map(mendText);
  const titles = [
    isOneOfSeveral ? `writes to ${master}` : 'your application',
    ...FAULT_NAMES.map((fault) => FAULTS[fault].title),
  ];
  const rows = forecasts.map(({ name, outcomes }) => [
    name.length > LONGEST_NAME ? '' : name,
    ...FAULT_NAMES.map((fault) => outcomeText(outcomes[fault])),
  ]);
  const widths = titles.map(
    (title, column) => Math.max(title.length, ...rows.map((row) => row[column]!.length)) + BETWEEN_COLUMNS,
  );
  const line = (cells: readonly string[]) =>
    cells.map((cell, column) => cell.padEnd(widths[column]!)).join('');
  const left = widths.reduce((sum, width) => sum + width, 0);
  const hasLost = forecasts.some(({ outcomes }) => FAULT_NAMES.some((fault) => outcomes[fault].lost > 0));
  const isMended = mends.some((text) => text !== '');
  return [
    paint.dim(`${line(titles)}${isMended ? 'to set' : ''}`.trimEnd()),
    ...rows.flatMap((row, place) => {
      const [first = '', ...more] = wrap(mends[place]!, PAGE_WIDTH - left);
      const above = row[0] === '' ? wrap(forecasts[place]!.name, PAGE_WIDTH) : [];
      return [...above, `${line(row)}${first}`.trimEnd(), ...more.map((text) => ' '.repeat(left) + text)];
    }),
    ...(folded.length === 0 ? [] : wrap(foldedText(folded), PAGE_WIDTH)),
    ...wrap(legendText(hasLost, isMended, writesPerSecond), PAGE_WIDTH).map(paint.dim),
  ];
}
