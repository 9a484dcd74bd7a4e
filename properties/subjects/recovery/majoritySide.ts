/** Whether the nodes that faults have left can restore writes, by the true state of the world. */

import { writeDenial } from '../../../models/redis/refuse.ts';
import { RECONF_SLAVES, S_DOWN } from '../../../models/sentinel/flags.ts';
import { type Instance, masterByName, type SentinelState } from '../../../models/sentinel/state.ts';
import { haveAddressesChanged, presentNodeAt } from '../../../src/simulation/run/addressResolution.ts';
import type { MasterGroup } from '../../../src/simulation/run/masterGroups.ts';
import { isChainedReplica } from '../../../src/simulation/run/masterGroups.ts';
import { groupBy } from '../../../src/util/sorted.ts';
import type { PropertyScope } from '../../definition/defineProperty.ts';
import { networkOf } from '../../records/networkRecord.ts';
import { sentinelRecordsOf } from '../../records/observeSentinels.ts';
import type { ProcessRecord } from '../../records/processRecord.ts';
import type { SentinelRecord } from '../../records/sentinelRecord.ts';
import { mayHaveBadSettings, type ServerRecord, serverRecordsOf } from '../../records/serverRecord.ts';
import { TICK_MS } from '../../records/tickTolerance.ts';
import { instancesOf } from '../../world/clusterQueries.ts';
import { RECONNECT_PERIOD_MS } from '../quorum/sentinelPeriods.ts';
import { stateOf } from '../replication/onEachServer.ts';

/** What keeps real Sentinel from restoring writes. */
export const OBSTACLES = {
  'partial-partition': 'no node reaches only some of the others',
  'too-few-sentinels':
    'a quorum and a majority of the Sentinels remain, and none has lost a peer or server through SENTINEL RESET, an unsaved file or a changed address',
  'equal-epochs':
    'no two masters have the same configuration epoch, as after overlapping failovers (S-HELLO-10)',
  'stuck-leader': 'no leader waits for a promoted replica that has failed (S-RECONF-8)',
  'no-eligible-replica':
    'a replica has a priority above 0, and lost its link at most 10 × down-after-milliseconds before each Sentinel marked the master as down (S-SELECT-1)',
  'short-timeouts': 'down-after-milliseconds and failover-timeout leave time for replies',
  'refused-writes':
    'enough replicas remain for min-replicas-to-write and WAIT, and no disk or memory is full',
  'refused-commands': 'no server refuses REPLICAOF, new connections or its replica’s password',
  'resync-loop': 'no buffer limit or timeout ends replication links again and again',
} as const;

export type Obstacle = keyof typeof OBSTACLES;

const TWO_RETRANSMISSIONS_MS = 600;

interface Voter {
  readonly record: SentinelRecord;
  readonly master: Instance;
  /** The server that it gives to clients. */
  readonly announced: string;
  /** Its entries for this node. */
  entriesOf(node: string): Instance[];
}

/** The running nodes of a group that are connected to most of its Sentinels. */
export interface Side {
  readonly group: MasterGroup;
  readonly voters: readonly Voter[];
  readonly servers: readonly ServerRecord[];
  readonly members: readonly ProcessRecord[];
  /** The group's other running nodes. */
  readonly others: readonly ProcessRecord[];
}

function voterOf(record: SentinelRecord, name: string): Voter[] {
  const state = record.process.state as SentinelState;
  const master = masterByName(state, name);
  if (master === null) return [];
  const nodeOf = ({ address: { hostname, ip, port } }: Instance): string =>
    presentNodeAt(
      record.cluster,
      { host: state.traits.keepsResolvedAddresses ? ip : hostname, port },
      record.node,
    ) ?? '';
  // A hostname is not resolved again while its old address answers, even if another node has taken that.
  const watchedNodeOf = (entry: Instance): string =>
    presentNodeAt(record.cluster, { host: entry.address.ip, port: entry.address.port }, record.node) ??
    nodeOf(entry);
  const announced = nodeOf(
    master.failoverState >= RECONF_SLAVES ? state.instances[master.promotedSlaveId]! : master,
  );
  let entries: ReadonlyMap<string, Instance[]> | undefined;
  const entriesOf = (node: string): Instance[] => {
    entries ??= groupBy(
      instancesOf(state, [master.id, ...master.replicaIds, ...master.sentinelIds]),
      watchedNodeOf,
    );
    return entries.get(node) ?? [];
  };
  return [{ record, master, announced, entriesOf }];
}

export function majoritySideOf(scope: PropertyScope, group: MasterGroup): Side {
  const network = networkOf(scope);
  const running = <Node extends ProcessRecord>(all: readonly Node[], names: readonly string[]): Node[] =>
    all.filter(
      ({ node, process }) => process.status === 'running' && process.state !== null && names.includes(node),
    );
  const [sentinels, servers] = [
    running(sentinelRecordsOf(scope), group.sentinels),
    running(serverRecordsOf(scope), group.servers),
  ];
  const near = <Node extends ProcessRecord>(
    nodes: readonly Node[],
    from: ProcessRecord | undefined,
  ): Node[] => nodes.filter(({ machine }) => from !== undefined && network.canConnect(from.machine, machine));
  const centre = sentinels.find((each) => 2 * near(sentinels, each).length > group.sentinels.length);
  const members = near([...sentinels, ...servers], centre);
  return {
    group,
    voters: near(sentinels, centre).flatMap((record) => voterOf(record, group.name)),
    servers: near(servers, centre),
    members,
    others: [...sentinels, ...servers].filter((each) => !members.includes(each)),
  };
}

