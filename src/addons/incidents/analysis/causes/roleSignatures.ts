import { isNumeric } from '../../../../../models/network/address.ts';
import { END_SELF_REPLICATION, stepsText } from '../../../../domain/causes/manualRepairs.ts';
import { replicationCycle } from '../../../../domain/causes/replicationCauses.ts';
import { promotionUndone, wrongMasterAddress } from '../../../../domain/causes/sentinelCauses.ts';
import { adviceWith } from '../../../../explain/replies/diagnosis/advice.ts';
import { linkLocalNotesOf } from '../../../../explain/replies/liveState/masterAddresses.ts';
import {
  addressOf,
  eventsOf,
  hasEventSince,
  lastingSdownsOf,
  linesMatching,
  type NodeLog,
  recoveryAfter,
} from './nodeLogs.ts';
import type { Signature, SignatureMatch } from './signature.ts';

/** Reporters replace different hosts with one placeholder, such as `x.x.x.x` or `<host>`. */
const PLACEHOLDER = /(?:^|\.)x+(?:\.|$)|xxx|[*<{_]|redacted|^(?:ip|host)$/i;
/** What the import puts for a port that the reporter replaced. */
const MASKED_PORT = '0';

/** A Sentinel that has the master's own address among its replicas, and reconfigures it. */
function findOwnReplica(log: NodeLog): SignatureMatch[] {
  const events = ['+convert-to-slave', '+fix-slave-config']
    .flatMap((event) => eventsOf(log, event, 'slave'))
    .filter(
      ({ host, port, masterHost, masterPort }) =>
        host !== '' &&
        host === masterHost &&
        port === masterPort &&
        port !== MASKED_PORT &&
        !PLACEHOLDER.test(host),
    );
  const [first] = events;
  if (first === undefined) return [];
  const { host, master } = first;
  return [
    {
      lines: events.map(({ line }) => line),
      address: addressOf(first),
      name: master,
      follows: `Sentinel also lists the master of ${master} as a replica, and told it to replicate from itself`,
      fix: adviceWith(
        END_SELF_REPLICATION,
        `If ROLE shows that <host> still follows itself, run ${stepsText(END_SELF_REPLICATION, '<host>')}. Remove old known-replica lines, and give each server one address`,
        { name: master, host },
      ),
      ...(isNumeric(host) ? {} : { unknown: `whether ${host} stands for several hosts in an edited log` }),
    },
  ];
}

/** Another Sentinel demotes the selected replica between its selection and the abort. */
function findUndonePromotion(log: NodeLog, all: readonly NodeLog[]): SignatureMatch[] {
  const abort = eventsOf(log, '-failover-abort-slave-timeout').at(-1);
  if (abort === undefined || !abort.line.isStamped) return [];
  const selected = eventsOf(log, '+selected-slave').findLast(
    ({ master, line }) => master === abort.master && line.t <= abort.line.t,
  );
  if (selected === undefined || hasEventSince(all, ['+switch-master'], abort.master, selected.line.t))
    return [];
  const demotion = all
    .flatMap((each) => eventsOf(each, '+convert-to-slave'))
    .find(({ key, line }) => key === selected.key && line.t >= selected.line.t && line.t <= abort.line.t);
  return demotion === undefined
    ? []
    : [{ lines: [selected.line, demotion.line, abort.line], address: addressOf(selected) }];
}

function findEmptyMaster(log: NodeLog): SignatureMatch[] {
  const lines = linesMatching(log, /^Connecting to (?:MASTER|PRIMARY) :\d+$/);
  if (lines.length === 0) return [];
  return [
    {
      lines,
      follows: 'The host in replicaof is empty, as when a start script gets no answer from Sentinel',
      fix: 'Make the script that sets replicaof wait for an address, and fail without one',
      endedBy: recoveryAfter(log, lines),
    },
  ];
}

function findWildcardMaster(log: NodeLog): SignatureMatch[] {
  return lastingSdownsOf(log, 'master')
    .filter(({ host }) => host === '0.0.0.0')
    .map(({ line, master }) => ({
      lines: [line],
      name: master,
      follows: '0.0.0.0 is an address to listen on. A connection to it goes to Sentinel’s own host',
    }));
}

function findLinkLocalMaster(log: NodeLog): SignatureMatch[] {
  return lastingSdownsOf(log, 'master').flatMap(({ line, master, host, port }) => {
    const notes = linkLocalNotesOf(host, port);
    return notes === null ? [] : [{ lines: [line], name: master, ...notes }];
  });
}

export const ROLE_SIGNATURES: readonly Signature[] = [
  {
    cause: replicationCycle,
    shows: '`+convert-to-slave` for the master’s own address',
    find: findOwnReplica,
  },
  {
    cause: promotionUndone,
    shows: '`+convert-to-slave` for the selected replica, then `-failover-abort-slave-timeout`',
    find: findUndonePromotion,
  },
  { cause: wrongMasterAddress, shows: '`Connecting to MASTER` without a host', find: findEmptyMaster },
  { cause: wrongMasterAddress, shows: 'a lasting `+sdown master` at 0.0.0.0', find: findWildcardMaster },
  {
    cause: wrongMasterAddress,
    shows: 'a lasting `+sdown master` at a link-local IPv6 address',
    find: findLinkLocalMaster,
  },
];
