/** The signatures of Sentinels that do not find or reach the other nodes. */

import { isLoopback } from '../../../../../models/network/address.ts';
import {
  duplicateId,
  noReplicaKnown,
  wrongAnnouncedAddress,
  wrongMasterAddress,
} from '../../../../domain/causes/sentinelCauses.ts';
import type { InstancePayload } from '../../../../domain/runResult/eventPayloads.ts';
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
  linesMatching,
  type NodeLog,
} from './nodeLogs.ts';
import type { Signature, SignatureMatch } from './signature.ts';

const USUAL_DOWN_AFTER_SEC = new Set([
  1, 2, 3, 4, 5, 6, 7, 8, 10, 12, 15, 20, 30, 40, 45, 50, 60, 90, 120, 180,
]);
/** From the end of down-after-milliseconds to the next tick, and from an event to its line. */
const TICK_DELAY_MS = 150;
const LOG_DELAY_MS = 30;
/** Sentinel adds the master when it reads its file, and logs `+monitor` only after it has saved that file. */
const START_DELAY_MS = 150;

/**
 * An instance that never answers is marked as down exactly down-after-milliseconds after it was added. The log
 * does not give that setting, but people choose round values. A node that fails at such a moment
 * matches too, so the candidates always include that.
 */
function isDownAfter(added: SentinelEvent, sdown: SentinelEvent): boolean {
  const earlyMs = added.event === '+monitor' ? START_DELAY_MS : LOG_DELAY_MS;
  const elapsedMs = sdown.line.t - added.line.t + earlyMs;
  return (
    USUAL_DOWN_AFTER_SEC.has(Math.floor(elapsedMs / 1000)) && elapsedMs % 1000 <= TICK_DELAY_MS + earlyMs
  );
}

function matchOf(first: SentinelEvent, ...others: readonly SentinelEvent[]): SignatureMatch {
  return { lines: [first, ...others].map(({ line }) => line), address: addressOf(first), name: first.master };
}

/** After a failover, Sentinel adds all replicas again, including the failed master. */
function discoveriesOf(log: NodeLog, type: 'slave' | 'sentinel'): readonly SentinelEvent[] {
  const switchSeconds = new Set(eventsOf(log, '+switch-master').map(({ line }) => Math.floor(line.t / 1000)));
  const followsSwitch = (second: number) => switchSeconds.has(second) || switchSeconds.has(second - 1);
  return eventsOf(log, `+${type}`, type).filter(
    ({ line }) => type === 'sentinel' || !followsSwitch(Math.floor(line.t / 1000)),
  );
}

/** The instances that were marked as down as soon as possible after one of `additions`, and stayed down. */
function neverAnswered(log: NodeLog, type: InstancePayload['type'], additions: readonly SentinelEvent[]) {
  const added = new Map(additions.map((event) => [event.key, event]));
  return lastingSdownsOf(log, type).flatMap((sdown) => {
    const addition = added.get(sdown.key);
    const isSame = addition !== undefined && addressOf(addition) === addressOf(sdown);
    return isSame && isDownAfter(addition, sdown) && !hasGap(log, addition.line.t, sdown.line.t)
      ? [{ addition, sdown }]
      : [];
  });
}

/** `withSavedNodes` selects the cases in which a replica and a peer go down at the same moment. */
function findSilentMaster(log: NodeLog, withSavedNodes: boolean): SignatureMatch[] {
  return neverAnswered(log, 'master', eventsOf(log, '+monitor'))
    .filter(
      ({ addition }) =>
        !hasEventSince([log], ['+slave', '+sentinel', '+switch-master'], addition.master, addition.line.t),
    )
    .flatMap(({ addition, sdown }) => {
      const others = (['slave', 'sentinel'] as const).flatMap(
        (type) =>
          lastingSdownsOf(log, type).find(
            ({ master, line }) => master === sdown.master && Math.abs(line.t - sdown.line.t) <= TICK_DELAY_MS,
          ) ?? [],
      );
      return (others.length === 2) === withSavedNodes ? [matchOf(addition, sdown, ...others)] : [];
    });
}

/** Sentinel opens new connections after a failover, so a login that had stopped working shows only then. */
function findSilentAfterSwitch(log: NodeLog): SignatureMatch[] {
  const switches = new Map(eventsOf(log, '+switch-master').map((event) => [event.master, event]));
  return lastingSdownsOf(log, 'master').flatMap((sdown) => {
    const change = switches.get(sdown.master);
    if (change === undefined || !isDownAfter(change, sdown) || hasGap(log, change.line.t, sdown.line.t))
      return [];
    const replicas = lastingSdownsOf(log, 'slave').filter(
      ({ master, line }) => master === sdown.master && Math.abs(line.t - sdown.line.t) <= TICK_DELAY_MS,
    );
    return [{ ...matchOf(sdown), lines: [change.line, sdown.line, ...replicas.map(({ line }) => line)] }];
  });
}

