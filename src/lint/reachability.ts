/** Finds nodes that Sentinels cannot reach, or that they mistake for another node. */

import { isProtected, listensLocally } from '../../models/acl/remoteAccess.ts';
import { type HostPort, isLoopback } from '../../models/network/address.ts';
import { canMeet } from '../../models/network/membership.ts';
import type { RedisConfig } from '../../models/redis/config/config.ts';
import type { SentinelConfig } from '../../models/sentinel/config.ts';
import { majority } from '../../models/sentinel/quorum.ts';
import { servicePortOf } from '../../models/tls.ts';
import { bindOrder, nodeUnreachable, protectedMode } from '../domain/causes/accessCauses.ts';
import { wrongAnnouncedAddress } from '../domain/causes/sentinelCauses.ts';
import {
  isReachableAsAnnounced,
  machineOf,
  networksOf,
  nodesOnSameMachine,
} from '../domain/deployment/addressResolution.ts';
import { TRADE_OFFS } from '../domain/deployment/changes/tradeOffs.ts';
import type { RedisNode } from '../domain/deployment/deployment.ts';
import type { SentinelDraft } from '../domain/deployment/deploymentDraft.ts';
import {
  type DeploymentDraft,
  findKnownReplica,
  findNodeName,
  findRedisDraft,
  type RedisDraft,
} from '../domain/deployment/deploymentDraft.ts';
import { maxAgreeingSentinels } from '../domain/deployment/reachableQuorum.ts';
import { assumedVersionNote } from '../domain/deployment/versions/assumedVersion.ts';
import { capitalize, formatList } from '../util/text/format.ts';
import { faultRelyingOnReplicas, faultRelyingOnSentinels } from './findingFault.ts';
import {
  directivePosition,
  groupOfMonitor,
  hasTruncatedLine,
  type LintContext,
  type MonitorSet,
  nameOf,
  type ReplicationGroup,
  serversOf,
} from './lintContext.ts';
import { instructionFor } from './repairs/instruction.ts';
import { settingOn } from './repairs/repair.ts';
import type { SimulatedHit } from './rule.ts';
import { type BrokenLinks, sentinelLinksTo } from './writeObstacles.ts';

interface AccessRestriction {
  readonly text: string;
  readonly directive: string;
  readonly fix: string;
  readonly applies: (config: RedisConfig | SentinelConfig) => boolean;
}

export const ACCESS_RESTRICTIONS: readonly AccessRestriction[] = [
  {
    text: 'only local connections (bind 127.0.0.1)',
    directive: 'bind',
    fix: 'Add the address that the other nodes use to bind.',
    applies: listensLocally,
  },
  {
    text: 'only local connections (protected mode without a password)',
    directive: 'protected-mode',
    fix: `${capitalize(TRADE_OFFS['protected-mode'].safety.alternative)}. Or set protected-mode no.`,
    applies: (config) => isProtected(config, config),
  },
];

function remoteLinksTo(names: readonly string[], { wiring }: DeploymentDraft): BrokenLinks {
  return (from, to) =>
    names.includes(nameOf(to)) && !nodesOnSameMachine(nameOf(to), wiring).includes(nameOf(from));
}

/** Finds servers that reject connections from other machines although a replica or Sentinel runs on one. */
export function findLocalOnlyServers(context: LintContext, group: ReplicationGroup): readonly SimulatedHit[] {
  const { draft } = context;
  const all = [...serversOf(group), ...group.monitors.map(({ sentinel }) => sentinel)].map(nameOf);
  return ACCESS_RESTRICTIONS.flatMap(({ text, directive, fix, applies }) => {
    const restricted = serversOf(group).filter(
      (server) =>
        !hasTruncatedLine(context, server) &&
        applies(server.node.config) &&
        all.some((name) => !nodesOnSameMachine(nameOf(server), draft.wiring).includes(name)),
    );
    if (restricted.length === 0) return [];
    const message = `${formatList(restricted.map(nameOf))} ${restricted.length === 1 ? 'accepts' : 'accept'} ${text}.`;
    const detail = `Replicas and Sentinels at other addresses cannot reach ${restricted.length === 1 ? 'it' : 'them'}.`;
    // Before 7.0, a bind line turns protected mode off.
    const versioned = restricted.filter(({ places }) => directive !== 'bind' && places.has('bind'));
    return [
      {
        at: directivePosition(restricted[0]!, directive),
        message,
        detail: detail + assumedVersionNote(...versioned.map(({ node }) => node)),
        fix,
        cause: directive === 'bind' ? nodeUnreachable : protectedMode,
        consequence: { breaks: remoteLinksTo(restricted.map(nameOf), draft) },
        fault: faultRelyingOnReplicas(group, restricted.map(nameOf)),
      },
    ];
  });
}

