/**
 * The reason and the fix for each problem that prevents every failover, worded for readers who are new to
 * Sentinel.
 */

import type { MonitoredMaster } from '../../../models/sentinel/config.ts';
import { majority } from '../../../models/sentinel/quorum.ts';
import {
  helloBlocked,
  nodeUnreachable,
  peerPassword,
  peerRights,
  protectedMode,
  renamedCommand,
  replicaPassword,
  sentinelPassword,
  sentinelRights,
} from '../../domain/causes/accessCauses.ts';
import { type Cause, withNames } from '../../domain/causes/cause.ts';
import { masterIsReplica } from '../../domain/causes/replicationCauses.ts';
import {
  duplicateId,
  nameNotResolved,
  noReplicaKnown,
  priorityZero,
  staleSentinels,
  tooFewSentinels,
  wrongAnnouncedAddress,
  wrongMasterAddress,
} from '../../domain/causes/sentinelCauses.ts';
import { sentinelsReachableAsAnnounced } from '../../domain/deployment/addressResolution.ts';
import type { Deployment, RedisNode } from '../../domain/deployment/deployment.ts';
import { suggestMonitorLine } from '../../domain/deployment/monitorLine.ts';
import { replicationRootsOf } from '../../domain/deployment/replicationRoots.ts';
import { withCompatibleDirectiveNames } from '../../domain/deployment/versions.ts';
import { addRightsText, type MissingRights, missingFailoverRights } from '../../input/lint/failoverRights.ts';
import { type MasterGroup, masterGroupsOf, orphanedReplicasOf } from '../../simulation/run/masterGroups.ts';
import type { Position } from '../../util/parsing/diagnostic.ts';
import { capitalize, spellCount } from '../../util/text/format.ts';
import { type EventContext, findMonitoredMaster } from './eventContext.ts';
import type { PermanentProblem } from './explanation.ts';
import type { PermanentBlocker } from './permanentBlockers.ts';

interface BlockerContext {
  readonly deployment: Deployment;
  readonly group: MasterGroup;
  readonly record: MonitoredMaster;
}

interface BlockerText {
  readonly cause: Cause;
  /**
   * The node whose configuration must change. `line` names the directive; if that line is missing, the node's
   * own position is reported.
   */
  readonly nodeKind: 'sentinel' | 'master' | 'replica';
  readonly line?: string;
  /** The reason, as a clause that follows "No failover is possible: ". Default: the title of the cause. */
  readonly why?: (blockerContext: BlockerContext) => string;
  /** Only where the deployment allows a more exact fix than that of the cause. */
  readonly fix?: (blockerContext: BlockerContext) => string;
}

const MIN_SENTINELS = 3;

/**
 * Among the replicas whose `replicaof` leads to no server, returns the one most likely intended for this
 * master.
 */
function findOrphanedReplica({
  deployment,
  group: { master },
}: Pick<BlockerContext, 'deployment' | 'group'>): RedisNode | undefined {
  const all = orphanedReplicasOf(deployment);
  return all.find(({ config }) => master.includes(config.replicaof!.host)) ?? all[0];
}

/**
 * Returns the correct `sentinel monitor` line for the group's first Sentinel. If the monitored node is a
 * replica, the line names that replica's master.
 */
function correctMonitorLine({ deployment, group, record }: BlockerContext): string {
  const sentinel = deployment.sentinels.find(({ name }) => name === group.sentinels[0])!;
  const root = replicationRootsOf(deployment).get(group.master);
  const master = deployment.redis.find(({ name }) => name === root)!;
  return suggestMonitorLine(sentinel, record, master, deployment);
}

/**
 * Describes the mismatch between a node's announced and real address. An `announcedPort` of 0 means
 * `ownPort`.
 */
function announcedAddressText(
  name: string,
  host: string | null,
  announcedPort: number,
  ownPort: number,
): string {
  const port = announcedPort || ownPort;
  const [announcedText, realText] =
    port === ownPort ? [`${host}:${port}`, `${name}:${ownPort}`] : [`port ${port}`, `port ${ownPort}`];
  return `${name} announces ${announcedText} but listens on ${realText}`;
}

/**
 * True if `myid` is set in the configuration. False if Sentinels that share a file write the id there
 * themselves.
 */
function isIdConfigured({ deployment, group }: BlockerContext): boolean {
  const groupSentinels = deployment.sentinels.filter(({ name }) => group.sentinels.includes(name));
  return groupSentinels.some(({ lines }) => lines === undefined || lines.has('myid'));
}

