/** What the `INFO` or `ROLE` of one node shows. */

import { maxmemoryReached } from '../../../domain/causes/processCauses.ts';
import { wrongAnnouncedAddress } from '../../../domain/causes/sentinelCauses.ts';
import {
  addressIn,
  type NodeState,
  numberedLines,
  numberIn,
  upstreamOf,
} from '../../../domain/liveState/liveState.ts';
import { groupBy } from '../../../util/sorted.ts';
import { formatMs, formatNumber, pluralize } from '../../../util/text/format.ts';
import { entryLabel, formatAge } from '../diagnosis/entries.ts';
import { splitAddress } from '../diagnosis/notes.ts';
import { ask } from '../diagnosis/requests.ts';
import { loopbackNoteOf } from './masterAddresses.ts';
import { certainCause, type StateFinding, shownBy } from './stateFinding.ts';

/** A replica acknowledges its offset every second. */
const MIN_LAG_SEC = 3;
/** The default size of the replication backlog. */
const MIN_GAP_BYTES = 1_048_576;
/** A longer time is the age of the Unix epoch, which old versions report for a link that was never up. */
export const MAX_PLAUSIBLE_AGE_MS = 1e12;

export function linkDownNotes(upstream: string | null) {
  const { host, port } = splitAddress(upstream ?? '');
  const loopback = loopbackNoteOf(host.replace(/^\[|\]$/g, ''), port);
  return {
    symptom: { id: 'no-link', observer: 'the replica', address: upstream ?? undefined } as const,
    follows: [
      ...(loopback === null ? [] : [loopback]),
      'It gets no writes. A promotion of it would lose those that it has missed',
    ],
  };
}

/** `isLagMeasured`: the replicas were asked themselves, which is more exact than their acknowledgements. */
export function serverFindings(
  node: NodeState,
  isLagMeasured: boolean,
  downMasters: ReadonlySet<string | null>,
): StateFinding[] {
  return [
    ...tiltFindings(node),
    ...saveFindings(node),
    ...memoryFindings(node),
    ...linkFindings(node, downMasters),
    ...lagFindings(node, isLagMeasured),
    ...downstreamFindings(node),
  ];
}

function tiltFindings(node: NodeState): StateFinding[] {
  if (node.info.sentinel_tilt !== '1') return [];
  return [
    {
      severity: 'error',
      topic: 'sentinels',
      title: 'Sentinel is in TILT mode',
      shown: shownBy(node, 'has sentinel_tilt:1'),
      follows: [
        'It was blocked for 2 s or more, or its clock jumped. It starts no failover and reports no master as down until 30 s pass without that',
      ],
      symptom: { id: 'tilt', observer: 'that Sentinel' },
    },
  ];
}

function saveFindings(node: NodeState): StateFinding[] {
  const failed = ['rdb_last_bgsave_status', 'aof_last_write_status', 'aof_last_bgrewrite_status'].filter(
    (key) => node.info[key] === 'err',
  );
  if (failed.length === 0) return [];
  const effects = [
    ...(failed.includes('aof_last_write_status')
      ? ['A master that cannot write its AOF refuses writes and PING with MISCONF']
      : []),
    ...(failed.includes('rdb_last_bgsave_status')
      ? [
          'With save points and stop-writes-on-bgsave-error yes, a master then refuses writes and PING with MISCONF',
        ]
      : []),
  ];
  return [
    {
      severity: effects.length > 0 ? 'error' : 'warning',
      topic: 'replication',
      title: `The last save of ${node.name} failed`,
      shown: shownBy(node, `has ${failed.map((key) => `${key}:err`).join(', ')}`),
      follows: effects,
      symptom: { id: 'save-failed', address: node.addresses[0] ?? node.name },
    },
  ];
}

/** The buffers of replicas and the AOF count for used_memory, but not for the limit. */
function memoryFindings(node: NodeState): StateFinding[] {
  const { info } = node;
  const [used, limit] = [numberIn(info, 'used_memory') ?? 0, numberIn(info, 'maxmemory') ?? 0];
  const isFull = limit > 0 && used - (numberIn(info, 'mem_not_counted_for_evict') ?? 0) >= limit;
  const refusals = /count=(\d+)/.exec(info.errorstat_OOM ?? '')?.[1];
  const isRefusing = isFull && (info.maxmemory_policy === 'noeviction' || refusals !== undefined);
  if (info.role === 'slave' || (!isRefusing && refusals === undefined)) return [];
  return [
    {
      severity: isRefusing ? 'error' : 'warning',
      topic: 'replication',
      title: isRefusing
        ? `Cause: ${maxmemoryReached.title}`
        : `${node.name} has refused writes at maxmemory since its start`,
      shown: shownBy(
        node,
        ...(limit > 0
          ? [
              `uses ${formatNumber(used)} bytes, with maxmemory ${formatNumber(limit)} and ${info.maxmemory_policy ?? 'an unknown policy'}`,
            ]
          : []),
        ...(refusals === undefined ? [] : [`has sent ${pluralize(Number(refusals), 'OOM error')}`]),
      ),
      ...certainCause(maxmemoryReached),
    },
  ];
}

