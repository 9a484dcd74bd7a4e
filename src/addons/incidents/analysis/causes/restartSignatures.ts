/** The signatures of a master that restarts and stays master. */

import { masterRestarted, masterRestartedEmpty } from '../../../../domain/causes/replicationCauses.ts';
import type { ImportedLine } from '../../../../domain/runResult/importedLogs.ts';
import { holdsAt, LOADED, type SentinelEvent, STARTING, spansOf } from '../history/history.ts';
import { SERVED } from '../history/resyncs.ts';
import { addressOf, eventsOf, hasGap, logAt, type NodeLog } from './nodeLogs.ts';
import type { Signature, SignatureMatch } from './signature.ts';

/** Replicas retry every second, so those of a restarted master ask for its data at once. */
const RECONNECT_MS = 60_000;

/** A start as master, after which the first replica that asks has a history that this server refuses. */
function findRestarts(log: NodeLog, all: readonly NodeLog[], isEmpty: boolean): SignatureMatch[] {
  const { history, lines, served, node } = log;
  // A folded line may stand for a load at any later start.
  if (lines.some(({ text, count }) => count > 1 && LOADED.test(text))) return [];
  const starts = spansOf(history, 'process').filter(({ line }) => STARTING.test(line.text));
  return starts.flatMap((run): SignatureMatch[] => {
    const start = run.line;
    // Since Redis 7, a master takes its replication ID from the snapshot, so its replicas are ahead instead.
    const refused = served.find(
      ({ cause, aheadBytes, line }) => (cause === 'id-mismatch' || aheadBytes > 0) && holdsAt(run, line.t),
    );
    if (refused === undefined || hasGap(log, start.t, refused.line.t)) return [];
    const { line: refusal, done } = refused;
    const isBefore = ({ t }: ImportedLine, toT = refusal.t) => t >= start.t && t <= toT;
    const loaded = lines.findLast((line) => isBefore(line) && LOADED.test(line.text));
    const ranBefore = lines.some(({ role, t }) => role === 'M' && t < start.t);
    // No replica has copied the data of a server that stops or is demoted first.
    const isCutShort =
      (!done && run !== starts.at(-1)) ||
      spansOf(history, 'role', 'replica').some(({ line }) => isBefore(line, done?.t ?? run.toT));
    const isLate =
      refusal.t - (loaded ?? start).t >= RECONNECT_MS ||
      lines.some((line) => isBefore(line) && SERVED.test(line.text));
    // The account of that failover tells the loss.
    const isPromoted = all
      .flatMap((each) => eventsOf(each, '+promoted-slave'))
      .some((each) => isBefore(each.line) && log.addresses.includes(addressOf(each)));
    if (isCutShort || isLate || isPromoted || isEmpty !== !loaded || !(ranBefore || isEmpty)) return [];
    // A first start, followed by REPLICAOF on another server, looks the same.
    const unknown = !ranBefore
      ? `whether ${node} was the master, with data, before this start. Its earlier log would settle it`
      : !done && 'whether the full resync finished. The log of the replica would settle it';
    // An AOF lacks about a second of writes at most, so the outage itself matters more.
    const isMinor = loaded?.text.includes('append only') ?? false;
    return [
      { lines: [loaded ?? start, refusal, ...(done ? [done] : [])], isMinor, ...(unknown && { unknown }) },
    ];
  });
}

/** A replica that reconnects to the same master, and finds a new history that is shorter than its own. */
function findRewinds({ received }: NodeLog, isEmpty: boolean): SignatureMatch[] {
  return received
    .filter(
      ({ isReconnection, aheadBytes, loaded }) =>
        isReconnection && aheadBytes > 0 && isEmpty === (loaded?.keys === 0),
    )
    .map(({ line, loaded, peer }) => ({ lines: [line, ...(loaded ? [loaded.line] : [])], address: peer }));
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
    find: (log, all) => [...findRestarts(log, all, true), ...findRewinds(log, true)],
  },
  {
    cause: masterRestarted,
    shows: 'a master restarts with `DB loaded` and refuses a partial resync',
    find: (log, all) => findRestarts(log, all, false),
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
      ...findRewinds(log, false),
    ],
  },
];
