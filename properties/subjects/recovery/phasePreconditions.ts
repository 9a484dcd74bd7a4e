/**
 * The preconditions of the liveness properties, judged from the last action to the end of a run. The connected set must have
 * enough Sentinels and replicas, and faults and commands must have left nothing behind that prevents
 * recovery.
 */

import { isEqual } from 'es-toolkit';
import { getDirectives } from '../../../models/redis/config/directives.ts';
import { writeDenial } from '../../../models/redis/refuse.ts';
import { RECONF_SLAVES } from '../../../models/sentinel/flags.ts';
import { LIMITING_SETTINGS } from '../../../src/domain/deployment/config/limitingSettings.ts';
import { haveAddressesChanged } from '../../../src/simulation/run/addressResolution.ts';
import { type MasterGroup, masterGroupsOf } from '../../../src/simulation/run/masterGroups.ts';
import type { Precondition } from '../../definition/precondition.ts';
import type { LiveServer, RepairedPhase, Voter } from './repairedPhase.ts';

type PhasePrecondition = Precondition<[phase: RepairedPhase]>;

/** The masters that the Sentinels with the highest configuration epoch report. */
function newestMastersOf({ voters }: RepairedPhase): string[] {
  const epoch = Math.max(...voters.map(({ master }) => master.configEpoch));
  return [
    ...new Set(voters.filter(({ master }) => master.configEpoch === epoch).map((each) => each.announced)),
  ];
}

function needsFailover(phase: RepairedPhase): boolean {
  return !newestMastersOf(phase).every((master) =>
    phase.servers.some(({ name, state }) => name === master && state.config.replicaof === null),
  );
}

export const connectedMajority: PhasePrecondition = {
  name: 'connected-majority',
  text: 'A majority of the Sentinels run, and a quorum if a failover is needed. With the servers and clients that they reach, they form the connected set. No network, DNS or disk fault stays within it, and no other node reaches a part of it.',
  holds(phase) {
    const { cluster, group, voters, members, isSeparate } = phase;
    const { machines, lostNames } = cluster.world.state;
    return (
      isSeparate &&
      2 * voters.length > group.sentinels.length &&
      !(needsFailover(phase) && voters.some(({ master }) => voters.length < master.quorum)) &&
      lostNames.size === 0 &&
      members.every(({ machine }) => machines[machine]!.diskWritable)
    );
  },
};

/**
 * True if the voter could promote this replica (S-SELECT-1). Allows 1 s, since INFO rounds the time without a
 * link.
 */
function isEligible({ name, state }: LiveServer, voter: Voter, { history, nowMs }: RepairedPhase): boolean {
  // An old version counts a link that has never been up as lost for ever (R-CACHE-2).
  const neverUpMs = state.traits.reportsMissingLink ? nowMs : -Infinity;
  const lostForMs =
    state.link.phase === 'connected' ? 0 : nowMs - (history.linkLostMs.get(name) ?? neverUpMs);
  return (
    state.config.replicaof !== null &&
    state.config.replicaPriority > 0 &&
    lostForMs + 1000 < voter.downForMs(voter.master) + 10 * voter.master.downAfterMs
  );
}

export const eligibleReplica: PhasePrecondition = {
  name: 'eligible-replica',
  text: 'The set has the master, or a replica with a priority above 0 that lost its link at most 10 × down-after-milliseconds before each Sentinel marked the master as down (S-SELECT-1).',
  holds: (phase) =>
    !needsFailover(phase) ||
    phase.servers.some(
      (server) =>
        !newestMastersOf(phase).includes(server.name) &&
        phase.voters.every((voter) => isEligible(server, voter, phase)),
    ),
};

export const roomForWrites: PhasePrecondition = {
  name: 'room-for-writes',
  text: 'The set has enough replicas for min-replicas-to-write and WAIT. No memory is full, and no server still refuses writes after a failed save.',
  holds: ({ cluster, servers }) =>
    servers.length > (cluster.scenario.workload?.waitReplicas ?? 0) &&
    servers.every(({ state }) => {
      const { minReplicasToWrite, minReplicasMaxLagSec } = state.config;
      const hasReplicas = minReplicasMaxLagSec === 0 || minReplicasToWrite < servers.length;
      return hasReplicas && !state.isFull && writeDenial(state) === null;
    }),
};

