/** Replicas that Sentinels do not reach, or mistake for somebody else. */
import { isProtected, listensLocally } from '../../../models/acl/door.ts';
import { canMeet } from '../../../models/network/membership.ts';
import type { RedisConfig } from '../../../models/redis/config.ts';
import type { SentinelConfig } from '../../../models/sentinel/config.ts';
import { majority } from '../../../models/sentinel/quorum.ts';
import { mostInAgreement } from '../../domain/deployment/agreement.ts';
import type { RedisNode } from '../../domain/deployment/deployment.ts';
import { type DeploymentDraft, nodeOfHost, type RedisDraft, redisAt } from '../../domain/deployment/draft.ts';
import {
  answersWhereItSays,
  machineOf,
  networksOf,
  nodesBeside,
  type Place,
} from '../../domain/deployment/whereabouts.ts';
import { list } from '../../util/text/numbers.ts';
import { agreedBy, leftTo } from './fault.ts';
import { onNode } from './notation.ts';
import type { PlayedHit } from './rule.ts';
import {
  type Group,
  groupOf,
  isCutShort,
  type LintContext,
  lineOf,
  nameOf,
  serversOf,
  type Watch,
} from './site.ts';

interface Reason {
  readonly text: string;
  readonly directive: string;
  readonly mend: string;
  readonly holds: (config: RedisConfig | SentinelConfig) => boolean;
}

const REASONS: readonly Reason[] = [
  {
    text: 'to 127.0.0.1 only',
    directive: 'bind',
    mend: 'bind 0.0.0.0',
    holds: listensLocally,
  },
  {
    text: 'to nobody from elsewhere, being in protected mode without a password',
    directive: 'protected-mode',
    mend: 'protected-mode no, or requirepass and masterauth',
    holds: (config) => isProtected(config, config),
  },
];

/** Servers that let nobody in from other machines, while somebody who needs them is there. */
export function closedIn(site: LintContext, group: Group): readonly PlayedHit[] {
  const { draft } = site;
  const all = [...serversOf(group), ...group.watchers.map(({ sentinel }) => sentinel)].map(nameOf);
  return REASONS.flatMap(({ text, directive, mend, holds }) => {
    const closed = serversOf(group).filter(
      (server) =>
        !isCutShort(site, server) &&
        holds(server.node.config) &&
        all.some((name) => !nodesBeside(nameOf(server), draft.wiring).includes(name)),
    );
    if (closed.length === 0) return [];
    const message = `${list(closed.map(nameOf))} ${closed.length === 1 ? 'answers' : 'answer'} ${text}: no replica or Sentinel reaches ${closed.length === 1 ? 'it' : 'them'}.`;
    return [{ at: lineOf(closed[0]!, directive), message, mend, fault: leftTo(group, closed.map(nameOf)) }];
  });
}

/** Sentinels that let nobody in from other machines, while somebody who needs them is there. */
export function closedSentinels(site: LintContext, { name, watchers }: Watch): readonly PlayedHit[] {
  const { sentinels, redis, wiring } = site.draft;
  const [{ master }] = watchers;
  const nodes = watchers.map(({ sentinel }) => sentinel.node);
  const needed = Math.max(master.quorum, majority(nodes.length));
  const isHopeless = needed <= nodes.length && mostInAgreement(nodes, wiring) < needed;
  const group = groupOf(site, watchers[0]);
  return REASONS.flatMap(({ text, directive, holds }) => {
    const closed = watchers.filter(({ sentinel: { node } }) => {
      const beside = nodesBeside(node.name, wiring);
      return holds(node.config) && [...sentinels, ...redis].some((other) => !beside.includes(nameOf(other)));
    });
    const [first] = closed;
    if (first === undefined) return [];
    const names = closed.map(({ sentinel }) => nameOf(sentinel));
    const whom = names.length === 1 ? 'it' : 'them';
    const others = nodes.length === 1 ? '' : `the other Sentinels take ${whom} for dead, and `;
    const then = isHopeless
      ? `the Sentinels of ${name} cannot agree, and nobody takes over`
      : `${others}no application elsewhere can ask ${whom} for the master`;
    return [
      {
        at: lineOf(first.sentinel, directive),
        severity: isHopeless ? 'error' : 'warning',
        message: `${list(names)} ${names.length === 1 ? 'answers' : 'answer'} ${text}: ${then}.`,
        fault: isHopeless ? { outage: 'no-failover', group } : agreedBy(group, names),
      },
    ];
  });
}

function answersThere({ draft }: LintContext, node: RedisNode): boolean {
  const nodes = [...draft.redis, ...draft.sentinels].map((each) => each.node);
  return answersWhereItSays(node, draft.sentinels[0]?.node.name, nodes, draft);
}

/** What a replica announces is where Sentinels and clients look for it. */
export function astrayIn(site: LintContext, group: Group): readonly PlayedHit[] {
  return serversOf(group).flatMap((server) => {
    const { config, name } = server.node;
    if (answersThere(site, server.node)) return [];
    const { replicaAnnounceIp: host, replicaAnnouncePort, port: own } = config;
    const port = replicaAnnouncePort || own;
    const isPortAlone = answersThere(site, {
      ...server.node,
      config: { ...config, replicaAnnouncePort: own },
    });
    const where = isPortAlone ? `port ${port}` : `${host}:${port}`;
    return [
      {
        at: lineOf(server, isPortAlone ? 'replica-announce-port' : 'replica-announce-ip'),
        message: `As a replica ${name} announces ${where}, where it does not answer: no Sentinel promotes it.`,
        mend: isPortAlone
          ? onNode(`replica-announce-port ${own}`, server, site)
          : `announce an address and a port that lead to ${name}`,
        fault: leftTo(group, [name]),
      },
    ];
  });
}

