/** Finds nodes that Sentinels cannot reach, or that they mistake for another node. */
import { isProtected, listensLocally } from '../../../models/acl/door.ts';
import { canMeet } from '../../../models/network/membership.ts';
import type { RedisConfig } from '../../../models/redis/config.ts';
import type { SentinelConfig } from '../../../models/sentinel/config.ts';
import { majority } from '../../../models/sentinel/quorum.ts';
import {
  type HostPort,
  isReachableAsAnnounced,
  machineOf,
  networksOf,
  nodesOnSameMachine,
} from '../../domain/deployment/addressResolution.ts';
import type { RedisNode } from '../../domain/deployment/deployment.ts';
import {
  type DeploymentDraft,
  findNodeName,
  findRedisDraft,
  type RedisDraft,
} from '../../domain/deployment/deploymentDraft.ts';
import { maxAgreeingSentinels } from '../../domain/deployment/reachableQuorum.ts';
import { formatList } from '../../util/text/format.ts';
import { faultRelyingOnReplicas, faultRelyingOnSentinels } from './findingFault.ts';
import { fixOnNode } from './fixNotation.ts';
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
import type { SimulatedHit } from './rule.ts';

interface AccessRestriction {
  readonly text: string;
  readonly directive: string;
  readonly fix: string;
  readonly applies: (config: RedisConfig | SentinelConfig) => boolean;
}

const ACCESS_RESTRICTIONS: readonly AccessRestriction[] = [
  {
    text: 'to 127.0.0.1 only',
    directive: 'bind',
    fix: 'bind 0.0.0.0',
    applies: listensLocally,
  },
  {
    text: 'to nobody from elsewhere, being in protected mode without a password',
    directive: 'protected-mode',
    fix: 'protected-mode no, or requirepass and masterauth',
    applies: (config) => isProtected(config, config),
  },
];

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
    const message = `${formatList(restricted.map(nameOf))} ${restricted.length === 1 ? 'answers' : 'answer'} ${text}: no replica or Sentinel reaches ${restricted.length === 1 ? 'it' : 'them'}.`;
    return [
      {
        at: directivePosition(restricted[0]!, directive),
        message,
        fix,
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
    const others = nodes.length === 1 ? '' : `the other Sentinels take ${pronoun} for dead, and `;
    const effect = isQuorumImpossible
      ? `the Sentinels of ${name} cannot agree, and nobody takes over`
      : `${others}no application elsewhere can ask ${pronoun} for the master`;
    return [
      {
        at: directivePosition(first.sentinel, directive),
        severity: isQuorumImpossible ? 'error' : 'warning',
        message: `${formatList(names)} ${names.length === 1 ? 'answers' : 'answer'} ${text}: ${effect}.`,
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
    const { replicaAnnounceIp: host, replicaAnnouncePort, port: listenPort } = config;
    const port = replicaAnnouncePort || listenPort;
    const isOnlyPortWrong = answersAtAnnouncedAddress(context, {
      ...server.node,
      config: { ...config, replicaAnnouncePort: listenPort },
    });
    const address = isOnlyPortWrong ? `port ${port}` : `${host}:${port}`;
    return [
      {
        at: directivePosition(server, isOnlyPortWrong ? 'replica-announce-port' : 'replica-announce-ip'),
        message: `As a replica ${name} announces ${address}, where it does not answer: no Sentinel promotes it.`,
        fix: isOnlyPortWrong
          ? fixOnNode(`replica-announce-port ${listenPort}`, server, context)
          : `announce an address and a port that lead to ${name}`,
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
    const message = `${nameOf(replica)} follows ${nameOf(upstream)}, which is a replica itself: Sentinels do not know of it, and never promote it.`;
    return [
      {
        at: directivePosition(replica, 'replicaof'),
        message,
        fix: `let it follow ${nameOf(master)}`,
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
  return wiring.published.get(`${wiring.gateway}:${node.config.port}`);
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
  const message = `${formatList(unreachable.map(nameOf))} ${unreachable.length === 1 ? 'has' : 'have'} no network in common with the Sentinels, who cannot promote ${unreachable.length === 1 ? 'it' : 'them'}.`;
  return [
    {
      at: unreachable[0]!.node.at,
      message,
      fix: 'put all nodes and Sentinels on one network',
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
    const isMaster = (address: HostPort) => findNodeName(draft, address, nameOf(sentinel)) === master;
    const known = isMaster(monitoredMaster) ? knownReplicas.find(isMaster) : undefined;
    if (known === undefined) return [];
    const address = `${known.host} ${known.port}`;
    const message = `${nameOf(sentinel)} takes ${master} at ${address} for a replica, and makes it follow itself: nobody can write.`;
    return [{ at, message, fix: `remove the line: sentinel known-replica ${name} ${address}`, fault: null }];
  });
}

function describeGatewayAnswer(
  unreachable: readonly RedisDraft[],
  { draft }: LintContext,
  master: RedisDraft,
): string {
  const responders = unreachable.flatMap((replica) => nodeAtGatewayPort(draft, replica) ?? []);
  if (responders.includes(nameOf(master))) return 'where the master seems to be its own replica';
  return responders.length === 0 ? 'where nobody answers' : `where ${responders[0]} answers`;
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
  const verb = unreachable.length === 1 ? 'follows' : 'follow';
  const routeText = isViaHostFromStart
    ? `${verb} the master by way of the host`
    : `${verb} the master by way of the host as soon as the Sentinels, who know it there, have corrected ${unreachable.length === 1 ? 'it' : 'them'} (after failover-timeout)`;
  const message = `${formatList(unreachable.map(nameOf))} ${routeText}, so the Sentinels see ${unreachable.length === 1 ? 'it' : 'them'} at the address of the network, ${describeGatewayAnswer(unreachable, context, master)}.`;
  return [
    {
      at: directivePosition(unreachable[0]!, 'replicaof'),
      message,
      fix: 'replica-announce-ip and replica-announce-port on each node',
      fault: faultRelyingOnReplicas(group, unreachable.map(nameOf)),
    },
  ];
}