/** Sentinel pings each instance once a second. */
const SAME_FAILURE_MS = 1200;

/** Servers rarely fail together while all Sentinels stay up. A changed password has that effect. */
function findSilentServers(log: NodeLog, all: readonly NodeLog[]): SignatureMatch[] {
  const others = [
    ...findSilentMaster(log, false),
    ...findSilentAfterSwitch(log),
    ...lastingSdownsOf(log, 'sentinel'),
  ];
  if (others.length > 0) return [];
  return lastingSdownsOf(log, 'master').flatMap((sdown) => {
    const replicas = lastingSdownsOf(log, 'slave').filter(
      ({ master, line }) =>
        master === sdown.master && line.isStamped && Math.abs(line.t - sdown.line.t) <= SAME_FAILURE_MS,
    );
    const isReplaced = hasEventSince(all, ['+selected-slave', '+switch-master'], sdown.master, sdown.line.t);
    return replicas.length === 0 || isReplaced ? [] : [matchOf(sdown, ...replicas)];
  });
}

const findSilent = (type: 'slave' | 'sentinel') => (log: NodeLog) =>
  neverAnswered(log, type, discoveriesOf(log, type)).map(({ addition, sdown }) => matchOf(addition, sdown));

/** A silent replica does not explain why Sentinel rejected one that is up. */
function findSilentReplicas(log: NodeLog): SignatureMatch[] {
  const down = new Set(lastingSdownsOf(log, 'slave').map(({ key }) => key));
  const rejecting = new Set(eventsOf(log, '-failover-abort-no-good-slave').map(({ master }) => master));
  const isMinor = discoveriesOf(log, 'slave').some(
    ({ key, master }) => rejecting.has(master) && !down.has(key),
  );
  return findSilent('slave')(log).map((match) => ({ ...match, isMinor }));
}

/** SENTINEL RESET makes Sentinel forget its replicas until the master lists them again. */
function findForgottenReplicas(log: NodeLog): SignatureMatch[] {
  const sdowns = new Map(lastingSdownsOf(log, 'master').map((event) => [event.master, event]));
  return lastEventsOf(log, '+reset-master', 'master').flatMap((reset) => {
    const sdown = sdowns.get(reset.master);
    const { t } = reset.line;
    const isUnknown = sdown !== undefined && sdown.line.t >= t && !hasGap(log, t, sdown.line.t);
    if (!isUnknown || hasEventSince([log], ['+slave', '+switch-master'], reset.master, t)) return [];
    return [
      {
        ...matchOf(reset, sdown),
        follows: 'The master did not answer INFO between the reset and its SDOWN, or it listed no replica',
      },
    ];
  });
}

const OWN_ID = /^Sentinel (?:ID|runid) is [0-9a-f]{40}/;

/** Two logs with one ID that cover the same time, and are not copies of each other. */
function findSharedId(log: NodeLog, all: readonly NodeLog[]): SignatureMatch[] {
  const own = linesMatching(log, OWN_ID).at(-1);
  if (own === undefined) return [];
  const twin = all.find((other) => {
    const theirs = other === log ? undefined : linesMatching(other, OWN_ID).at(-1);
    if (theirs?.text !== own.text) return false;
    const [lastT, theirLastT] = [lastTimeOf(log.lines), lastTimeOf(other.lines)];
    return theirs.t <= lastT && own.t <= theirLastT && (theirs.t !== own.t || lastT !== theirLastT);
  });
  return twin === undefined ? [] : [{ lines: [own] }];
}

/** Hello messages come every 2 s, so a conflict between two of them repeats within seconds. */
const MIN_CONFLICTS = 4;
/** A Sentinel that moves changes its address once. */
const MIN_ADDRESS_CHANGES = 2;
const MAX_CONFLICT_PERIOD_MS = 5000;

function findConflicts(
  log: NodeLog,
  event: string,
  minCount: number,
  keyOf: (event: SentinelEvent) => string,
): SignatureMatch[] {
  return [...groupBy(eventsOf(log, event), keyOf).values()].flatMap((events) => {
    const lines = events.map(({ line }) => line);
    const count = countOf(lines);
    const isFrequent =
      count >= minCount && (lastTimeOf(lines) - lines[0]!.t) / count < MAX_CONFLICT_PERIOD_MS;
    return isFrequent ? [{ lines, name: events[0]!.master }] : [];
  });
}

/** A master at a loopback address whose Sentinels run on several hosts, and which one of them marks as down. */
function findLoopbackMaster(log: NodeLog): SignatureMatch[] {
  const remotePeers = eventsOf(log, '+sentinel').filter(
    ({ host, masterHost }) => isLoopback(masterHost) && !isLoopback(host),
  );
  const [peer] = remotePeers;
  if (
    peer === undefined ||
    new Set(remotePeers.map(({ host }) => host)).size < 2 ||
    !log.events.has('+sdown')
  )
    return [];
  const follows = `The Sentinels have different addresses, but monitor ${peer.masterHost}, which each host takes for itself`;
  return [{ lines: [peer.line], name: peer.master, follows }];
}