/** Sentinels ask the master for its replicas, and learn nothing of theirs. */
export function behindReplicas({ draft }: LintContext, group: Group): readonly PlayedHit[] {
  const { master, replicas } = group;
  return replicas.flatMap((replica) => {
    const { replicaof } = replica.node.config;
    const above = replicaof === null ? master : redisAt(draft, replicaof, replica.node.name);
    if (above === master || above === undefined) return [];
    const message = `${nameOf(replica)} follows ${nameOf(above)}, which is a replica itself: Sentinels do not know of it, and never promote it.`;
    return [
      {
        at: lineOf(replica, 'replicaof'),
        message,
        mend: `let it follow ${nameOf(master)}`,
        fault: leftTo(group, [nameOf(replica)]),
      },
    ];
  });
}

/** Who answers where a replica is seen that comes by way of the host: whoever publishes its port there. */
function seenAs({ wiring }: DeploymentDraft, { node }: RedisDraft): string | undefined {
  return wiring.published.get(`${wiring.gateway}:${node.config.port}`);
}

/** Whether this leads to the master by a port that the host publishes. */
function leadsByHost({ wiring }: DeploymentDraft, way: Place | null, master: RedisDraft): boolean {
  return way !== null && wiring.published.get(`${way.host}:${way.port}`) === nameOf(master);
}

/** A replica that the Sentinels hear of from its master, and have no way to. */
export function apartFrom(site: LintContext, group: Group): readonly PlayedHit[] {
  const { draft } = site;
  const { wiring } = draft;
  const { master, replicas, watchers } = group;
  const isFoundByHost = (replica: RedisDraft) =>
    replica.node.config.replicaAnnounceIp === ''
      ? leadsByHost(draft, replica.node.config.replicaof, master) &&
        seenAs(draft, replica) === nameOf(replica)
      : answersThere(site, replica.node);
  const on = (name: string) => networksOf(machineOf(name, wiring), wiring);
  const lost = replicas.filter(
    (replica) =>
      watchers.length > 0 &&
      !isFoundByHost(replica) &&
      !watchers.some(({ sentinel }) => canMeet(on(nameOf(sentinel)), on(nameOf(replica)))),
  );
  if (lost.length === 0) return [];
  const message = `${list(lost.map(nameOf))} ${lost.length === 1 ? 'has' : 'have'} no network in common with the Sentinels, who cannot promote ${lost.length === 1 ? 'it' : 'them'}.`;
  return [
    {
      at: lost[0]!.node.at,
      message,
      mend: 'put all nodes and Sentinels on one network',
      fault: leftTo(group, lost.map(nameOf)),
    },
  ];
}

/** A replica in the file of a Sentinel that is the master by another address: it is told to follow itself (S-ROLE-5). */
export function itsOwnReplica({ draft }: LintContext, group: Group): readonly PlayedHit[] {
  const master = nameOf(group.master);
  return group.watchers.flatMap(({ sentinel, master: watched, at }) => {
    const { name, knownReplicas } = watched;
    const isMaster = (place: Place) => nodeOfHost(draft, place, nameOf(sentinel)) === master;
    const known = isMaster(watched) ? knownReplicas.find(isMaster) : undefined;
    if (known === undefined) return [];
    const where = `${known.host} ${known.port}`;
    const message = `${nameOf(sentinel)} takes ${master} at ${where} for a replica, and makes it follow itself: nobody can write.`;
    return [{ at, message, mend: `remove the line: sentinel known-replica ${name} ${where}`, fault: null }];
  });
}

function answerOf(lost: readonly RedisDraft[], { draft }: LintContext, master: RedisDraft): string {
  const found = lost.flatMap((replica) => seenAs(draft, replica) ?? []);
  if (found.includes(nameOf(master))) return 'where the master seems to be its own replica';
  return found.length === 0 ? 'where nobody answers' : `where ${found[0]} answers`;
}

/** Who comes by way of a published port is seen at the address of the network, unless it says where it is. */
export function behindHost(site: LintContext, group: Group): readonly PlayedHit[] {
  const { draft } = site;
  const { master, replicas, watchers } = group;
  const isBehind = (way: Place | null) => leadsByHost(draft, way, master);
  const isTold = watchers.some((watcher) => isBehind(watcher.master));
  const lost = replicas.filter(
    (replica) =>
      replica.node.config.replicaAnnounceIp === '' &&
      seenAs(draft, replica) !== nameOf(replica) &&
      !nodesBeside(nameOf(master), draft.wiring).includes(nameOf(replica)) &&
      (isTold || isBehind(replica.node.config.replicaof)),
  );
  if (lost.length === 0) return [];
  const isSoAtFirst = lost.some((replica) => isBehind(replica.node.config.replicaof));
  const verb = lost.length === 1 ? 'follows' : 'follow';
  const how = isSoAtFirst
    ? `${verb} the master by way of the host`
    : `${verb} the master by way of the host as soon as the Sentinels, who know it there, have corrected ${lost.length === 1 ? 'it' : 'them'} (after failover-timeout)`;
  const message = `${list(lost.map(nameOf))} ${how}, so the Sentinels see ${lost.length === 1 ? 'it' : 'them'} at the address of the network, ${answerOf(lost, site, master)}.`;
  return [
    {
      at: lineOf(lost[0]!, 'replicaof'),
      message,
      mend: 'replica-announce-ip and replica-announce-port on each node',
      fault: leftTo(group, lost.map(nameOf)),
    },
  ];
}
