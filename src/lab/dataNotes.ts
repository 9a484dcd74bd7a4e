/** Sentences about the servers' data at one instant: what was discarded, and what has no second copy. */
import type { DataSnapshot, StreamPart } from '../explain/trace/serverData.ts';
import { formatList, formatTimeRange, pluralize } from '../util/text/format.ts';

type ServersData = readonly (DataSnapshot & { readonly name: string })[];

/** A shorter lead over the replicas is the ordinary delay of replication. */
const MIN_LEAD_MS = 500;

const isHeld = ({ status }: StreamPart) => status === 'held';
const countOf = (parts: readonly StreamPart[]) => parts.reduce((sum, { count }) => sum + count, 0);
const endOf = (parts: readonly StreamPart[]) => Math.max(...parts.map(({ to }) => to));

function writesText(parts: readonly StreamPart[]): string {
  const clients = formatList([...new Set(parts.flatMap((part) => part.clients))]);
  const times = formatTimeRange(parts[0]!.from, endOf(parts));
  return `${pluralize(countOf(parts), 'acknowledged write')} (sent by ${clients}, ${times})`;
}

export function discardsOf({ initial, parts }: DataSnapshot): string[] {
  return [...new Set([initial, ...parts].map(({ status }) => status))].flatMap((cause) => {
    const writes = parts.filter(({ status }) => status === cause);
    const items = [
      ...(initial.status === cause && initial.count > 0 ? [pluralize(initial.count, 'initial key')] : []),
      ...(writes.length > 0 ? [writesText(writes)] : []),
    ];
    return cause === 'held' || items.length === 0 ? [] : `discarded ${formatList(items)} in a ${cause}`;
  });
}

function unreplicatedNotes(servers: ServersData): string[] {
  return servers.flatMap((server) => {
    const isOffline = server.keys === null;
    const accepted = ({ parts }: DataSnapshot) => parts.filter(({ master }) => master === server.name);
    const own = accepted(server).filter(isHeld);
    const copies = servers.filter((each) => each !== server).flatMap(accepted);
    // The note on an offline server is about the past, so a discarded copy counts too.
    const copiedTo = endOf(isOffline ? copies : copies.filter(isHeld));
    const later = own.filter(({ to }) => to > copiedTo);
    if (later.length === 0) return [];
    const from = Math.max(copiedTo, later[0]!.from);
    return endOf(later) - from < MIN_LEAD_MS
      ? []
      : `Only ${server.name} ${isOffline ? 'had' : 'has'} the writes that it acknowledged from ${formatTimeRange(from, endOf(later))}.`;
  });
}

export function dataNotesOf(servers: ServersData): string[] {
  const namesByText = new Map<string, string[]>();
  for (const server of servers)
    for (const text of discardsOf(server))
      namesByText.set(text, [...(namesByText.get(text) ?? []), server.name]);
  return [
    ...[...namesByText].map(([text, names]) => `${formatList(names)} ${text}.`),
    ...unreplicatedNotes(servers),
  ];
}