/** A replacement starts at about the time at which its predecessor stops, and long after that one started. */
const REPLACEMENT_MS = 60_000;
const SAME_START_MS = 15_000;

/** Instances that stay down while one with a new identity appears. */
function findReplaced(log: NodeLog, type: 'slave' | 'sentinel'): SignatureMatch[] {
  const discoveries = discoveriesOf(log, type);
  const foundAt = new Map(discoveries.toReversed().map(({ key, line }) => [key, line.t]));
  const newest = new Map(
    discoveries.filter(({ key, line }) => foundAt.get(key) === line.t).map((each) => [each.master, each]),
  );
  const startT = lastTimeOf(eventsOf(log, '+monitor').map(({ line }) => line));
  return lastingSdownsOf(log, type).flatMap((sdown) => {
    const successor = newest.get(sdown.master);
    if (successor === undefined || (addressOf(successor) === addressOf(sdown) && sdown.port !== '0'))
      return [];
    const { t } = successor.line;
    const isLater =
      t > (foundAt.get(sdown.key) ?? startT) + SAME_START_MS && t > sdown.line.t - REPLACEMENT_MS;
    return isLater ? [matchOf(sdown, successor)] : [];
  });
}

export const DISCOVERY_SIGNATURES: readonly Signature[] = [
  {
    cause: noReplicaKnown,
    shows: '`+reset-master`, then `+sdown master` without any `+slave`',
    find: findForgottenReplicas,
  },
  { cause: duplicateId, shows: 'the same `Sentinel ID` in two logs', find: findSharedId },
  {
    cause: wrongAnnouncedAddress,
    shows: 'repeated `+sentinel-invalid-addr`',
    find: (log) =>
      findConflicts(log, '+sentinel-invalid-addr', MIN_CONFLICTS, ({ master }) => master).map((match) => ({
        ...match,
        follows: 'Several Sentinels announce the same address',
      })),
  },
  {
    cause: wrongMasterAddress,
    shows: 'Sentinels on several hosts that monitor a loopback address',
    find: findLoopbackMaster,
  },
  {
    title: 'one Sentinel ID keeps changing its address',
    symptom: 'id-moves',
    shows: 'repeated `+sentinel-address-switch` or `-dup-sentinel`',
    find: (log) =>
      ['+sentinel-address-switch', '-dup-sentinel'].flatMap((event) =>
        // The ID ends the line, where a paste is often wrapped or cut off.
        findConflicts(
          log,
          event,
          MIN_ADDRESS_CHANGES,
          ({ master, rest }) => `${master} ${rest.at(-1)?.slice(0, 8)}`,
        ).map((match) => ({
          ...match,
          follows:
            'Usually two Sentinels share that ID, or one reaches the servers from two addresses, such as IPv4 and IPv6 or two network cards',
        })),
      ),
  },
  {
    title: 'Sentinel marked the master as down soon after it began to monitor it',
    symptom: 'master-silent',
    shows: '`+monitor`, then `+sdown master` without any `+slave`',
    find: (log) => findSilentMaster(log, false),
  },
  {
    title: 'Sentinel marked the new master as down as soon as possible after it reconnected to it',
    symptom: 'master-silent',
    shows: '`+switch-master`, then a lasting `+sdown master` after `down-after-milliseconds`',
    find: findSilentAfterSwitch,
  },
  {
    title: 'Sentinel marked the master and a replica as down at the same time',
    symptom: 'master-silent',
    shows: 'lasting `+sdown` for the master and a replica at once, and for no Sentinel',
    find: findSilentServers,
  },
  {
    title: 'Sentinel started, and marked the master and nodes from its saved state as down',
    symptom: 'saved-nodes-silent',
    shows: '`+monitor`, then `+sdown` for the master, a replica and a Sentinel at once',
    find: (log) => findSilentMaster(log, true),
  },
  {
    title: 'Sentinel marked another Sentinel as down soon after it discovered it',
    symptom: 'peer-silent',
    facts: ['just-discovered'],
    shows: '`+sentinel`, then `+sdown` for it',
    find: findSilent('sentinel'),
  },
  {
    title: 'Sentinel marked a replica as down soon after it discovered it',
    symptom: 'replica-silent',
    facts: ['just-discovered'],
    shows: '`+slave`, then `+sdown` for it',
    find: findSilentReplicas,
  },
  {
    title: 'a Sentinel stays down while a new one appears',
    symptom: 'peer-replaced',
    isMinor: true,
    shows: 'a lasting `+sdown sentinel`, and `+sentinel` with a new ID',
    find: (log) => findReplaced(log, 'sentinel'),
  },
  {
    title: 'a replica stays down while a new one appears',
    symptom: 'replica-replaced',
    isMinor: true,
    shows: 'a lasting `+sdown slave`, and `+slave` with a new address',
    find: (log) => findReplaced(log, 'slave'),
  },
];