/** Finds Sentinels that reject connections from other machines although another node runs on one. */
export function findLocalOnlySentinels(
  context: LintContext,
  { name, monitors }: MonitorSet,
): readonly SimulatedHit[] {
  const { sentinels, redis, wiring } = context.draft;
  const [{ master }] = monitors;
  const nodes = monitors.map(({ sentinel }) => sentinel.node);
  const needed = Math.max(master.quorum, majority(nodes.length));
  const isQuorumImpossible = needed <= nodes.length && maxAgreeingSentinels(nodes, wiring) < needed;
  const group = groupOfMonitor(context, monitors[0]);
  return ACCESS_RESTRICTIONS.flatMap(({ text, directive, applies }) => {
    const restricted = monitors.filter(({ sentinel: { node } }) => {
      const colocated = nodesOnSameMachine(node.name, wiring);
      return (
        applies(node.config) && [...sentinels, ...redis].some((other) => !colocated.includes(nameOf(other)))
      );
    });
    const [first] = restricted;
    if (first === undefined) return [];
    const names = restricted.map(({ sentinel }) => nameOf(sentinel));
    const pronoun = names.length === 1 ? 'it' : 'them';
    const others = nodes.length === 1 ? '' : `, and the other Sentinels mark ${pronoun} as down`;
    const effect = isQuorumImpossible
      ? `The Sentinels of ${name} cannot agree, so no failover is possible`
      : `Remote clients cannot ask ${pronoun} for the master${others}`;
    return [
      {
        at: directivePosition(first.sentinel, directive),
        cause: directive === 'bind' ? nodeUnreachable : protectedMode,
        fix:
          directive === 'bind'
            ? 'Remove bind from every sentinel.conf, or add the address that the other nodes use.'
            : 'Set protected-mode no in every sentinel.conf.',
        // Clients need one Sentinel that answers.
        consequence:
          names.length === nodes.length ? 'stops-writes' : { breaks: remoteLinksTo(names, context.draft) },
        message: `${formatList(names)} ${names.length === 1 ? 'accepts' : 'accept'} ${text}.`,
        detail: `${effect}.`,
        fault: isQuorumImpossible ? { outage: 'no-failover', group } : faultRelyingOnSentinels(group, names),
      },
    ];
  });
}

function answersAtAnnouncedAddress({ draft }: LintContext, node: RedisNode): boolean {
  const nodes = [...draft.redis, ...draft.sentinels].map((each) => each.node);
  return isReachableAsAnnounced(node, draft.sentinels[0]?.node.name, nodes, draft);
}

/**
 * Finds servers that announce an address they do not answer at. Sentinels and clients look for a replica at
 * its announced address.
 */
