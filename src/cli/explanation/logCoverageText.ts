/** The times and the footer rows of an explanation of imported logs. */
import type { Explanation, LogCoverage } from '../../explain/explanation.ts';
import { formatLogTimestamp } from '../../util/text/calendar.ts';
import { formatTime, pluralize } from '../../util/text/format.ts';
import { cappedRow, labelledRow } from '../footer.ts';

/** Formats the time of a step. */
export type TimeFormatter = (ms: number) => string;

/** The year is left out, because many logs have none. */
function dayAndTime(localMs: number): readonly [string, string] {
  const stamp = formatLogTimestamp(Math.min(Math.max(localMs, 0), Date.UTC(9999, 0)));
  return [stamp.slice(0, 6), stamp.slice(12)];
}

/** Steps of logs have the time of their line, so that the reader can find it. */
export function clockOf({ logs }: Explanation): TimeFormatter {
  if (logs === undefined) return formatTime;
  const { zeroLocalMs, from, until } = logs;
  if (zeroLocalMs === null) return () => '';
  const isOneDay =
    until - from < 86_400_000 && dayAndTime(zeroLocalMs + from)[0] === dayAndTime(zeroLocalMs + until)[0];
  return (ms) => {
    const [day, time] = dayAndTime(zeroLocalMs + ms);
    return isOneDay ? time : `${day} ${time.slice(0, 8)}`;
  };
}

function periodText({ zeroLocalMs, from, until }: LogCoverage): string {
  if (zeroLocalMs === null) return 'no timestamps';
  const [firstDay, first] = dayAndTime(zeroLocalMs + from);
  const [lastDay, last] = dayAndTime(zeroLocalMs + until);
  return `${firstDay} ${first.slice(0, 8)} to ${lastDay === firstDay ? '' : `${lastDay} `}${last.slice(0, 8)}`;
}

export function coverageRows({ logs, replies }: Explanation, isVerbose: boolean): string[] {
  const row = (label: string, items: readonly string[], maxLines: number) =>
    isVerbose ? labelledRow(label, items) : cappedRow(label, items, maxLines);
  const unread = logs?.notUnderstood ? [`${pluralize(logs.notUnderstood, 'line')} not understood`] : [];
  return [
    ...row('Logs', logs ? [periodText(logs), ...unread, ...logs.nodes] : [], 1),
    ...row('No log', logs?.absent ?? [], 1),
    ...row(
      'Replies',
      replies ? [...(replies.takenAt === null ? [] : [replies.takenAt]), ...replies.nodes] : [],
      1,
    ),
    ...row('Assumes', [...(logs?.assumptions ?? []), ...(replies?.assumptions ?? [])], 3),
  ];
}