function hasConfiguredSettings({ cluster, group, servers, voters }: RepairedPhase): boolean {
  const { redis, sentinels } = cluster.scenario.deployment;
  const isServerUnchanged = ({ name, state }: LiveServer): boolean => {
    const { config } = redis.find((node) => node.name === name)!;
    return [...LIMITING_SETTINGS].every(
      (setting) => String(getDirectives(state.config, setting)) === String(getDirectives(config, setting)),
    );
  };
  const isSentinelUnchanged = ({ name, state, master }: Voter): boolean => {
    const { config } = sentinels.find((node) => node.name === name)!;
    const file = config.masters.find((each) => each.name === group.name);
    return (
      state.announcePort === config.announcePort &&
      (['downAfterMs', 'failoverTimeoutMs', 'authUser', 'authPass'] as const).every(
        (key) => master[key] === file?.[key],
      ) &&
      isEqual(master.renamedCommands ?? {}, file?.renamedCommands)
    );
  };
  return servers.every(isServerUnchanged) && voters.every(isSentinelUnchanged);
}

export const commandsUndone: PhasePrecondition = {
  name: 'commands-undone',
  text: 'No command has left a timeout, limit, password, command name or announced port different from the files, and no FAILOVER command still waits.',
  holds: (phase) =>
    !phase.cluster.scenario.timeline.some(({ verb }) => verb.do === 'command' || verb.do === 'redis-cli') ||
    (hasConfiguredSettings(phase) && phase.servers.every(({ state }) => state.failover.phase === 'none')),
};

/** Sentinel never forgets a server that took the address of another group's, so both groups go on reconfiguring it. */
function hasMixedGroups({ cluster, group, voters }: RepairedPhase): boolean {
  if (!haveAddressesChanged(cluster)) return false;
  const watchesForeignServer = (owner: MasterGroup, watcher: MasterGroup): boolean =>
    voters
      .flatMap((voter) => voter.serversOf(watcher.name))
      .some((server) => owner.servers.includes(server) && !watcher.servers.includes(server));
  return masterGroupsOf(cluster.scenario.deployment).some(
    (other) => watchesForeignServer(group, other) || watchesForeignServer(other, group),
  );
}

export const nodesKnown: PhasePrecondition = {
  name: 'nodes-known',
  text: 'No Sentinel lacks a node of the set because of SENTINEL RESET or REMOVE, a name that stopped resolving, a full disk, or an address that another node has taken. No such address has mixed the servers of two groups.',
  holds(phase) {
    const { history, voters, servers } = phase;
    if (hasMixedGroups(phase)) return false;
    return voters.every(
      ({ name, master, hasReusedAddress, entriesOf }) =>
        !hasReusedAddress &&
        (!history.mayHaveLostEntries ||
          (2 * voters.length > master.sentinelIds.length + 1 &&
            [...voters, ...servers].every((node) => node.name === name || entriesOf(node.name).length > 0))),
    );
  },
};

export const noConflictingLeaders: PhasePrecondition = {
  name: 'no-conflicting-leaders',
  text: 'Overlapping failovers have not left two masters with one configuration epoch (S-HELLO-10), and no leader waits for a promoted replica that has failed (S-RECONF-8), or for its hostname to resolve (S-SWITCH-4).',
  holds(phase) {
    const masters = newestMastersOf(phase);
    const isStuck = ({ master, announced }: Voter): boolean =>
      master.failoverState >= RECONF_SLAVES &&
      masters.includes(announced) &&
      !phase.servers.some(({ name }) => name === announced);
    return (masters.length === 1 || phase.history.epochChanges < 2) && !phase.voters.some(isStuck);
  },
};

const resolvedSwitch: PhasePrecondition = {
  name: 'resolved-switch',
  text: 'No Sentinel has kept an old master because a fault kept the hostname of the new one from resolving at its switch (S-HELLO-13).',
  holds: (phase) =>
    newestMastersOf(phase).length === 1 ||
    !phase.voters.some(({ name, state }) => state.resolveHostnames && phase.history.failedSwitches.has(name)),
};

export const noSplitVote: PhasePrecondition = {
  name: 'no-split-vote',
  text: 'No vote splits after the last action among Sentinels that answer each other. Any number of votes in a row can, so no limit would hold.',
  holds: ({ history, fromMs, voters }) =>
    history.splitVoteMs < fromMs ||
    (voters.every((voter) =>
      voters.every(
        (peer) => peer === voter || voter.entriesOf(peer.name).every((entry) => voter.downForMs(entry) > 0),
      ),
    ) &&
      voters.length > 1),
};

export const PHASE_PRECONDITIONS: readonly PhasePrecondition[] = [
  connectedMajority,
  eligibleReplica,
  roomForWrites,
  commandsUndone,
  nodesKnown,
  noConflictingLeaders,
  resolvedSwitch,
  noSplitVote,
];