const BLOCKER_TEXTS: Readonly<Record<PermanentBlocker, BlockerText>> = {
  'few-sentinels': {
    cause: tooFewSentinels,
    nodeKind: 'sentinel',
    why: ({ group: { name, sentinels }, record: { quorum } }) =>
      `quorum is ${quorum}, but only ${spellCount(sentinels.length)} ${sentinels.length === 1 ? 'Sentinel monitors' : 'Sentinels monitor'} ${name}`,
    fix: ({ group: { sentinels }, record: { quorum } }) =>
      `Run ${spellCount(Math.max(MIN_SENTINELS, quorum))} Sentinels on separate hosts, or set the quorum to ${majority(sentinels.length)}.`,
  },
  'stale-sentinels': {
    cause: staleSentinels,
    nodeKind: 'sentinel',
    why: () => 'a majority requires votes from known Sentinels that do not exist',
    fix: () => 'Remove the known-sentinel lines of the Sentinels that do not exist.',
  },
  'duplicate-id': {
    cause: duplicateId,
    nodeKind: 'sentinel',
    line: 'myid',
    why: (blockerContext) =>
      isIdConfigured(blockerContext)
        ? 'the Sentinels have the same ID, so they ignore each other'
        : 'the Sentinels share one configuration file and therefore one ID, so they ignore each other',
    fix: (blockerContext) =>
      isIdConfigured(blockerContext)
        ? duplicateId.fix
        : 'Give each Sentinel its own directory and configuration file.',
  },
  'undiscovered-sentinels': {
    cause: helloBlocked,
    nodeKind: 'master',
    why: () => 'the Sentinels have not discovered each other',
  },
  'sentinels-protected': {
    cause: protectedMode,
    nodeKind: 'sentinel',
    line: 'protected-mode',
    why: () => 'protected mode makes the Sentinels reject connections from each other',
    fix: () => 'Set protected-mode no on every Sentinel.',
  },
  'sentinels-local': {
    cause: nodeUnreachable,
    nodeKind: 'sentinel',
    line: 'bind',
    why: () => 'the Sentinels listen only on localhost, so they cannot reach each other',
    fix: () => 'Remove the bind line from every Sentinel configuration.',
  },
  'sentinels-locked-out': { cause: peerPassword, nodeKind: 'sentinel', line: 'requirepass' },
  'sentinels-may-not-ask': { cause: peerRights, nodeKind: 'sentinel', line: 'sentinel-user' },
  'sentinels-elsewhere': {
    cause: wrongAnnouncedAddress,
    nodeKind: 'sentinel',
    line: 'announce-port',
    why: ({ deployment, group }) => {
      const groupSentinels = deployment.sentinels.filter(({ name }) => group.sentinels.includes(name));
      const reachable = sentinelsReachableAsAnnounced(groupSentinels, deployment);
      const { name, config } = groupSentinels.find((sentinel) => !reachable.includes(sentinel))!;
      const { announceIp, announcePort, port } = config;
      return `the Sentinels cannot reach each other, because ${announcedAddressText(name, announceIp, announcePort, port)}`;
    },
    fix: () => 'Make each Sentinel announce its own address and port, or remove the announce lines.',
  },
  refused: {
    cause: sentinelPassword,
    nodeKind: 'sentinel',
    why: ({ group }) => `the Sentinels do not have the password of ${group.master}`,
  },
  'user-refused': {
    cause: sentinelPassword,
    nodeKind: 'sentinel',
    why: ({ group, record }) =>
      `${group.master} rejects the Sentinels, which log in as user ${record.authUser}`,
    fix: ({ group }) => `Check the password and ACL permissions of this user on ${group.master}.`,
  },
  unreachable: {
    cause: nodeUnreachable,
    nodeKind: 'sentinel',
    why: ({ record: { host, port } }) => `the Sentinels cannot reach the master at ${host}:${port}`,
    fix: ({ group }) => `Check bind, protected-mode and the network of ${group.master}.`,
  },
  'wrong-master-address': {
    cause: wrongMasterAddress,
    nodeKind: 'sentinel',
    why: ({ record: { host, port } }) =>
      `the Sentinels monitor ${host}:${port}, where they reach no Redis server`,
    fix: (blockerContext) => `Use ${correctMonitorLine(blockerContext)}.`,
  },
  'watches-replica': {
    cause: masterIsReplica,
    nodeKind: 'sentinel',
    why: ({ group }) => `the Sentinels monitor ${group.master} as the master, but it is a replica`,
    fix: (blockerContext) => `Use ${correctMonitorLine(blockerContext)}.`,
  },
  'no-replica': {
    cause: noReplicaKnown,
    nodeKind: 'master',
    why: ({ group }) => `${group.master} has no replica`,
    fix: ({ deployment, group: { master, sentinels }, record: { quorum } }) =>
      `Add a replica on another host with ${withCompatibleDirectiveNames([deployment.redis.find(({ name }) => name === master)?.server], 'replicaof')} ${master}${quorum > sentinels.length ? `, and run ${spellCount(Math.max(MIN_SENTINELS, quorum))} Sentinels` : ''}.`,
  },
  'wrong-master-address-on-replicas': {
    cause: wrongMasterAddress,
    nodeKind: 'replica',
    line: 'replicaof',
    why: (blockerContext) => {
      const { name, config } = findOrphanedReplica(blockerContext)!;
      const { host, port } = config.replicaof!;
      return `${blockerContext.group.master} has no replica, because ${name} points to ${host}:${port} and finds no master there`;
    },
    fix: ({ group }) =>
      `Point replicaof at ${group.master} on each replica, and put them on the same network.`,
  },
  'replicas-locked-out': {
    cause: replicaPassword,
    nodeKind: 'replica',
    line: 'masterauth',
    why: ({ group }) => `no replica has the password of ${group.master}, so none can replicate`,
  },
  'replicas-unknown': {
    cause: noReplicaKnown,
    nodeKind: 'master',
    why: () => 'the Sentinels have not discovered any replica',
  },
  'replicas-by-name': {
    cause: nameNotResolved,
    nodeKind: 'sentinel',
    why: () => 'the replicas announce hostnames, but the Sentinels accept only IP addresses',
    fix: () => 'Add sentinel resolve-hostnames yes as the first line of every Sentinel configuration.',
  },
  'replicas-elsewhere': {
    cause: wrongAnnouncedAddress,
    nodeKind: 'replica',
    line: 'replica-announce-port',
    why: ({ deployment, group }) => {
      const { name, config } = deployment.redis.find(
        (node) => group.servers.includes(node.name) && node.name !== group.master,
      )!;
      return announcedAddressText(name, config.replicaAnnounceIp, config.replicaAnnouncePort, config.port);
    },
    fix: () => 'Make each replica announce its own address and port.',
  },
  'replicas-behind-host': {
    cause: wrongAnnouncedAddress,
    nodeKind: 'replica',
    line: 'replicaof',
    why: () =>
      "the replicas connect through the Docker host, so the Sentinels see the host's address instead of theirs",
    fix: ({ group: { master } }) =>
      `Point replicaof directly at ${master}, or set replica-announce-ip and replica-announce-port on each replica.`,
  },
  'replicas-refuse': {
    cause: sentinelPassword,
    nodeKind: 'replica',
    line: 'requirepass',
    why: () => 'every replica requires a different password from the one that the Sentinels use',
    fix: () => 'Use the same password on the master and all replicas.',
  },
  'priority-0': {
    cause: priorityZero,
    nodeKind: 'replica',
    line: 'replica-priority',
    why: () => 'every replica has replica-priority 0, which excludes it from promotion',
  },
  'renamed-command': {
    cause: renamedCommand,
    nodeKind: 'replica',
    why: () => 'no replica accepts SLAVEOF under the name that the Sentinels use',
  },
  'rights-missing': {
    cause: sentinelRights,
    nodeKind: 'replica',
    why: (context) =>
      `the Sentinels' ACL user lacks ${rightsOf(context).rules}, so no replica accepts its promotion`,
    fix: (context) => `${capitalize(addRightsText(rightsOf(context)))}.`,
  },
};

