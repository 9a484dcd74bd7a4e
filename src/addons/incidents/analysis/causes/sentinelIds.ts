/** What the IDs in the logs of Sentinels show: a lost state, and that enough different Sentinels exist. */

import { sentinelStateLost } from '../../../../domain/causes/sentinelCauses.ts';
import type { Fact } from '../../../../explain/replies/diagnosis/fact.ts';
import { groupBy } from '../../../../util/sorted.ts';
import {
  addressOf,
  eventsOf,
  hasEventSince,
  lastingSdownsOf,
  linesMatching,
  logAt,
  type NodeLog,
  quorumOf,
} from './nodeLogs.ts';
import type { Signature, SignatureMatch } from './signature.ts';

/** Before Redis 3.2 the line has `runid`, which changed at every start. */
const SAVED_ID = /^Sentinel ID is [0-9a-f]{40}/;

/** A start with another ID than the start before. It is minor if Sentinel finds its group again. */
function findOwnNewId(log: NodeLog): SignatureMatch[] {
  const starts = linesMatching(log, SAVED_ID);
  const [earlier, last] = starts.slice(-2);
  if (earlier === undefined || last === undefined || earlier.text === last.text) return [];
  // A log that mixes several Sentinels has the IDs of all.
  if (log.gaps.some(([from]) => from === -Infinity)) return [];
  const lost = lastingSdownsOf(log, 'master').find(
    ({ master, line }) =>
      line.t >= last.t && !hasEventSince([log], ['+slave', '+sentinel', '+switch-master'], master, last.t),
  );
  if (lost === undefined) return [{ lines: [earlier, last], isMinor: true }];
  const follows = `Since the restart, Sentinel has found no replica and no other Sentinel, and ${addressOf(lost)} is down`;
  return [{ lines: [earlier, last, lost.line], name: lost.master, follows }];
}

/** A peer whose address permanently gets a new ID. Sentinels that share an address take turns instead. */
function findPeerWithNewId(log: NodeLog, all: readonly NodeLog[]): SignatureMatch[] {
  const byAddress = groupBy(
    eventsOf(log, '+sentinel', 'sentinel'),
    (each) => `${each.master} ${addressOf(each)}`,
  );
  return [...byAddress.values()].flatMap((events): SignatureMatch[] => {
    const [earlier, last] = events.slice(-2);
    if (earlier === undefined || last === undefined || !/^[0-9a-f]{40}$/.test(last.name)) return [];
    const isOnce = new Set(events.map(({ name }) => name)).size === events.length;
    const isSettled =
      events.every(({ line }) => line.count === 1) && last.line.t - earlier.line.t > HELLO_PERIODS_MS;
    if (!isOnce || !isSettled || logAt(all, addressOf(last)) !== undefined) return [];
    return [{ lines: [earlier.line, last.line], address: addressOf(last), name: last.master, isMinor: true }];
  });
}

/** Sentinels that run at the same time are discovered within a few hello messages. */
const HELLO_PERIODS_MS = 6000;

export const LOST_STATE_SIGNATURE: Signature = {
  cause: sentinelStateLost,
  shows: 'a restart with another `Sentinel ID`, or `+sentinel` with a new ID for a known address',
  find: (log, all) => [...findOwnNewId(log), ...findPeerWithNewId(log, all)],
};

/** Whether the logs alone have a quorum of different Sentinels that mark the master as down. */
export function quorumLogFacts(logs: readonly NodeLog[]): Fact[] {
  const marks = logs.flatMap((log) => {
    const id = linesMatching(log, SAVED_ID).at(-1)?.text;
    return id === undefined ? [] : lastingSdownsOf(log, 'master').map((sdown) => ({ log, id, sdown }));
  });
  return [...groupBy(marks, ({ sdown }) => `${sdown.master} ${addressOf(sdown)}`).values()].flatMap(
    (group) => {
      const { master } = group[0]!.sdown;
      const count = new Set(group.map(({ id }) => id)).size;
      const quorum = Math.max(...group.map(({ log }) => quorumOf(log, master)));
      const times = group.map(({ sdown }) => sdown.line.t);
      if (!(count >= Math.max(2, quorum))) return [];
      const text = `shows that ${count} Sentinels with different IDs mark the master as down, and the quorum is ${quorum}`;
      const period = [Math.min(...times), Math.max(...times)] as const;
      return [{ node: 'the input', name: master, kind: 'quorum-logs-down', text, period } as const];
    },
  );
}
