/** The last phase of a run, in which no action follows, and the nodes of a group that the remaining faults leave connected. */

import { isOpen, pathOf } from '../../../models/network/conditions.ts';
import type { RedisState } from '../../../models/redis/state.ts';
import { RECONF_SLAVES, S_DOWN } from '../../../models/sentinel/flags.ts';
import { type Instance, masterByName, type SentinelState } from '../../../models/sentinel/state.ts';
import type { ClientPlan, Scenario } from '../../../src/domain/scenario/scenario.ts';
import { settledMs } from '../../../src/domain/scenario/timeSpans.ts';
import type { Process } from '../../../src/engine/worldState.ts';
import { presentNodeAt } from '../../../src/simulation/run/addressResolution.ts';
import type { Cluster } from '../../../src/simulation/run/cluster.ts';
import {
  isChainedReplica,
  type MasterGroup,
  masterGroupsOf,
} from '../../../src/simulation/run/masterGroups.ts';
import { processOf } from '../../../src/simulation/run/nodeRoles.ts';
import { memoize } from '../../../src/util/memoize.ts';
import type { PropertyScope } from '../../definition/defineProperty.ts';
import type { Precondition } from '../../definition/precondition.ts';
import { changingEntriesOf } from '../../definition/runPreconditions.ts';
import { NEVER } from '../../records/processRecord.ts';
import { instancesOf } from '../../world/clusterQueries.ts';
import { type GroupHistory, observeHistory } from './groupHistory.ts';

export interface LiveServer {
  readonly name: string;
  readonly process: Process;
  readonly state: RedisState;
}

export interface Voter {
  readonly name: string;
  readonly state: SentinelState;
  readonly master: Instance;
  /** The server that the Sentinel gives to clients as the master. */
  readonly announced: string;
  /**
   * True if another node has taken an address that the Sentinel resolved for a hostname, and still watches.
   */
  readonly hasReusedAddress: boolean;
  /** The servers that the Sentinel watches under a master's name. */
  serversOf(masterName: string): string[];
  entriesOf(node: string): Instance[];
  /** How long the Sentinel has marked the entry as down. 0 if it does not. */
  downForMs(entry: Instance): number;
}

/** The state of one group at a moment of that phase. Its *connected set* are the running nodes that reach most of its Sentinels. */
export interface RepairedPhase {
  readonly cluster: Cluster;
  readonly group: MasterGroup;
  readonly history: GroupHistory;
  /** When the phase began: the last action had ended, and the platform had had time to replace pods. */
  readonly fromMs: number;
  readonly nowMs: number;
  readonly voters: readonly Voter[];
  readonly servers: readonly LiveServer[];
  /** The clients of the set that ask one of its Sentinels for the master, and time out if a server does not reply. */
  readonly clients: readonly ClientPlan[];
  readonly members: readonly Process[];
  /** True if the links within the set are as at the start, and no other running node of the group reaches it. */
  readonly isSeparate: boolean;
}

function voterOf(cluster: Cluster, { name, machine, state: ownState }: Process, masterName: string): Voter[] {
  const state = ownState as SentinelState;
  const master = masterByName(state, masterName);
  if (master === null) return [];
  const nodeAt = (host: string, { address }: Instance): string | undefined =>
    presentNodeAt(cluster, { host, port: address.port }, name);
  const namedNodeOf = (entry: Instance): string =>
    nodeAt(state.traits.keepsResolvedAddresses ? entry.address.ip : entry.address.hostname, entry) ?? '';
  const watchedNodeOf = (entry: Instance): string => nodeAt(entry.address.ip, entry) ?? namedNodeOf(entry);
  const entries = instancesOf(state, [master.id, ...master.replicaIds, ...master.sentinelIds]);
  const wallUs = cluster.world.nowUs + cluster.world.state.machines[machine]!.clockOffsetUs;
  const promoted =
    master.failoverState >= RECONF_SLAVES ? state.instances[master.promotedSlaveId] : undefined;
  const voter: Voter = {
    name,
    state,
    master,
    announced: namedNodeOf(promoted ?? master),
    hasReusedAddress: entries.some((entry) => watchedNodeOf(entry) !== namedNodeOf(entry)),
    serversOf(otherName) {
      const other = masterByName(state, otherName);
      return other === null ? [] : instancesOf(state, [other.id, ...other.replicaIds]).map(watchedNodeOf);
    },
    entriesOf: (node) => entries.filter((entry) => watchedNodeOf(entry) === node),
    downForMs: ({ flags, sDownSinceUs }) => ((flags & S_DOWN) === 0 ? 0 : (wallUs - sDownSinceUs) / 1000),
  };
  return [voter];
}