export function findWrongAnnouncements(
  context: LintContext,
  group: ReplicationGroup,
): readonly SimulatedHit[] {
  return serversOf(group).flatMap((server) => {
    const { config, name } = server.node;
    if (answersAtAnnouncedAddress(context, server.node)) return [];
    const { replicaAnnounceIp: host, replicaAnnouncePort } = config;
    const listenPort = servicePortOf(config);
    const port = replicaAnnouncePort || listenPort;
    const isOnlyPortWrong = answersAtAnnouncedAddress(context, {
      ...server.node,
      config: { ...config, replicaAnnouncePort: listenPort },
    });
    const address = isOnlyPortWrong ? `port ${port}` : `${host}:${port}`;
    return [
      {
        at: directivePosition(server, isOnlyPortWrong ? 'replica-announce-port' : 'replica-announce-ip'),
        message: `As a replica, ${name} announces ${address}, where it is not reachable.`,
        detail: `Sentinel cannot promote it.`,
        cause: wrongAnnouncedAddress,
        fix: isOnlyPortWrong
          ? `${instructionFor(context, settingOn([server], 'replica-announce-port', String(listenPort)))}.`
          : `Announce an address and port that reach ${name}.`,
        // The Sentinels keep the monitored address of the first master.
        ...(server !== group.master && { consequence: { breaks: sentinelLinksTo([server]) } }),
        fault: faultRelyingOnReplicas(group, [name]),
      },
    ];
  });
}

/** Finds chained replicas. Sentinels discover only the master's direct replicas. */
export function findChainedReplicas(
  { draft }: LintContext,
  group: ReplicationGroup,
): readonly SimulatedHit[] {
  const { master, replicas } = group;
  return replicas.flatMap((replica) => {
    const { replicaof } = replica.node.config;
    const upstream = replicaof === null ? master : findRedisDraft(draft, replicaof, replica.node.name);
    if (upstream === master || upstream === undefined) return [];
    const message = `${nameOf(replica)} replicates from ${nameOf(upstream)}, which is itself a replica.`;
    const detail = `Sentinel does not discover chained replicas, so it never promotes this one.`;
    return [
      {
        at: directivePosition(replica, 'replicaof'),
        message,
        detail,
        fix: `Point its replicaof at ${nameOf(master)}.`,
        consequence: { breaks: (from, to) => from === replica && to !== upstream },
        fault: faultRelyingOnReplicas(group, [nameOf(replica)]),
      },
    ];
  });
}

/**
 * Returns the node that publishes this replica's port on the Docker host. A replica that connects through the
 * host appears at the gateway address, so Sentinels that look for it reach that node.
 */
function nodeAtGatewayPort({ wiring }: DeploymentDraft, { node }: RedisDraft): string | undefined {
  return wiring.published.get(`${wiring.gateway}:${servicePortOf(node.config)}`);
}

/** Whether an address reaches the master through a port published on the host. */
function reachesMasterViaHost(
  { wiring }: DeploymentDraft,
  address: HostPort | null,
  master: RedisDraft,
): boolean {
  return address !== null && wiring.published.get(`${address.host}:${address.port}`) === nameOf(master);
}

/** Finds replicas that the Sentinels discover through the master but share no network with. */
export function findReplicasOnOtherNetworks(
  context: LintContext,
  group: ReplicationGroup,
): readonly SimulatedHit[] {
  const { draft } = context;
  const { wiring } = draft;
  const { master, replicas, monitors } = group;
  const isFoundByHost = (replica: RedisDraft) =>
    replica.node.config.replicaAnnounceIp === ''
      ? reachesMasterViaHost(draft, replica.node.config.replicaof, master) &&
        nodeAtGatewayPort(draft, replica) === nameOf(replica)
      : answersAtAnnouncedAddress(context, replica.node);
  const networksOfNode = (name: string) => networksOf(machineOf(name, wiring), wiring);
  const unreachable = replicas.filter(
    (replica) =>
      monitors.length > 0 &&
      !isFoundByHost(replica) &&
      !monitors.some(({ sentinel }) =>
        canMeet(networksOfNode(nameOf(sentinel)), networksOfNode(nameOf(replica))),
      ),
  );
  if (unreachable.length === 0) return [];
  const message = `${formatList(unreachable.map(nameOf))} ${unreachable.length === 1 ? 'shares' : 'share'} no network with the Sentinels and cannot be promoted.`;
  return [
    {
      at: unreachable[0]!.node.at,
      message,
      fix: 'Attach all servers and Sentinels to one network.',
      consequence: { breaks: sentinelLinksTo(unreachable) },
      fault: faultRelyingOnReplicas(group, unreachable.map(nameOf)),
    },
  ];
}

