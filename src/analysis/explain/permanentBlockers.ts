/** Detects configuration problems that prevent every failover of a master. */

import { listensLocally } from '../../../models/acl/remoteAccess.ts';
import { isNumeric } from '../../../models/network/address.ts';
import { commandNames, commandOf } from '../../../models/renaming.ts';
import {
  isReachableAsAnnounced,
  resolveNode,
  sentinelsReachableAsAnnounced,
} from '../../domain/deployment/addressResolution.ts';
import type { RedisNode } from '../../domain/deployment/deployment.ts';
import { maxAgreeingSentinels } from '../../domain/deployment/reachableQuorum.ts';
import type { RunFailover } from '../../domain/runResult/runDocument.ts';
import { missingFailoverRights } from '../../input/lint/failoverRights.ts';
import { type MasterGroup, masterGroupsOf, orphanedReplicasOf } from '../../simulation/run/masterGroups.ts';
import { findMonitoredMaster } from './eventContext.ts';
import { type Evidence, eventsIn, viewAt } from './evidence.ts';
import type { Incident } from './incidents.ts';
import { knowsNoPeersOrReplicas, type MasterView } from './masterView.ts';
import { findPeerRefusalBlocker } from './peerRefusals.ts';
import { MAX_NORMAL_SILENCE_MS } from './undetectedFault.ts';

/**
 * A problem that prevents every failover with any seed, so that only a configuration change helps.
 * `obstacleOf` decides which check applies.
 */
export type PermanentBlocker =
  /** Fewer Sentinels monitor the master than its quorum requires. */
  | 'few-sentinels'
  /** Known Sentinels that do not exist raise the number of votes needed for a majority. */
  | 'stale-sentinels'
  | 'duplicate-id'
  | 'undiscovered-sentinels'
  /** Protected mode makes the Sentinels refuse connections from other machines, including each other's. */
  | 'sentinels-protected'
  | 'sentinels-local'
  /** The Sentinels reject each other's password. */
  | 'sentinels-locked-out'
  /** The user with which the Sentinels log in to each other may not ask whether the master is down. */
  | 'sentinels-may-not-ask'
  /** The Sentinels announce addresses at which they cannot be reached. */
  | 'sentinels-elsewhere'
  /**
   * The master has only ever answered the Sentinels with errors, or not at all (this value and the next two).
   */
  | 'refused'
  | 'user-refused'
  | 'unreachable'
  /** The Sentinels monitor an address at which no server listens. */
  | 'wrong-master-address'
  | 'watches-replica'
  | 'no-replica'
  /** Replicas exist, but their `replicaof` address leads to no server. */
  | 'wrong-master-address-on-replicas'
  /** The replicas do not have the master's password. */
  | 'replicas-locked-out'
  | 'replicas-unknown'
  /** The replicas announce hostnames, but the Sentinels accept only IP addresses. */
  | 'replicas-by-name'
  /** The replicas announce addresses that lead to another node or to none. */
  | 'replicas-elsewhere'
  /** The Sentinels see the replicas at the Docker host's gateway address. */
  | 'replicas-behind-host'
  | 'replicas-refuse'
  | 'priority-0'
  | 'renamed-command'
  /** The Sentinels' ACL user may not run all commands of a promotion. */
  | 'rights-missing';

function groupOf({ context }: Evidence, master: string): MasterGroup | undefined {
  return context.deployment && masterGroupsOf(context.deployment).find(({ name }) => name === master);
}

function serversOf({ context }: Evidence, { servers }: MasterGroup): RedisNode[] {
  return context.deployment!.redis.filter(({ name }) => servers.includes(name));
}

/** After these events, a Sentinel may have to discover the replicas and its peers again. */
const REDISCOVERY_EVENTS = new Set(['+reset-master', '+monitor']);

/**
 * Some blockers are inferred from a Sentinel's state, which a command or a restart during the run can produce
 * too. False in that case, because no configuration file needs a fix.
 */
export function isCausedByConfiguration(
  evidence: Evidence,
  master: string,
  blocker: PermanentBlocker,
): boolean {
  const group = groupOf(evidence, master)!;
  switch (blocker) {
    case 'undiscovered-sentinels':
    case 'replicas-unknown':
    case 'unreachable':
    case 'refused':
    case 'user-refused':
      return !eventsIn(evidence, REDISCOVERY_EVENTS, 0, evidence.document.durationMs).some(({ node }) =>
        group.sentinels.includes(node),
      );
    case 'few-sentinels':
      return findMonitoredMaster(evidence.context, master)!.quorum > group.sentinels.length;
    case 'stale-sentinels':
      return evidence.context.deployment!.sentinels.some(({ config }) =>
        config.masters.some(({ name, knownSentinels }) => name === master && knownSentinels.length > 0),
      );
    case 'priority-0':
      return serversOf(evidence, group).every(
        ({ name, config }) => name === group.master || config.replicaPriority === 0,
      );
    default:
      return true;
  }
}