/** 0 unless the Sentinel marks the instance as down. */
export function downForMs(
  { cluster, clockOffsetMs }: SentinelRecord,
  { flags, sDownSinceUs }: Instance,
): number {
  return (flags & S_DOWN) === 0 ? 0 : (cluster.world.nowUs - sDownSinceUs) / 1000 + clockOffsetMs;
}

function isEligible(server: ServerRecord, { record, master, entriesOf }: Voter): boolean {
  const { config, link } = stateOf(server)!;
  const lostForMs = link.phase === 'connected' ? 0 : server.nowMs - (server.linkLostMs ?? server.nowMs);
  const isTimeKnown = link.phase === 'connected' || server.clockChangedMs < (server.linkLostMs ?? Infinity);
  // A replica that has taken the master's address is watched as the master.
  const isKnownAsReplica = entriesOf(server.node).some((entry) => entry !== master);
  // INFO rounds to whole seconds.
  return (
    isKnownAsReplica &&
    config.replicaof !== null &&
    config.replicaPriority > 0 &&
    isTimeKnown &&
    lostForMs + 1000 < downForMs(record, master) + 10 * master.downAfterMs
  );
}

function refusesWrites(server: ServerRecord, { servers, voters }: Side): boolean {
  // Sentinel neither discovers nor moves the replica of a replica.
  const replicaCount =
    servers.filter(({ node }) => voters.every((voter) => voter.entriesOf(node).length > 0)).length - 1;
  if ((server.cluster.scenario.workload?.waitReplicas ?? 0) > replicaCount) return true;
  const {
    config: { minReplicasToWrite, minReplicasMaxLagSec },
    isFull,
  } = stateOf(server)!;
  // R-MINREP-10: with a lag of 1 s, a healthy replica is often late.
  const lacksReplicas =
    minReplicasToWrite > 0 &&
    minReplicasMaxLagSec > 0 &&
    (minReplicasToWrite > replicaCount || minReplicasMaxLagSec === 1);
  return (
    lacksReplicas ||
    isFull ||
    writeDenial(stateOf(server)!) !== null ||
    !server.cluster.world.state.machines[server.machine]!.diskWritable
  );
}

export function obstaclesOf(scope: PropertyScope, side: Side): Obstacle[] {
  const { group, voters, servers, members, others } = side;
  const network = networkOf(scope);
  const isMaster = (name: string): boolean =>
    servers.some(({ node, config }) => node === name && config.replicaof === null);
  const epoch = Math.max(...voters.map(({ master }) => master.configEpoch));
  const newest = [
    ...new Set(voters.filter(({ master }) => master.configEpoch === epoch).map(({ announced }) => announced)),
  ];
  const tripMs = Math.max(
    0,
    ...members.flatMap((one) => members.map((other) => network.roundTripMs(one.machine, other.machine))),
  );
  const isLossy = members.some((one) =>
    members.some((other) => network.clearSinceMs(one.machine, other.machine) === Infinity),
  );
  const retryMs = 40_000 + 2 * Math.max(0, ...voters.map(({ master }) => master.failoverTimeoutMs));
  const mayLackNodes =
    servers.some(({ node }) => isMaster(node) && isChainedReplica(scope.cluster.scenario.deployment, node)) ||
    haveAddressesChanged(scope.cluster) ||
    sentinelRecordsOf(scope).some((each) => each.hasForgotten || each.hasFailedLookup);
  const present: Record<Obstacle, boolean> = {
    'partial-partition': members.some(
      ({ machine }) =>
        members.some((each) => !network.canConnect(machine, each.machine)) ||
        others.some((each) => network.canConnect(machine, each.machine)),
    ),
    'too-few-sentinels':
      2 * voters.length <= group.sentinels.length ||
      voters.some(
        ({ record, master, entriesOf }) =>
          (!newest.every(isMaster) && voters.length < master.quorum) ||
          (mayLackNodes &&
            (2 * voters.length <= master.sentinelIds.length + 1 ||
              members.some(({ node }) => node !== record.node && entriesOf(node).length === 0))),
      ),
    'equal-epochs': newest.length > 1,
    'stuck-leader': voters.some(
      ({ master, announced }) =>
        master.failoverState === RECONF_SLAVES &&
        master.configEpoch === epoch &&
        !servers.some(({ node }) => node === announced),
    ),
    'no-eligible-replica':
      !newest.every(isMaster) &&
      !servers.some(
        (server) => !newest.includes(server.node) && voters.every((voter) => isEligible(server, voter)),
      ),
    'short-timeouts': voters.some(
      ({ master }) =>
        master.downAfterMs < 2 * tripMs + TICK_MS + (isLossy ? TWO_RETRANSMISSIONS_MS : 0) ||
        // A switch can leave the new master without a link for so long, and so cause the next failover.
        (master.downAfterMs < RECONNECT_PERIOD_MS && mayHaveBadSettings(servers)) ||
        master.failoverTimeoutMs < 2 * (tripMs + TICK_MS),
    ),
    'refused-writes': servers.some((server) => refusesWrites(server, side)),
    'refused-commands':
      mayHaveBadSettings(servers) && servers.some(({ nowMs, refusedMs }) => nowMs - refusedMs < retryMs),
    'resync-loop':
      mayHaveBadSettings(servers) && servers.some(({ nowMs, linkLimitMs }) => nowMs - linkLimitMs < retryMs),
  };
  return (Object.keys(present) as Obstacle[]).filter((name) => present[name]);
}
