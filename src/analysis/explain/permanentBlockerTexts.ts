/**
 * The reason and the fix for each problem that prevents every failover, worded for readers who are new to
 * Sentinel.
 */
import type { MonitoredMaster } from '../../../models/sentinel/config.ts';
import { majority } from '../../../models/sentinel/quorum.ts';
import { sentinelsReachableAsAnnounced } from '../../domain/deployment/addressResolution.ts';
import type { Deployment, RedisNode } from '../../domain/deployment/deployment.ts';
import { suggestMonitorLine } from '../../domain/deployment/monitorLine.ts';
import { withCompatibleDirectiveNames } from '../../domain/deployment/versions.ts';
import {
  type MasterGroup,
  masterGroupsOf,
  orphanedReplicasOf,
  replicationRootsOf,
} from '../../simulation/run/masterGroups.ts';
import type { Position } from '../../util/parsing/diagnostic.ts';
import { spellCount } from '../../util/text/format.ts';
import { type EventContext, findMonitoredMaster } from './eventContext.ts';
import type { PermanentProblem } from './explanation.ts';
import type { PermanentBlocker } from './permanentBlockers.ts';

interface BlockerContext {
  readonly deployment: Deployment;
  readonly group: MasterGroup;
  readonly record: MonitoredMaster;
}