function linkFindings(node: NodeState, downMasters: ReadonlySet<string | null>): StateFinding[] {
  const { info, name } = node;
  const upstream = upstreamOf(node);
  const base = { severity: 'warning', topic: 'replication' } as const;
  if (info.master_sync_in_progress === '1' || info.loading === '1')
    return [
      {
        ...base,
        title:
          info.master_sync_in_progress === '1'
            ? `A full resync of ${name} is in progress`
            : `${name} is loading its data`,
        shown: shownBy(
          node,
          info.master_sync_in_progress === '1'
            ? `waits for the data of ${upstream ?? 'its master'}`
            : 'has loading:1',
        ),
        follows: ['It does not have the current data until that ends'],
        unknown: [
          ask(
            'whether it ends, or starts over in a loop',
            'Its log, or sync_full in two replies to INFO stats on the master,',
            'server log',
          ),
        ],
      },
    ];
  if (info.master_link_status !== 'down') return [];
  const seconds = numberIn(info, 'master_link_down_since_seconds');
  const since =
    seconds === null
      ? ''
      : seconds < 0 || seconds * 1000 > MAX_PLAUSIBLE_AGE_MS
        ? ', and has no time at which it was up'
        : ` for ${formatAge(seconds * 1000)}`;
  return [
    {
      ...base,
      title: `The replica ${name} has no link to its master`,
      shown: shownBy(node, `reports its link to ${upstream ?? 'the master'} as down${since}`),
      ...(upstream !== null && downMasters.has(upstream)
        ? { severity: 'note', follows: ['Sentinel marks that master as down too'] }
        : linkDownNotes(upstream)),
    },
  ];
}

const LAG_NOTES = {
  severity: 'warning',
  topic: 'replication',
  follows: ['A promotion of this replica would lose the writes that it lacks'],
  fixes: ['if it grows: look for a slow command, a pause, a slow disk or a slow network on the replica'],
  unknown: [ask('whether the lag grows', 'A second INFO replication on the master', 'INFO', 2)],
} as const;

function lagFindings(node: NodeState, isLagMeasured: boolean): StateFinding[] {
  const { info, lag } = node;
  const findings: StateFinding[] = [];
  if (lag !== undefined)
    findings.push({
      ...LAG_NOTES,
      title: `The replica ${node.name} lags behind its master`,
      shown: shownBy(
        node,
        `lacks ${pluralize(lag.bytes, 'byte')} that the master had written ${formatMs(lag.afterMs)} earlier`,
      ),
    });
  const offset = numberIn(info, 'master_repl_offset');
  for (const line of numberedLines(info, 'slave')) {
    const replica = entryLabel(line);
    if (/^(?:wait_bgsave|send_bulk|bg_transfer)/.test(line.state ?? '')) {
      findings.push({
        severity: 'warning',
        topic: 'replication',
        title: `A full resync of ${replica} is in progress`,
        shown: shownBy(
          node,
          `lists ${replica} with state=${line.state}${info.sync_full === undefined ? '' : `, and has sync_full:${info.sync_full}`}`,
        ),
        unknown: [
          ask(
            'whether it ends, or starts over in a loop',
            'The log of the master, or sync_full in two replies to INFO stats,',
            'server log',
          ),
        ],
      });
      continue;
    }
    const acknowledged = numberIn(line, 'offset');
    // The offset is 0 until the first acknowledgement.
    const gap = offset === null || !acknowledged ? 0 : offset - acknowledged;
    const silentSec = numberIn(line, 'lag') ?? 0;
    if (silentSec < MIN_LAG_SEC && (isLagMeasured || gap < MIN_GAP_BYTES)) continue;
    const facts = [
      ...(gap > 0 ? [`${formatNumber(gap)} bytes behind`] : []),
      ...(silentSec < MIN_LAG_SEC ? [] : [`without an acknowledgement for ${formatAge(silentSec * 1000)}`]),
    ];
    findings.push({
      ...LAG_NOTES,
      title: `The replica ${replica} lags behind its master`,
      shown: shownBy(node, `lists ${replica} ${facts.join(', ')}`),
      ...(silentSec < MIN_LAG_SEC && {
        follows: ['Replicas acknowledge once a second, so a gap of one second of writes is normal'],
      }),
    });
  }
  return findings;
}

function downstreamFindings(node: NodeState): StateFinding[] {
  const { info, name } = node;
  const findings: StateFinding[] = [];
  if (info.role === 'master' && info.min_slaves_good_slaves === '0')
    findings.push({
      severity: 'error',
      topic: 'replication',
      title: `The master ${name} refuses writes, because no replica is in sync`,
      shown: shownBy(node, 'has min_slaves_good_slaves:0, which appears only with min-replicas-to-write'),
      unknown: [ask('why the replicas are missing', 'INFO replication on each of them', 'INFO', 2)],
    });
  else if (info.role === 'master' && info.connected_slaves === '0')
    findings.push({
      severity: 'warning',
      topic: 'replication',
      title: `No replica is connected to the master ${name}`,
      shown: shownBy(node, 'has role:master and connected_slaves:0'),
      follows: ['No other server gets its writes now'],
      unknown: [
        ask(
          'whether replicas should follow it, or it should be a replica itself',
          'INFO replication on the other servers',
          'INFO',
          2,
        ),
      ],
    });
  for (const [address, lines] of groupBy(numberedLines(info, 'slave'), (line) => addressIn(line))) {
    if (address === null || lines.length === 1) continue;
    findings.push({
      severity: 'warning',
      topic: 'replication',
      title: `Several replicas announce the address ${address}`,
      shown: shownBy(node, `lists ${lines.length} replicas at ${address}`),
      ...certainCause(wrongAnnouncedAddress),
      follows: [
        'Sentinel takes its replicas from this list, so it knows at most one of them. NAT or a proxy hides their own addresses',
      ],
      unknown: [
        ask(
          'whether one line is an old connection of the same replica',
          'INFO replication after repl-timeout',
          'INFO',
          2,
        ),
      ],
    });
  }
  return findings;
}
