/** The full resyncs in logs. The replica's log shows what it loaded, and the master's why it refused a partial one. */
import type { ImportedLine } from '../../../../domain/runResult/importedLogs.ts';
import type { FullResync } from '../../../../domain/runResult/runDocument.ts';
import { MASTER_NAMED, STARTING, SYNCED } from './history.ts';

export interface LoggedResync {
  /** The address of the other server. */
  readonly peer: string | undefined;
  readonly request: ImportedLine;
  /** The line that shows that the resync is full. */
  readonly line: ImportedLine;
  /** Absent if this log does not tell. */
  readonly cause: FullResync['cause'] | undefined;
  /** A lower bound of the replication stream that the replica had and the master lacked. */
  readonly aheadBytes: number;
  /** Set in the replica's log, if it lost its link and connected to the same address again. */
  readonly isReconnection?: boolean;
  /** Set in the replica's log, if it has not been in sync since it loaded its AOF. */
  readonly isAfterAofLoad?: boolean;
  /** Redis logs it since version 7. */
  loaded?: { readonly line: ImportedLine; readonly keys: number };
  done?: ImportedLine;
}

export const SERVED = /^Synchronization with .* succeeded/;
export const PARTIAL_SERVED = /^Partial resync.* from .* accepted/;
export const BUFFER_FULL = /^Client .*(?:flags=\w*S|cmd=p?sync).* for overcoming of output buffer limits/;

const REFUSALS: readonly (readonly [RegExp, FullResync['cause']])[] = [
  [/^Full resync requested by/, 'no-history'],
  [/^Partial resynchronization not accepted: (?:Replication ID|Runid) mismatch/, 'id-mismatch'],
  [/^Partial resynchronization not accepted: Requested offset/, 'second-id-too-far'],
  [/^Unable to partial resync with .* for lack of backlog/, 'outside-backlog'],
];

/** The full resyncs that a server gave to its replicas. */
export function servedResyncsOf(lines: readonly ImportedLine[]): LoggedResync[] {
  const resyncs: LoggedResync[] = [];
  const open = new Map<string | undefined, LoggedResync>();
  const dropped = new Set<string | undefined>();
  // Redis 8 and Valkey 8 can send the RDB over a second connection, which asks for the same resync again.
  const awaitsRdbChannel = new Set<string | undefined>();
  let request: ImportedLine | undefined;
  const peerOf = ({ text }: ImportedLine) => /(?:replica|slave|request from) (\S+:\d+)/i.exec(text)?.[1];
  for (const [index, line] of lines.entries()) {
    const { text } = line;
    const cause = REFUSALS.find(([pattern]) => pattern.test(text))?.[1];
    if (STARTING.test(text)) for (const each of [open, dropped, awaitsRdbChannel]) each.clear();
    else if (/is capable of (?:rdb|dual) channel/.test(text)) awaitsRdbChannel.add(peerOf(line));
    else if (PARTIAL_SERVED.test(text)) dropped.delete(peerOf(line));
    else if (text.endsWith('asks for synchronization')) request = line;
    else if (BUFFER_FULL.test(text)) dropped.add(peerOf(lines[index + 1] ?? line));
    else if (SERVED.test(text)) {
      const resync = open.get(peerOf(line)) ?? open.get(undefined);
      if (resync) resync.done ??= line;
    } else if (cause) {
      const peer = peerOf(line) ?? (request && peerOf(request));
      if (awaitsRdbChannel.delete(peer) && cause === 'no-history') continue;
      const [, asked = 0, available = 0] = /was (\d+), but I can reply up to (\d+)/.exec(text) ?? [];
      resyncs.push({
        peer,
        request: request ?? line,
        line,
        cause: dropped.delete(peer) ? 'hard-limit' : cause,
        aheadBytes: Number(asked) - Number(available),
      });
      open.set(peer, resyncs.at(-1)!);
      request = undefined;
    }
  }
  return resyncs;
}

const REQUEST =
  /^Trying a partial resynchronization \(request (\w+):(\d+)|^Partial resynchronization not possible/;

/** With a second connection for the RDB, the replica logs no ID and no offset. */
const OFFER = /^Full resync from \w+: (\w+):(\d+)|PSYNC is not possible, initialize RDB channel/;

/** The full resyncs that a server got from its masters. */
export function receivedResyncsOf(lines: readonly ImportedLine[]): LoggedResync[] {
  const resyncs: LoggedResync[] = [];
  let peer: string | undefined;
  let isReconnection = false;
  let isAfterAofLoad = false;
  let request: ImportedLine | undefined;
  let open: LoggedResync | undefined;
  for (const line of lines) {
    const { text } = line;
    const named = MASTER_NAMED.exec(text)?.[1];
    const isRedirected = /^(?:REPLICAOF|SLAVE OF) /.test(text) || (peer && named && named !== peer);
    if (isRedirected || STARTING.test(text)) isReconnection = false;
    else if (/^Connection with (?:master|primary) lost/.test(text)) isReconnection = true;
    if (text.startsWith('DB loaded from append only file')) isAfterAofLoad = true;
    else if (STARTING.test(text) || SYNCED.test(text) || SERVED.test(text)) isAfterAofLoad = false;
    if (named) [peer, open] = [named, undefined];
    const offer = OFFER.exec(text);
    const keys = /^Done loading RDB, keys loaded: (\d+)/.exec(text)?.[1];
    if (STARTING.test(text)) open = undefined;
    else if (REQUEST.test(text)) request = line;
    else if (offer) {
      const [, id, offset = 0] = REQUEST.exec(request?.text ?? '') ?? [];
      const cause = request && !id ? 'no-history' : id && id === offer[1] ? 'outside-backlog' : undefined;
      const aheadBytes = cause || !offer[2] ? 0 : Math.max(0, Number(offset) - 1 - Number(offer[2]));
      open = { peer, request: request ?? line, line, cause, aheadBytes, isReconnection, isAfterAofLoad };
      resyncs.push(open);
      request = undefined;
    } else if (open && keys) open.loaded ??= { line, keys: Number(keys) };
    else if (open && SYNCED.test(text)) open.done ??= line;
  }
  return resyncs;
}