function rightsOf({ deployment, group }: BlockerContext): MissingRights {
  const sentinel = deployment.sentinels.find(({ name }) => name === group.sentinels[0])!;
  const servers = deployment.redis.filter(({ name }) => group.servers.includes(name));
  return missingFailoverRights(sentinel, group.name, servers, false)!;
}

function positionOf({ redis, sentinels }: Deployment, name: string, line: string): Position {
  const node = [...redis, ...sentinels].find((each) => each.name === name)!;
  return node.lines?.get(line) ?? node.at;
}

export function describePermanentBlocker(
  context: EventContext,
  master: string,
  reason: PermanentBlocker,
): PermanentProblem {
  const deployment = context.deployment!;
  const group = masterGroupsOf(deployment).find(({ name }) => name === master)!;
  const blockerContext = { deployment, group, record: findMonitoredMaster(context, master)! };
  const { cause, nodeKind, line = master, why, fix } = BLOCKER_TEXTS[reason];
  const node = {
    sentinel: group.sentinels[0]!,
    master: group.master,
    replica:
      group.servers.find((name) => name !== group.master) ??
      findOrphanedReplica(blockerContext)?.name ??
      group.master,
  }[nodeKind];
  return {
    why: why?.(blockerContext) ?? cause.title,
    at: positionOf(deployment, node, line),
    fix: fix?.(blockerContext) ?? withNames(cause.fix, { name: group.name, master: group.master }),
  };
}

export function causeOfBlocker(blocker: PermanentBlocker): Cause {
  return BLOCKER_TEXTS[blocker].cause;
}