/** Returns the reason why a master has no replica. */
function noReplicaBlocker({ context }: Evidence): PermanentBlocker {
  return orphanedReplicasOf(context.deployment!).length > 0
    ? 'wrong-master-address-on-replicas'
    : 'no-replica';
}

/**
 * Returns the permanent reason why no quorum is reached, or null if there is none.
 * @param view The view of the Sentinel with the most agreeing peers.
 */
export function findQuorumBlocker(
  evidence: Evidence,
  view: MasterView,
  incident: Incident,
): PermanentBlocker | null {
  const group = groupOf(evidence, incident.master);
  if (group === undefined) return null;
  if (monitorsUnusedAddress(evidence, group, incident.host)) return 'wrong-master-address';
  if (group.servers.length === 1) return noReplicaBlocker(evidence);
  if (view.quorum > group.sentinels.length) return 'few-sentinels';
  const faultAt = incident.actions[0]?.t ?? incident.from;
  if (
    knowsNoPeersOrReplicas(view) &&
    view.silentSince !== null &&
    view.silentSince < faultAt - MAX_NORMAL_SILENCE_MS
  ) {
    if (!view.answersWithErrors) return 'unreachable';
    return findMonitoredMaster(evidence.context, incident.master)!.authUser === ''
      ? 'refused'
      : 'user-refused';
  }
  const accessBlocker = findSentinelAccessBlocker(evidence, group, view.quorum);
  if (accessBlocker !== null) return accessBlocker;
  if (view.peers.length + 1 >= view.quorum) return null;
  return shareOneId(evidence, group) ? 'duplicate-id' : 'undiscovered-sentinels';
}

/**
 * Returns `wrong-master-address` if the Sentinels monitor an address without a server, so that later attempts fail too.
 * Otherwise null.
 */
export function findAddressBlocker(evidence: Evidence, { master, host }: Incident): PermanentBlocker | null {
  const group = groupOf(evidence, master);
  return group !== undefined && monitorsUnusedAddress(evidence, group, host) ? 'wrong-master-address' : null;
}

/**
 * True if all Sentinels of the group monitor an address at which no server listens.
 * @param host The master's host as the run's events give it.
 */
function monitorsUnusedAddress(
  { context }: Evidence,
  { name, sentinels }: MasterGroup,
  host: string,
): boolean {
  const deployment = context.deployment!;
  if (deployment.redis.some((node) => node.name === host)) return false;
  const groupSentinels = deployment.sentinels.filter((sentinel) => sentinels.includes(sentinel.name));
  return groupSentinels.every((sentinel) => {
    const record = sentinel.config.masters.find((master) => master.name === name);
    return record !== undefined && resolveNode(record, sentinel.name, deployment.redis, deployment) === null;
  });
}

/**
 * Returns the reason why `needed` Sentinels can never agree: too few accept remote connections, are
 * reachable at their announced address or answer their peers. Null if enough are.
 */
function findSentinelAccessBlocker(
  evidence: Evidence,
  { sentinels }: MasterGroup,
  needed: number,
): PermanentBlocker | null {
  const deployment = evidence.context.deployment!;
  const groupSentinels = deployment.sentinels.filter(({ name }) => sentinels.includes(name));
  if (maxAgreeingSentinels(groupSentinels, deployment.wiring) >= needed) {
    const reachableCount = sentinelsReachableAsAnnounced(groupSentinels, deployment).length;
    const maxAgreeing = reachableCount === groupSentinels.length ? reachableCount : reachableCount + 1;
    return maxAgreeing >= needed
      ? findPeerRefusalBlocker(evidence, sentinels, needed)
      : 'sentinels-elsewhere';
  }
  return groupSentinels.some(({ config }) => listensLocally(config))
    ? 'sentinels-local'
    : 'sentinels-protected';
}

/**
 * True if all Sentinels of the group share one `myid`. A Sentinel ignores hellos that carry its own id
 * (S-HELLO-4).
 */
function shareOneId({ context }: Evidence, { sentinels }: MasterGroup): boolean {
  const groupSentinels = context.deployment!.sentinels.filter(({ name }) => sentinels.includes(name));
  const ids = groupSentinels.map(({ config }) => config.myId);
  return ids[0] !== '' && ids.every((id) => id === ids[0]);
}

/**
 * Returns the reason why this attempt failed if every other attempt will fail the same way. Otherwise null.
 */
