/**
 * The state of a node at one instant, and the fields of a message. A trace has only samples, so these come from
 * simulating the run again up to that instant.
 */
import type { WriteRecord } from '../../../models/client/state.ts';
import type { RedisState } from '../../../models/redis/index.ts';
import { MASTER, O_DOWN, S_DOWN, SENTINEL, SLAVE } from '../../../models/sentinel/flags.ts';
import { saysMasterDown } from '../../../models/sentinel/objectiveDown.ts';
import { type Instance, linkOf, type SentinelState } from '../../../models/sentinel/state.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { createEndpointResolver } from '../../simulation/run/addressResolution.ts';
import { processOf } from '../../simulation/run/nodeRoles.ts';
import { Simulation } from '../../simulation/run/simulation.ts';
import { formatBytes, formatNumber } from '../../util/text/format.ts';
import { masterView } from '../masterView.ts';
import { createStateReader } from '../observeRun.ts';
import { type MessageField, messageFields, shortId } from './messageFields.ts';
import { rowsOf } from './messageTable.ts';
import { clientSnapshot, serverSnapshot } from './nodeSnapshots.ts';
import { logMessages } from './recordTrace.ts';
import { replicationSnapshot } from './replicationSnapshot.ts';

/** A node or client, or a row of the trace's message table. */
export type InspectionTarget = { readonly node: string; readonly atMs: number } | { readonly row: number };

export function inspect(prepared: PreparedRun, seed: number, target: InspectionTarget): MessageField[] {
  const simulation = new Simulation(prepared, seed);
  if ('row' in target) {
    const { log } = logMessages(simulation);
    simulation.runTo();
    return messageFields(rowsOf(log.exchanges)[target.row]!, simulation);
  }
  const { node, atMs } = target;
  simulation.runTo(Math.round(atMs * 1000));
  const { cluster } = simulation;
  const process = cluster.processByName.has(node) ? processOf(cluster, node) : null;
  if (process?.status === 'booting') return [['Process', 'starting']];
  if (process?.state == null || process.status === 'down') return [['Process', 'not running']];
  const { redis, sentinels } = prepared.scenario.deployment;
  const isNode = ({ name }: { readonly name: string }) => name === node;
  const fieldsOf = redis.some(isNode) ? serverFields : sentinels.some(isNode) ? sentinelFields : clientFields;
  const fields = fieldsOf(simulation, node);
  return process.status === 'stopped' ? [['Process', 'paused'], ...fields] : fields;
}

function serverFields({ cluster }: Simulation, name: string): MessageField[] {
  const process = processOf(cluster, name);
  const state = process.state as RedisState;
  const { master, link } = serverSnapshot(cluster, name, process);
  const { replId, replId2, secondOffset, offset, backlog, replicas } = replicationSnapshot(
    cluster,
    name,
    state,
  );
  const replicaLines = replicas.map(({ name: replica, phase, ackOffset, bufferBytes }) => {
    const progress = phase === 'online' ? `acknowledged ${formatNumber(ackOffset)}` : 'in a full resync';
    return `${replica}: ${progress}${bufferBytes > 0 ? `, ${formatBytes(bufferBytes)} buffered` : ''}`;
  });
  const backlogSize = formatBytes(state.config.replBacklogSizeBytes);
  return [
    ['Role', master === null ? 'master' : `replica of ${master}, link ${link}`],
    ['Replication ID', shortId(replId)],
    ['Previous ID', secondOffset < 0 ? 'none' : `${shortId(replId2)} until ${formatNumber(secondOffset)}`],
    ['Offset', formatNumber(offset)],
    [
      'Backlog',
      backlog === null
        ? 'none'
        : `${formatBytes(backlog.histlen)} of ${backlogSize}\nfrom offset ${formatNumber(backlog.firstOffset)}`,
    ],
    ['Replicas', replicaLines.join('\n') || 'none'],
  ];
}

const FLAG_NAMES = [
  [MASTER, 'master'],
  [SLAVE, 'replica'],
  [SENTINEL, 'Sentinel'],
  [S_DOWN, 'SDOWN'],
  [O_DOWN, 'ODOWN'],
] as const;

function instanceText(state: SentinelState, instance: Instance): string {
  const words: string[] = FLAG_NAMES.filter(([flag]) => instance.flags & flag).map(([, word]) => word);
  if (linkOf(state, instance).disconnected) words.push('disconnected');
  if (words.length === 1) words.push('up');
  if (saysMasterDown(instance)) words.push('reports the master down');
  return words.join(', ');
}

function sentinelFields({ cluster, zeroUs }: Simulation, name: string): MessageField[] {
  const state = processOf(cluster, name).state as SentinelState;
  const reader = createStateReader(cluster, name, cluster.world.nowUs, zeroUs);
  const viewsOf = (ids: readonly number[]) =>
    ids
      .map((id) => state.instances[id]!)
      .map((instance): MessageField => {
        const former = reader.isFormer(instance.address) ? ', at a former address' : '';
        return [`Sees ${reader.nameOf(instance.address)} as`, instanceText(state, instance) + former];
      })
      .sort();
  const masters = state.masterIds.flatMap((id): MessageField[] => {
    const master = state.instances[id]!;
    const { vote, quorum } = masterView(state, master, reader);
    // A switch of master or a restart clears the candidate, but the vote of that epoch stays used.
    const pastVote = master.leaderEpoch === 0 ? 'none' : `cast in epoch ${master.leaderEpoch}`;
    return [
      ['Monitors', `${master.name}, quorum ${quorum}`],
      ['Config epoch', String(master.configEpoch)],
      ['Vote', vote === null ? pastVote : `for ${vote.candidate} in epoch ${vote.epoch}`],
      ...[[id], master.replicaIds, master.sentinelIds].flatMap(viewsOf),
    ];
  });
  return [
    ['Epoch', String(state.currentEpoch)],
    ...(state.tilt ? [['Mode', 'TILT'] as const] : []),
    ...masters,
  ];
}

function clientFields({ cluster }: Simulation, name: string): MessageField[] {
  const process = processOf(cluster, name);
  const { server, failure } = clientSnapshot(cluster, name, process, createEndpointResolver(cluster));
  return [
    ['Connected to', server ?? 'no server'],
    ['Acknowledged writes', formatNumber((process.state as WriteRecord).ackedAtUs.length)],
    ['Current error', failure ?? 'none'],
  ];
}
