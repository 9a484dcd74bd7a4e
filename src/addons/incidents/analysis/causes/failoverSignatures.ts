/** The signatures of failovers that do not start, or that fail. */

import type { FactKind } from '../../../../domain/causes/facts.ts';
import type { ImportedLine } from '../../../../domain/runResult/importedLogs.ts';
import { groupBy } from '../../../../util/sorted.ts';
import type { SentinelEvent } from '../history/history.ts';
import {
  addressOf,
  countOf,
  eventsOf,
  hasEventSince,
  hasGap,
  lastEventsOf,
  lastingSdownsOf,
  lastTimeOf,
  type NodeLog,
} from './nodeLogs.ts';
import type { Signature, SignatureMatch } from './signature.ts';

/** The aborts of each master that no later failover made up for, with the last of them. */
function lastingAbortsOf(log: NodeLog, all: readonly NodeLog[], event: string) {
  return [...groupBy(eventsOf(log, event), ({ master }) => master)].flatMap(([name, aborts]) => {
    const last = aborts.at(-1)!;
    // Another Sentinel's failover can complete while this one still waits for votes.
    const tryT = eventsOf(log, '+try-failover').findLast(
      (each) => each.master === name && each.line.t <= last.line.t,
    )?.line.t;
    const isResolved = hasEventSince(all, ['+switch-master', '+promoted-slave'], name, tryT ?? last.line.t);
    return isResolved ? [] : [{ name, last, tryT, lines: aborts.map(({ line }) => line) }];
  });
}

function downAt(log: NodeLog, type: 'slave' | 'sentinel', { master, line }: SentinelEvent): ImportedLine[] {
  return lastingSdownsOf(log, type)
    .filter((each) => each.master === master && each.line.t <= line.lastT)
    .map((each) => each.line);
}

/** An election that was lost although no vote went to another candidate. A split vote is chance. */
function findLostElections(log: NodeLog, all: readonly NodeLog[]): SignatureMatch[] {
  return lastingAbortsOf(log, all, '-failover-abort-not-elected').flatMap(({ name, last, tryT, lines }) => {
    if (tryT === undefined) return [];
    const votes = log.lines
      .filter(({ t }) => t >= tryT && t <= last.line.t)
      .map(({ text }) => /^(\+vote-for-leader|\S+(?= voted for))(?: voted for)? (\S+) (\d+)/.exec(text))
      .filter((vote) => vote !== null);
    if (new Set(votes.map((vote) => vote[2])).size > 1) return [];
    // A peer first reports its vote of an earlier epoch.
    const count = new Set(votes.filter((vote) => vote[3] === votes[0]![3]).map((vote) => vote[1])).size;
    const follows = `The log shows ${count} votes for it, which is a majority of up to ${2 * count - 1} Sentinels`;
    return [{ lines: [...lines, ...downAt(log, 'sentinel', last)], name, ...(count > 1 ? { follows } : {}) }];
  });
}

/** A replica that fails together with the master is marked as down up to a second later. */
const LATER_SDOWN_MS = 2000;

/** What the log has shown of the replicas since Sentinel last forgot them, when it finds none to promote at `abortT`. */
function replicaFactsAt(log: NodeLog, master: string, abortT: number): FactKind[] {
  const own = (event: string) => eventsOf(log, event).filter((each) => each.master === master);
  const resets = ['+monitor', '+reset-master', '+switch-master'].flatMap(own);
  const sinceT = Math.max(...resets.map(({ line }) => (line.t < abortT ? line.t : -Infinity)));
  const found = own('+slave').filter(({ line }) => line.t >= sinceT && line.t < abortT);
  const endT = abortT + LATER_SDOWN_MS;
  const hasStayedUp = found.some(
    ({ key, line }) =>
      lastTimeOf(log.lines) >= endT &&
      !hasGap(log, line.t, endT) &&
      !own('+sdown').some((sdown) => sdown.key === key || sdown.line.count > 1),
  );
  return [
    ...(found.length > 0 ? ['replica-found' as const] : []),
    ...(hasStayedUp ? ['replica-stayed-up' as const] : []),
  ];
}

const MIN_REPEATS = 3;

/** Instances for which an event repeats with no failover in between. */
function findRepeats(log: NodeLog, event: string, type: 'master' | 'slave'): SignatureMatch[] {
  const switches = new Map(eventsOf(log, '+switch-master').map(({ master, line }) => [master, line.lastT]));
  const sinceSwitch = eventsOf(log, event, type).filter(
    ({ master, line }) => line.t > (switches.get(master) ?? Number.NEGATIVE_INFINITY),
  );
  return [...groupBy(sinceSwitch, ({ key }) => key).values()]
    .map((events) => ({
      lines: events.map(({ line }) => line),
      address: addressOf(events[0]!),
      name: events[0]!.master,
    }))
    .filter(({ lines }) => countOf(lines) >= MIN_REPEATS);
}

export const FAILOVER_SIGNATURES: readonly Signature[] = [
  {
    title: 'a Sentinel got too few votes, although the log shows no rival',
    symptom: 'too-few-votes',
    shows: '`-failover-abort-not-elected` without a split vote or a later failover',
    find: findLostElections,
  },
  {
    title: 'Sentinel found no replica that is fit for promotion',
    symptom: 'no-good-replica',
    shows: '`-failover-abort-no-good-slave` without a later failover',
    find: (log, all) =>
      lastingAbortsOf(log, all, '-failover-abort-no-good-slave').map(({ name, last, lines }) => ({
        lines: [...lines, ...downAt(log, 'slave', last)],
        name,
        facts: replicaFactsAt(log, name, lines[0]!.t),
      })),
  },
  {
    title: 'the selected replica did not confirm its promotion',
    symptom: 'promotion-unconfirmed',
    shows: '`-failover-abort-slave-timeout` without a later failover',
    find: (log, all) =>
      lastingAbortsOf(log, all, '-failover-abort-slave-timeout').map(({ name, last, lines }) => {
        const selected = lastEventsOf(log, '+selected-slave', 'slave').findLast(
          ({ master, line }) => master === name && line.t <= last.line.lastT,
        );
        return { lines, name, address: selected && addressOf(selected) };
      }),
  },
  {
    title: 'Sentinel reconfigures the same server again and again',
    symptom: 'reconfigured-repeatedly',
    shows: 'repeated `+fix-slave-config` or `+convert-to-slave`',
    find: (log) =>
      ['+fix-slave-config', '+convert-to-slave'].flatMap((event) => findRepeats(log, event, 'slave')),
  },
  {
    title: 'Sentinel marks the master as down and up again repeatedly',
    symptom: 'master-flaps',
    shows: 'repeated `-sdown master`',
    find: (log) => (log.events.has('+reboot') ? [] : findRepeats(log, '-sdown', 'master')),
  },
];
