/** Formats the text summary that `import` prints about the logs it read. */

import type { RunFailover } from '../../../domain/runResult/runDocument.ts';
import type { ImportResult } from '../../../input/logs/importLogs.ts';
import { alignColumns } from '../../../util/text/columns.ts';
import { formatMs, formatTime, pluralize } from '../../../util/text/format.ts';

const MAX_FAILOVERS = 20;

/** Formats the summary. `savedLines` says where the run result was written, or how to save it. */
export function importSummaryText(result: ImportResult, savedLines: readonly string[]): string {
  const { nodes, zero, firstStamp, lastStamp, document } = result;
  const logs = `${pluralize(nodes.length, 'log')}, ${pluralize(document.events.length, 'event')}`;
  const sections = [
    [
      `imported  ${logs}, ${firstStamp} to ${lastStamp} (${zero.zone})`,
      `time zero ${zero.stamp}, ${zero.reason}; --zero sets another`,
    ],
    nodeLines(result),
    failoverLines(result),
    omittedLines(result),
    savedLines.map((line, index) => `${(index === 0 ? 'document' : '').padEnd(10)}${line}`),
  ];
  return sections
    .filter((lines) => lines.length > 0)
    .map((lines) => lines.join('\n'))
    .join('\n\n');
}

function nodeLines({ nodes, absent }: ImportResult): string[] {
  const rows = nodes.map(({ name, kind, file, keys, events }) => [
    name,
    kind === 'sentinel' ? 'Sentinel' : 'Redis',
    keys.length === 0 ? 'not placed' : keys.map(shortKey).join(', '),
    `${pluralize(events, 'event')} of ${file}`,
  ]);
  for (const name of absent) rows.push([name, '', '', 'no log']);
  return tableLines(['node', '', 'known as', 'log'], rows);
}

/** Shortens a 40-digit Sentinel id to its first 8 digits; addresses stay unchanged. */
function shortKey(key: string): string {
  return /^[0-9a-f]{40}$/.test(key) ? key.slice(0, 8) : key;
}

function failoverLines({ failovers, document }: ImportResult): string[] {
  if (failovers.length === 0) return ['no failover was tried'];
  const includedKeys = new Set(document.failovers.map(keyOf));
  const rows = failovers.slice(0, MAX_FAILOVERS).map((failover, index) => {
    const { master, from, to, leader, epoch, outcome, tryAt } = failover;
    const mark = includedKeys.has(keyOf(failover)) ? '' : 'left out';
    const name = `${from} to ${to ?? '-'}`;
    return [
      String(index + 1),
      formatTime(tryAt),
      master,
      name,
      leader,
      String(epoch),
      outcome + durationText(failover),
      mark,
    ];
  });
  const lines = tableLines(['', 'tried at', 'master', 'failover', 'leader', 'epoch', 'outcome', ''], rows);
  const more = failovers.length - MAX_FAILOVERS;
  if (more > 0) lines.push(`and ${pluralize(more, 'more attempt')}`);
  if (failovers.length > 1 && includedKeys.size === failovers.length)
    lines.push('--failover <n> tells one of them alone');
  return lines;
}

function keyOf({ master, leader, epoch }: RunFailover): string {
  return `${master} ${leader} ${epoch}`;
}

function durationText({ tryAt, switchAt, abortedAt }: RunFailover): string {
  const end = switchAt ?? abortedAt;
  return end === null ? '' : ` after ${formatMs(end - tryAt)}`;
}

function omittedLines({ unrecognised, unstamped, belowLevel, outsideWindow }: ImportResult): string[] {
  const parts: string[] = [];
  if (unrecognised.length > 0)
    parts.push(`${pluralize(unrecognised.length, 'line')} not recognised (--verbose lists them)`);
  if (unstamped.length > 0) parts.push(`${pluralize(unstamped.length, 'line')} without Redis's stamp`);
  if (belowLevel > 0) parts.push(`${pluralize(belowLevel, 'event')} of level verbose or debug`);
  if (outsideWindow > 0)
    parts.push(`${pluralize(outsideWindow, 'event')} outside the span that was asked for`);
  return parts.map((part, index) => `${(index === 0 ? 'left out' : '').padEnd(10)}${part}`);
}

/** Formats a header and rows as aligned columns. */
function tableLines(header: readonly string[], rows: readonly (readonly string[])[]): string[] {
  return alignColumns([header, ...rows], 2);
}
