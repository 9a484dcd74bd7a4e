/** The signatures of a master that restarts and stays master. */

import { masterRestarted, masterRestartedEmpty } from '../../../domain/causes/replicationCauses.ts';
import type { ImportedLine } from '../../../domain/runResult/importedLogs.ts';
import { holdsAt, MASTER_NAMED, type SentinelEvent, STARTING, spansOf } from '../history/history.ts';
import { addressOf, eventsOf, hasGap, logAt, type NodeLog } from './nodeLogs.ts';
import type { Match, Signature } from './signature.ts';

/** Replicas retry every second, so those of a restarted master ask for its data at once. */
const RECONNECT_MS = 60_000;
const HISTORY_REFUSED = /^Partial resynchronization not accepted: (?:Replication ID|Runid) mismatch/;
const LOADED = /^DB loaded from/;

const SERVED = /^Synchronization with .* succeeded/;

/** A start as master, after which the first replica that asks has a history that this server refuses. */
interface RefusingStart {
  readonly start: ImportedLine;
  readonly loaded: ImportedLine | null;
  readonly refusal: ImportedLine;
  /** The end of the full resync. Null if the log ends first. */
  served: ImportedLine | null;
}

function refusingStartsOf(log: NodeLog): RefusingStart[] {
  // A folded line may stand for a load at any later start.
  if (log.lines.some(({ text, count }) => count > 1 && LOADED.test(text))) return [];
  const starts: RefusingStart[] = [];
  let start: ImportedLine | null = null;
  let loaded: ImportedLine | null = null;
  for (const line of log.lines) {
    const { text, role, t } = line;
    const pending = starts.at(-1)?.served === null ? starts.at(-1) : undefined;
    if (STARTING.test(text) || role === 'S') {
      // No replica has copied the data of a server that stops or is demoted first.
      if (pending !== undefined) starts.pop();
      [start, loaded] = [role === 'S' ? null : line, null];
    } else if (LOADED.test(text)) loaded = line;
    else if (SERVED.test(text)) {
      if (pending !== undefined) pending.served = line;
      start = null;
    } else if (start !== null && HISTORY_REFUSED.test(text)) {
      if (t - (loaded ?? start).t < RECONNECT_MS && !hasGap(log, start.t, t))
        starts.push({ start, loaded, refusal: line, served: null });
      start = null;
    }
  }
  return starts;
}

function findRestarts(log: NodeLog, isEmpty: boolean): Match[] {
  const firstAsMasterT = log.lines.find(({ role }) => role === 'M')?.t ?? Number.POSITIVE_INFINITY;
  return refusingStartsOf(log).flatMap(({ start, loaded, refusal, served }): Match[] => {
    const ranBefore = firstAsMasterT < start.t;
    if (isEmpty !== (loaded === null) || !(ranBefore || isEmpty)) return [];
    const lines = [loaded ?? start, refusal, ...(served === null ? [] : [served])];
    // A first start, followed by REPLICAOF on another server, looks the same.
    if (!ranBefore)
      return [
        {
          lines,
          unknown: `whether ${log.node} was the master, with data, before this start. Its earlier log would settle it`,
        },
      ];
    return [
      served === null
        ? { lines, unknown: 'whether the full resync finished. The log of the replica would settle it' }
        : { lines },
    ];
  });
}

interface Rewind extends Match {
  /** Null if the log does not say, as before Redis 7. */
  keysLoaded: number | null;
  readonly lines: ImportedLine[];
}

/** A replica that reconnects to the same master, and finds a new history that is shorter than its own. */
function rewindsOf(log: NodeLog): Rewind[] {
  const rewinds: Rewind[] = [];
  let address: string | undefined;
  let hasLostLink = false;
  let asked: RegExpExecArray | null = null;
  let open: Rewind | null = null;
  for (const line of log.lines) {
    const { text } = line;
    const named = MASTER_NAMED.exec(text)?.[1] ?? address;
    const isRedirected =
      /^(?:REPLICAOF|SLAVE OF) /.test(text) || (address !== undefined && named !== address);
    if (isRedirected || STARTING.test(text)) hasLostLink = false;
    else if (/^Connection with (?:master|primary) lost/.test(text)) hasLostLink = true;
    address = named;
    asked = /^Trying a partial resynchronization \(request (\w+):(\d+)/.exec(text) ?? asked;
    const offered = /^Full resync from \w+: (\w+):(\d+)/.exec(text);
    const keys = /^Done loading RDB, keys loaded: (\d+)/.exec(text)?.[1];
    if (offered !== null) {
      const isShorter =
        asked !== null && offered[1] !== asked[1] && Number(offered[2]) + 1 < Number(asked[2]);
      open = hasLostLink && isShorter ? { lines: [line], address, keysLoaded: null } : null;
      if (open !== null) rewinds.push(open);
      asked = null;
    } else if (keys !== undefined && open !== null) {
      open.keysLoaded = Number(keys);
      open.lines.push(line);
      open = null;
    }
  }
  return rewinds;
}

function isReplicaAt(all: readonly NodeLog[], event: SentinelEvent): boolean {
  const history = logAt(all, addressOf(event))?.history ?? [];
  return spansOf(history, 'role', 'replica').some((role) => holdsAt(role, event.line.t));
}

export const RESTART_SIGNATURES: readonly Signature[] = [
  {
    cause: masterRestartedEmpty,
    shows:
      'a master starts without `DB loaded` and refuses a partial resync, or a replica loads 0 keys from it',
    find: (log) => [
      ...findRestarts(log, true),
      ...rewindsOf(log).filter(({ keysLoaded }) => keysLoaded === 0),
    ],
  },
  {
    cause: masterRestarted,
    shows: 'a master restarts with `DB loaded` and refuses a partial resync',
    find: (log) => findRestarts(log, false),
  },
  {
    title: 'the master restarted, and no failover had replaced it yet',
    symptom: 'master-restarted',
    shows: '`+reboot master`, or a full resync from the same master to a lower offset',
    find: (log, all) => [
      ...eventsOf(log, '+reboot', 'master')
        .filter((event) => !isReplicaAt(all, event))
        .map((event) => ({
          lines: [event.line],
          address: addressOf(event),
          name: event.master,
          follows:
            'LOADING is a valid reply to Sentinel, so a restart alone starts no failover. Since Redis 7.0, sentinel master-reboot-down-after-period changes that',
        })),
      ...rewindsOf(log).filter(({ keysLoaded }) => keysLoaded !== 0),
    ],
  },
];