interface BlockerText {
  /**
   * The node whose configuration must change. `line` names the directive; if that line is missing, the node's
   * own position is reported.
   */
  readonly nodeKind: 'sentinel' | 'master' | 'replica';
  readonly line?: string;
  /** The reason, as a clause that follows "nobody takes over when it dies: ". */
  readonly why: (blockerContext: BlockerContext) => string;
  readonly fix: (blockerContext: BlockerContext) => string;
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
  return `${name} announces ${announcedText}, and listens on ${realText}`;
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
    nodeKind: 'sentinel',
    why: ({ group: { sentinels }, record: { quorum } }) =>
      `quorum ${quorum} needs ${spellCount(quorum)} Sentinels, and there ${sentinels.length === 1 ? 'is' : 'are'} ${spellCount(sentinels.length)}`,
    fix: ({ group: { sentinels }, record: { quorum } }) =>
      `Write quorum ${majority(sentinels.length)}, or run ${spellCount(Math.max(MIN_SENTINELS, quorum))}.`,
  },
  ghosts: {
    nodeKind: 'sentinel',
    why: () => 'its Sentinels wait for the votes of others that do not exist',
    fix: () => 'Remove the known-sentinel lines of those.',
  },
  'one-id': {
    nodeKind: 'sentinel',
    line: 'myid',
    why: (blockerContext) =>
      isIdConfigured(blockerContext)
        ? 'its Sentinels have the same id, and take one another for themselves'
        : 'its Sentinels write into one file, find the same id there, and take one another for themselves',
    fix: (blockerContext) =>
      isIdConfigured(blockerContext)
        ? 'Remove the line sentinel myid everywhere: each then makes its own.'
        : 'Give each Sentinel a folder with a configuration file of its own.',
  },
  strangers: {
    nodeKind: 'master',
    why: () => 'its Sentinels do not know one another',
    fix: ({ group }) => `They meet on ${group.master}: let them PUBLISH and SUBSCRIBE there.`,
  },
  'sentinels-protected': {
    nodeKind: 'sentinel',
    line: 'protected-mode',
    why: () => 'its Sentinels let nobody in from other machines, so that they cannot agree',
    fix: () => 'Write protected-mode no in the configuration of each Sentinel.',
  },
  'sentinels-local': {
    nodeKind: 'sentinel',
    line: 'bind',
    why: () => 'its Sentinels listen to their own machines alone, so that they cannot agree',
    fix: () => 'Remove the line bind from the configuration of each Sentinel.',
  },
  'sentinels-elsewhere': {
    nodeKind: 'sentinel',
    line: 'announce-port',
    why: ({ deployment, group }) => {
      const groupSentinels = deployment.sentinels.filter(({ name }) => group.sentinels.includes(name));
      const reachable = sentinelsReachableAsAnnounced(groupSentinels, deployment);
      const { name, config } = groupSentinels.find((sentinel) => !reachable.includes(sentinel))!;
      const { announceIp, announcePort, port } = config;
      return `its Sentinels do not find one another: ${announcedAddressText(name, announceIp, announcePort, port)}`;
    },
    fix: () => 'Let each announce its own address and port, or none.',
  },
  refused: {
    nodeKind: 'sentinel',
    why: () => 'it refuses its Sentinels, who do not have its password',
    fix: ({ group }) => `Write it in a line sentinel auth-pass ${group.name}.`,
  },
  'user-refused': {
    nodeKind: 'sentinel',
    why: ({ record }) => `it refuses its Sentinels, who come as the user ${record.authUser}`,
    fix: ({ group }) => `Look at the password and the rights of this user on ${group.master}.`,
  },
  unreachable: {
    nodeKind: 'sentinel',
    why: ({ record: { host, port } }) => `its Sentinels cannot reach it at ${host}:${port}`,
    fix: ({ group }) => `Look at bind, protected-mode and the network of ${group.master}.`,
  },
  nowhere: {
    nodeKind: 'sentinel',
    why: ({ record: { host, port } }) =>
      `its Sentinels look for it at ${host}:${port}, where no Redis answers them`,
    fix: (blockerContext) => `Write ${correctMonitorLine(blockerContext)}.`,
  },
  'watches-replica': {
    nodeKind: 'sentinel',
    why: () => 'its Sentinels take it for the master, and it is a replica',
    fix: (blockerContext) => `Write ${correctMonitorLine(blockerContext)}.`,
  },
  'no-replica': {
    nodeKind: 'master',
    why: () => 'no other server has its data',
    fix: ({ deployment, group: { master, sentinels }, record: { quorum } }) =>
      `Run one on another machine with ${withCompatibleDirectiveNames([deployment.redis.find(({ name }) => name === master)?.server], 'replicaof')} ${master}${quorum > sentinels.length ? `, and ${spellCount(Math.max(MIN_SENTINELS, quorum))} Sentinels` : ''}.`,
  },
  'replicas-astray': {
    nodeKind: 'replica',
    line: 'replicaof',
    why: (blockerContext) => {
      const { name, config } = findOrphanedReplica(blockerContext)!;
      const { host, port } = config.replicaof!;
      return `no other server has its data, and ${name} looks for a master at ${host}:${port} in vain`;
    },
    fix: ({ group }) =>
      `Name ${group.master} in the replicaof of its replicas, and put them on one network with it.`,
  },
  'replicas-locked-out': {
    nodeKind: 'replica',
    line: 'masterauth',
    why: () => 'no replica has its password, so none has its data',
    fix: () => 'Write it as masterauth in the configuration of each.',
  },
  'replicas-unknown': {
    nodeKind: 'master',
    why: () => 'its Sentinels know no replica',
    fix: ({ group }) => `They ask ${group.master} by INFO: look whether it answers them, and names one.`,
  },
  'replicas-by-name': {
    nodeKind: 'sentinel',
    why: () => 'its replicas announce names, and its Sentinels take addresses alone',
    fix: () => 'Write sentinel resolve-hostnames yes, first of all lines.',
  },
  'replicas-elsewhere': {
    nodeKind: 'replica',
    line: 'replica-announce-port',
    why: ({ deployment, group }) => {
      const { name, config } = deployment.redis.find(
        (node) => group.servers.includes(node.name) && node.name !== group.master,
      )!;
      return announcedAddressText(name, config.replicaAnnounceIp, config.replicaAnnouncePort, config.port);
    },
    fix: () => 'Let each replica announce its own address and port.',
  },
  'replicas-behind-host': {
    nodeKind: 'replica',
    line: 'replicaof',
    why: () => "its replicas come by way of the host, and its Sentinels take the host's address for theirs",
    fix: ({ group: { master } }) =>
      `Name ${master} in their replicaof, or write replica-announce-ip and replica-announce-port for each.`,
  },
  'replicas-refuse': {
    nodeKind: 'replica',
    line: 'requirepass',
    why: () => 'every replica has another password than the Sentinels',
    fix: () => 'Give all servers the same.',
  },
  'priority-0': {
    nodeKind: 'replica',
    line: 'replica-priority',
    why: () => 'every replica has replica-priority 0, which forbids it',
    fix: () => 'Give one of them a greater number.',
  },
  disobeyed: {
    nodeKind: 'replica',
    why: () => 'no replica knows SLAVEOF by the name that the Sentinels use',
    fix: ({ group }) => `Let it have its name, or write sentinel rename-command ${group.name}.`,
  },
};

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
  const { nodeKind, line = master, why, fix } = BLOCKER_TEXTS[reason];
  const node = {
    sentinel: group.sentinels[0]!,
    master: group.master,
    replica:
      group.servers.find((name) => name !== group.master) ??
      findOrphanedReplica(blockerContext)?.name ??
      group.master,
  }[nodeKind];
  return { why: why(blockerContext), at: positionOf(deployment, node, line), mend: fix(blockerContext) };
}

export const FIXED_ADDRESSES_ADVICE =
  'an ipv4_address for each node, and addresses in place of names in every configuration file';
