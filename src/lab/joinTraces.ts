/** Joins the traces of two consecutive parts of a run. */

import type { Trace, Track } from '../explain/trace/recordTrace.ts';
import { appendIfChanged } from './simulatorApi.ts';

function joinTracks<Snapshot>(past: Track<Snapshot>, next: Track<Snapshot>): Track<Snapshot> {
  const track = [...past];
  for (const { t, snapshot } of next) appendIfChanged(track, t, snapshot);
  return track;
}

function joinEach<Value>(
  past: Readonly<Record<string, Value>>,
  next: Readonly<Record<string, Value>>,
  join: (past: Value, next: Value) => Value,
): Record<string, Value> {
  return Object.fromEntries(
    Object.entries(next).map(([name, value]) => [name, name in past ? join(past[name]!, value) : value]),
  );
}

/** Messages, data and replication offsets grow with every write, so only those of `next` are kept. */
export function joinTraces(past: Trace, next: Trace): Trace {
  return {
    ...next,
    startMs: past.startMs,
    servers: joinEach(past.servers, next.servers, joinTracks),
    clients: joinEach(past.clients, next.clients, joinTracks),
    partitions: joinTracks(past.partitions, next.partitions),
    sentinels: joinEach(past.sentinels, next.sentinels, (before, after) =>
      joinEach(before, after, (a, b) => ({
        track: joinTracks(a.track, b.track),
        // A silence that goes on is in both.
        silences: [...new Map([...a.silences, ...b.silences])],
      })),
    ),
  };
}