export function findAttemptBlocker(evidence: Evidence, attempt: RunFailover): PermanentBlocker | null {
  const { master, from, outcome, leader, abortedAt } = attempt;
  const group = groupOf(evidence, master);
  if (group === undefined || abortedAt === null) return null;
  if (monitorsUnusedAddress(evidence, group, from)) return 'wrong-master-address';
  if (outcome === 'replica-timeout') {
    if (isSlaveofRenamed(evidence, group)) return 'renamed-command';
    return lacksRightsEverywhere(evidence, group) ? 'rights-missing' : null;
  }
  if (outcome === 'not-elected') {
    const view = viewAt(evidence, leader, master, '-failover-abort-not-elected', abortedAt);
    if (view === undefined) return null;
    if (view.votesNeeded > group.sentinels.length) return 'stale-sentinels';
    return findSentinelAccessBlocker(evidence, group, view.votesNeeded);
  }
  const view = viewAt(evidence, leader, master, '-failover-abort-no-good-slave', abortedAt);
  return outcome === 'no-good-replica' && view !== undefined
    ? findReplicaBlocker(evidence, group, view)
    : null;
}

function findReplicaBlocker(
  evidence: Evidence,
  group: MasterGroup,
  { replicas }: MasterView,
): PermanentBlocker | null {
  if (replicas.length > 0) {
    if (replicas.every(({ slavePriority }) => slavePriority === 0)) return 'priority-0';
    if (announceWrongAddresses(evidence, group)) return 'replicas-elsewhere';
    const { gateway } = evidence.context.deployment!.wiring;
    // A replica seen at the gateway address may have a port that the Docker host publishes for the master.
    // Its address then resolves to the master's name.
    if (replicas.every(({ name }) => name === gateway || name === group.master))
      return 'replicas-behind-host';
    return serversOf(evidence, group).every(
      (node) => node.name === group.master || rejectsSentinelPassword(evidence, group, node),
    )
      ? 'replicas-refuse'
      : null;
  }
  if (group.servers.length === 1) return noReplicaBlocker(evidence);
  const servers = serversOf(evidence, group);
  const { config } = servers.find(({ name }) => name === group.master)!;
  if (config.replicaof !== null) return 'watches-replica';
  const isLockedOut = servers.every(
    (node) =>
      node.config === config ||
      (node.config.masteruser === '' && node.config.masterauth !== config.requirepass),
  );
  if (isLockedOut) return 'replicas-locked-out';
  return announceUnresolvedHostnames(evidence, group, servers) ? 'replicas-by-name' : 'replicas-unknown';
}

/** True if no replica is reachable at its announced address, which is where the Sentinels connect. */
function announceWrongAddresses({ context }: Evidence, { master, servers, sentinels }: MasterGroup): boolean {
  const deployment = context.deployment!;
  const nodes = [...deployment.redis, ...deployment.sentinels];
  const replicas = deployment.redis.filter(({ name }) => servers.includes(name) && name !== master);
  return !replicas.some((replica) => isReachableAsAnnounced(replica, sentinels[0], nodes, deployment));
}

/** True if all replicas announce hostnames and no Sentinel has resolve-hostnames enabled (S-HOST-1). */
function announceUnresolvedHostnames(
  { context }: Evidence,
  { master, sentinels }: MasterGroup,
  servers: readonly RedisNode[],
): boolean {
  const groupSentinels = context.deployment!.sentinels.filter(({ name }) => sentinels.includes(name));
  return (
    groupSentinels.every(({ config }) => !config.resolveHostnames) &&
    servers.every(
      ({ name, config: { replicaAnnounceIp } }) =>
        name === master || (replicaAnnounceIp !== '' && !isNumeric(replicaAnnounceIp)),
    )
  );
}

/** True if the server requires a password that the Sentinels do not have. */
function rejectsSentinelPassword(
  { context }: Evidence,
  { name }: MasterGroup,
  { config }: RedisNode,
): boolean {
  const records = context.deployment!.sentinels.flatMap((sentinel) =>
    sentinel.config.masters.filter((master) => master.name === name),
  );
  return (
    config.requirepass !== '' &&
    records.every(({ authPass, authUser }) => authUser === '' && authPass !== config.requirepass)
  );
}

/** True if no replica knows SLAVEOF under the name that the Sentinels use, because of rename-command. */
function isSlaveofRenamed(evidence: Evidence, group: MasterGroup): boolean {
  const { renamedCommands } = findMonitoredMaster(evidence.context, group.name)!;
  const replicas = serversOf(evidence, group).filter(({ name }) => name !== group.master);
  return replicas.every(
    ({ config }) =>
      commandOf(commandNames(config.renamedCommands), renamedCommands.SLAVEOF ?? 'SLAVEOF') !== 'SLAVEOF',
  );
}

/** True if no Sentinel may promote any of the replicas. */
function lacksRightsEverywhere(evidence: Evidence, group: MasterGroup): boolean {
  const replicas = serversOf(evidence, group).filter(({ name }) => name !== group.master);
  const sentinels = evidence.context.deployment!.sentinels.filter(({ name }) =>
    group.sentinels.includes(name),
  );
  return sentinels.every((sentinel) =>
    replicas.every((replica) => missingFailoverRights(sentinel, group.name, [replica], false) !== null),
  );
}