/** The conditions between two machines, in both directions. */
function linkTextOf({ world: { network } }: Cluster, one: number, other: number): string {
  return [
    [one, other],
    [other, one],
  ]
    .map(([from = 0, to = 0]) => {
      const { latencyUs, jitterUs, lossPerMillion, bandwidthBytesPerSecond } = pathOf(network, from, to);
      return [isOpen(network, from, to), latencyUs, jitterUs, lossPerMillion, bandwidthBytesPerSecond];
    })
    .join();
}

/** Returns a function that tells whether no fault is left between two processes. Call it before the run advances. */
function observeLinks(cluster: Cluster): (one: Process, other: Process) => boolean {
  const { machines } = cluster.world.state;
  const initial = machines.map((_, one) => machines.map((_, other) => linkTextOf(cluster, one, other)));
  return ({ machine: one }, { machine: other }) => initial[one]![other] === linkTextOf(cluster, one, other);
}

const phaseStartMs = memoize((scenario: Scenario): number =>
  settledMs({ ...scenario, timeline: changingEntriesOf(scenario) }),
);

function phaseOf(
  scope: PropertyScope,
  group: MasterGroup,
  history: GroupHistory,
  isIntact: (one: Process, other: Process) => boolean,
): RepairedPhase {
  const { cluster } = scope;
  const { deployment, clients } = cluster.scenario;
  const { network } = cluster.world;
  const running = (names: readonly string[]): Process[] =>
    names
      .flatMap((name) => (cluster.processByName.has(name) ? processOf(cluster, name) : []))
      .filter(({ status, state }) => status === 'running' && state !== null);
  const [sentinels, servers] = [running(group.sentinels), running(group.servers)];
  const centre = sentinels.find(
    (one) => 2 * sentinels.filter((other) => isIntact(one, other)).length > group.sentinels.length,
  );
  const isMember = (process: Process): boolean => centre !== undefined && isIntact(centre, process);
  const members = [...sentinels, ...servers].filter(isMember);
  const others = [...sentinels, ...servers].filter((each) => !isMember(each));
  const isSeparate = (one: Process): boolean =>
    members.every((other) => isIntact(one, other)) &&
    others.every(
      ({ machine }) => !isOpen(network, one.machine, machine) || !isOpen(network, machine, one.machine),
    );
  const voters = sentinels.filter(isMember).flatMap((process) => voterOf(cluster, process, group.name));
  return {
    cluster,
    group,
    history,
    fromMs: phaseStartMs(scope.prepared.scenario),
    nowMs: scope.nowMs(),
    voters,
    // Leave out a replica of a replica, which Sentinel neither discovers nor reconfigures.
    servers: servers
      .filter(isMember)
      .filter(
        ({ name }) =>
          !isChainedReplica(deployment, name) || voters.some((voter) => voter.entriesOf(name).length > 0),
      )
      .map((process) => ({ name: process.name, process, state: process.state as RedisState })),
    clients: clients.filter(
      ({ name, master = masterGroupsOf(deployment)[0]!.name, discover, timeoutUs, writeUs }) =>
        master === group.name &&
        timeoutUs !== null &&
        writeUs !== null &&
        voters.some((voter) => discover === 'sentinel' || discover?.includes(voter.name)) &&
        running([name]).some(isSeparate),
    ),
    members,
    isSeparate: centre !== undefined && members.every(isSeparate),
  };
}

/** How often the preconditions are judged. A shorter gap in writes is no outage. */
const SAMPLE_MS = 10_000;

/**
 * Calls the handler at the end of a run that had faults, for each group.
 * `metSinceMs` is the time since which the phase has met all preconditions, and infinite if it does not now.
 */
export function onRepairedPhase(
  scope: PropertyScope,
  preconditions: readonly Precondition<[RepairedPhase]>[],
  handler: (phase: RepairedPhase, metSinceMs: number) => void,
): void {
  const { world, scenario } = scope.cluster;
  const isIntact = observeLinks(scope.cluster);
  const areMet = (phase: RepairedPhase): boolean => preconditions.every((each) => each.holds(phase));
  for (const group of masterGroupsOf(scenario.deployment)) {
    const history = observeHistory(scope, group);
    const seen = world.rewindable({ metSinceMs: NEVER, mayBeUnmet: true });
    world.bus.on('announce', () => {
      seen.mayBeUnmet = true;
    });
    scope.every(SAMPLE_MS, () => {
      if (!seen.mayBeUnmet || scope.nowMs() <= phaseStartMs(scope.prepared.scenario)) return;
      seen.mayBeUnmet = !areMet(phaseOf(scope, group, history, isIntact));
      if (seen.mayBeUnmet) seen.metSinceMs = scope.nowMs() + SAMPLE_MS;
    });
    scope.atEnd(() => {
      if (changingEntriesOf(scope.prepared.scenario).length === 0) return;
      const phase = phaseOf(scope, group, history, isIntact);
      handler(phase, areMet(phase) ? Math.max(phase.fromMs, seen.metSinceMs) : Infinity);
    });
  }
}
