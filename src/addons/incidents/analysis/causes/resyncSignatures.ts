import {
  backlogTooSmall,
  replicaBufferLimit,
  replicationTimeout,
} from '../../../../domain/causes/replicationCauses.ts';
import type { ImportedLine } from '../../../../domain/runResult/importedLogs.ts';
import { groupBy } from '../../../../util/sorted.ts';
import { LOADED, STARTING } from '../history/history.ts';
import { BUFFER_FULL } from '../history/resyncs.ts';
import { countOf, lastTimeOf, linesMatching, masterBefore, type NodeLog } from './nodeLogs.ts';
import { anyLine, replicaLine, type Signature, type SignatureMatch } from './signature.ts';

/** Full resyncs further apart than this are separate incidents. */
const LOOP_PERIOD_MS = 3_600_000;
/** A master cannot tell a loop from a replica that restarts, so it takes more repeats. */
const MIN_REPEATS_ON_MASTER = 4;

function isLoop(lines: readonly ImportedLine[], minRepeats: number): boolean {
  const count = countOf(lines);
  return count >= minRepeats && (lastTimeOf(lines) - lines[0]!.t) / (count - 1) < LOOP_PERIOD_MS;
}

/** Full resyncs with one replication ID, so that the master stayed the same, and with no restart in between. */
function findResyncLoop(log: NodeLog): SignatureMatch[] {
  const lastStart = log.lines.findLastIndex(
    ({ text }) => STARTING.test(text) || LOADED.test(text) || /^(?:REPLICAOF|SLAVE OF) /.test(text),
  );
  const since = { lines: log.lines.slice(lastStart + 1) };
  const received = groupBy(
    linesMatching(since, /^Full resync from \w+: [0-9a-f]{40}/),
    ({ text }) => text.split(':')[1]!,
  );
  const loop = [...received.values()].find((lines) => isLoop(lines, 2));
  if (loop !== undefined) return [{ lines: loop, address: masterBefore(log, loop[0]!) }];
  const served = groupBy(linesMatching(since, /^Full resync requested by/), ({ text }) => text);
  return [...served.values()]
    .filter((lines) => isLoop(lines, MIN_REPEATS_ON_MASTER))
    .map((lines) => ({ lines }));
}

/** Each replica may need one full resync after a failover or a restart. */
function findBacklogMisses(log: NodeLog): SignatureMatch[] {
  // A replica that the master drops misses the backlog as an effect.
  if (log.lines.some(({ text }) => BUFFER_FULL.test(text))) return [];
  const misses = log.served.filter(({ cause }) => cause === 'outside-backlog');
  return [...groupBy(misses, ({ peer }) => peer).values()]
    .map((same) => same.map(({ line }) => line))
    .filter((lines) => countOf(lines) > 1)
    .map((lines) => ({ lines }));
}

export const RESYNC_SIGNATURES: readonly Signature[] = [
  {
    cause: replicaBufferLimit,
    shows: '`overcoming of output buffer limits` for a replica',
    find: anyLine(BUFFER_FULL),
  },
  {
    cause: replicationTimeout,
    shows: '`Timeout receiving bulk data`',
    find: replicaLine(/^Timeout receiving bulk data from|^Disconnecting timedout replica \(full sync\)/),
  },
  { cause: backlogTooSmall, shows: 'repeated `for lack of backlog`', find: findBacklogMisses },
  {
    title: 'a replica starts one full resync after another',
    symptom: 'resync-loop',
    shows: 'repeated `Full resync` with one replication ID or one replica',
    find: findResyncLoop,
  },
];
