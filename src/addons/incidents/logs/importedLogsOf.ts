/** Builds the part of a run result that says what the logs cover, and what is known of their lines. */

import { memoize } from 'es-toolkit';
import type { ImportedLine, ImportedLogs, ImportedNodeInfo } from '../../../domain/runResult/importedLogs.ts';
import { shownMessage } from '../../../domain/secrets/shownMessage.ts';
import { formatNumber, pluralize } from '../../../util/text/format.ts';
import { addressKey } from './address.ts';
import type { Identities } from './identifySources.ts';
import { type LogSource, lineCount, type ParsedLogs, type PlacedLine, sourceLabel } from './logSources.ts';
import type { MentionedNodes } from './mentionedNodes.ts';
import type { LogNodeNames } from './nodeNames.ts';
import { parseSentinelLine } from './sentinelLines.ts';
import { parseServerLine } from './serverLines.ts';
import type { LogTimeline } from './timeline.ts';
import type { TimeWindow } from './timeWindow.ts';

export interface ImportState {
  readonly parsed: ParsedLogs;
  readonly mentioned: MentionedNodes;
  readonly identities: Identities;
  readonly names: LogNodeNames;
  readonly timeline: LogTimeline;
  readonly window: TimeWindow;
}

export function importedLogsOf(state: ImportState): ImportedLogs {
  const { parsed, timeline, window } = state;
  const isInWindow = ({ t }: ImportedLine) =>
    t >= window.fromMs - window.zeroMs && t < window.toMs - window.zeroMs;
  const lines = [
    ...parsed.sources.flatMap((source) => linesOf(state, source)),
    ...parsed.loose.map((line) => looseLineOf(state, line)),
  ];
  return {
    zeroLocalMs: window.zeroMs + timeline.zoneMin * 60_000,
    nodes: nodesOf(state),
    lines: lines.filter(isInWindow).sort((a, b) => a.t - b.t || byPlaceIfLoose(a, b)),
    notUnderstood: lineCount(parsed.unrecognised) + lineCount(parsed.unstamped),
    assumptions: assumptionsOf(state),
  };
}

/** A loose line has the time of its neighbour, and stays on its side of it. */
function byPlaceIfLoose(a: ImportedLine, b: ImportedLine): number {
  return a.file === b.file && !(a.isStamped && b.isStamped) ? a.line - b.line : 0;
}

function clockOf({ timeline, window }: ImportState, source: LogSource): (localMs: number) => number {
  return (localMs) => localMs + timeline.shiftsMs.get(source)! - window.zeroMs;
}

function linesOf(state: ImportState, source: LogSource): ImportedLine[] {
  const timeOf = clockOf(state, source);
  const node = state.names.sourceName(source);
  const shown = memoize(shownMessage);
  return source.lines.map(({ localMs, spanMs, role, mark, text, line, count }) => ({
    t: timeOf(localMs + Math.min(0, spanMs)),
    node,
    role: source.kind === 'sentinel' ? 'X' : role,
    text: shown(text),
    isStamped: localMs !== 0,
    file: source.file,
    line,
    count,
    lastT: timeOf(localMs + Math.max(0, spanMs)),
    ...(mark === '#' &&
      (source.kind === 'sentinel' ? parseSentinelLine(text) : parseServerLine({ role, text })) === null && {
        isUnknownWarning: true,
      }),
  }));
}

/** A level or an exception, as programs write them. A sentence of the reporter has neither. */
const OTHER_ERROR =
  /\b(?:ERROR|FATAL|WARN(?:ING)?)\b|level=(?:error|warn)|\w(?:Error|Exception)\b:|^(?:Error|panic): /;

function looseLineOf(state: ImportState, loose: PlacedLine): ImportedLine {
  const { source, neighbour, isOutput, origin, text, file, line, count } = loose;
  const t = source === null || neighbour === null ? 0 : clockOf(state, source)(neighbour.localMs);
  const name = source === null ? sourceLabel(loose) : state.names.sourceName(source);
  const node = isOutput || (source !== null && origin !== '') ? name : '';
  const role = node !== '' && source?.kind === 'sentinel' ? 'X' : '?';
  return {
    t,
    node,
    role,
    text: shownMessage(text),
    isStamped: false,
    file,
    line,
    count,
    lastT: t,
    ...(OTHER_ERROR.test(text) && { isUnknownWarning: true }),
  };
}

function loggedNode(state: ImportState, source: LogSource): ImportedNodeInfo {
  const { names, identities, mentioned, window } = state;
  const { kind, file, lines, gaps, version, isMixed } = source;
  const { keys = [], assumption = '' } = identities.get(source) ?? {};
  const timeOf = clockOf(state, source);
  const fromT = Math.max(timeOf(lines[0]!.localMs), window.fromMs - window.zeroMs);
  const toT = Math.min(timeOf(lines.at(-1)!.localMs), window.toMs - window.zeroMs);
  const ids = kind === 'sentinel' ? keys : [];
  return {
    name: names.sourceName(source),
    kind,
    addresses:
      kind === 'server' ? keys : ids.flatMap((id) => mentioned.sentinels.get(id) ?? []).map(addressKey),
    ids,
    assumption,
    log: {
      file,
      fromT: Math.min(fromT, toT),
      toT,
      gaps: gaps.map(([from, to]) => [timeOf(from), timeOf(to)] as const).sort((a, b) => a[0] - b[0]),
      version,
      isMixed,
    },
  };
}

function nodesOf(state: ImportState): ImportedNodeInfo[] {
  const { parsed, mentioned, names } = state;
  const logged = parsed.sources.map((source) => loggedNode(state, source));
  const present = new Set(logged.map(({ name }) => name));
  const unlogged = { assumption: '', log: null };
  const others: ImportedNodeInfo[] = [
    ...[...mentioned.data].map(
      ([key, address]) =>
        ({ name: names.dataName(address), kind: 'server', addresses: [key], ids: [], ...unlogged }) as const,
    ),
    ...[...mentioned.sentinels].map(
      ([id, addresses]) =>
        ({
          name: names.sentinelName(id),
          kind: 'sentinel',
          addresses: addresses.map(addressKey),
          ids: [id],
          ...unlogged,
        }) as const,
    ),
  ];
  return [...logged, ...others.filter(({ name }) => !present.has(name))];
}

function assumptionsOf({ parsed, names, timeline }: ImportState): string[] {
  const { sources, duplicates, cutOff, summarised, isNewestFirst } = parsed;
  const counted = (count: number, noun: string, what: string) =>
    count === 0 ? [] : [`${pluralize(count, noun)} ${what}`];
  return [
    ...sources.flatMap((source) => {
      const { file, assumedFromLine, isMixed } = source;
      const name = names.sourceName(source);
      const minutes = timeline.movedMin.get(source);
      return [
        ...(assumedFromLine === null ? [] : [`the excerpt at ${file}:${assumedFromLine} is also of ${name}`]),
        ...(isMixed
          ? [
              `${name} has the lines of several ${source.kind === 'sentinel' ? 'Sentinels' : 'servers'}, which cannot be told apart`,
            ]
          : []),
        ...(minutes === undefined
          ? []
          : [`${name} is in another time zone, moved by ${formatNumber(minutes / 60)} h`]),
      ];
    }),
    ...(isNewestFirst ? ['newest line first'] : []),
    ...counted(duplicates, 'duplicate line', 'removed'),
    ...counted(cutOff, 'line', 'cut off'),
    ...counted(summarised, 'repeated line', 'only counted (--from and --to keep a range whole)'),
  ];
}