/**
 * Finds a `known-replica` line that is the master under another address. The Sentinel then tells the master
 * to replicate from itself (S-ROLE-5).
 */
export function findMasterListedAsReplica(
  { draft }: LintContext,
  group: ReplicationGroup,
): readonly SimulatedHit[] {
  const master = nameOf(group.master);
  return group.monitors.flatMap(({ sentinel, master: monitoredMaster, at }) => {
    const { name, knownReplicas } = monitoredMaster;
    if (findNodeName(draft, monitoredMaster, nameOf(sentinel)) !== master) return [];
    const known = knownReplicas.find((each) => findKnownReplica(draft, each, nameOf(sentinel)) === master);
    if (known === undefined) return [];
    const address = `${known.host} ${known.port}`;
    const message = `${nameOf(sentinel)} lists the master ${master} as a replica at ${address}.`;
    const detail = `It makes the master replicate from itself, which blocks all writes.`;
    return [
      {
        at,
        message,
        detail,
        fix: `Remove this line: sentinel known-replica ${name} ${address}`,
        consequence: 'stops-writes',
        fault: null,
      },
    ];
  });
}

function describeGatewayAnswer(
  unreachable: readonly RedisDraft[],
  { draft }: LintContext,
  master: RedisDraft,
): string {
  const responders = unreachable.flatMap((replica) => nodeAtGatewayPort(draft, replica) ?? []);
  if (responders.includes(nameOf(master)))
    return 'where the master answers and appears to be its own replica';
  return responders.length === 0 ? 'where nothing listens' : `where ${responders[0]} answers`;
}

/**
 * Finds replicas that connect to the master through a published port. Unless they announce an address, they
 * appear at the network's gateway address.
 */
export function findReplicasBehindNat(
  context: LintContext,
  group: ReplicationGroup,
): readonly SimulatedHit[] {
  const { draft } = context;
  const { master, replicas, monitors } = group;
  const isViaHost = (address: HostPort | null) => reachesMasterViaHost(draft, address, master);
  const isMonitoredViaHost = monitors.some((monitor) => isViaHost(monitor.master));
  const unreachable = replicas.filter(
    (replica) =>
      replica.node.config.replicaAnnounceIp === '' &&
      nodeAtGatewayPort(draft, replica) !== nameOf(replica) &&
      !nodesOnSameMachine(nameOf(master), draft.wiring).includes(nameOf(replica)) &&
      (isMonitoredViaHost || isViaHost(replica.node.config.replicaof)),
  );
  if (unreachable.length === 0) return [];
  const isViaHostFromStart = unreachable.some((replica) => isViaHost(replica.node.config.replicaof));
  const verb = unreachable.length === 1 ? 'connects' : 'connect';
  const routeText = isViaHostFromStart
    ? `${verb} to the master through a published port`
    : `${verb} to the master through a published port once Sentinel has reconfigured ${unreachable.length === 1 ? 'it' : 'them'} (after failover-timeout)`;
  const message = `${formatList(unreachable.map(nameOf))} ${routeText}.`;
  const detail = `Sentinel then sees ${unreachable.length === 1 ? 'it' : 'them'} at the Docker gateway address, ${describeGatewayAnswer(unreachable, context, master)}.`;
  return [
    {
      at: directivePosition(unreachable[0]!, 'replicaof'),
      message,
      detail,
      cause: wrongAnnouncedAddress,
      fix: 'Set replica-announce-ip and replica-announce-port on every server.',
      consequence: { breaks: sentinelLinksTo(unreachable) },
      fault: faultRelyingOnReplicas(group, unreachable.map(nameOf)),
    },
  ];
}

/** Applies only before Redis 7. */
export function findLoopbackFirst(sentinel: SentinelDraft): SimulatedHit[] {
  const { config, name } = sentinel.node;
  if (!isLoopback(config.bind[0] ?? '') || listensLocally(config)) return [];
  const message = `${name} has a loopback address first in bind.`;
  const detail = bindOrder.meaning;
  return [{ at: directivePosition(sentinel, 'bind'), message, detail, cause: bindOrder, fault: null }];
}
