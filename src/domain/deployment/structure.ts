/** What makes a set of nodes a deployment: masters, replicas that follow them, sentinels that watch them. */
import { isNumeric, leadsBack } from '../../../models/network/address.ts';
import type { MonitoredMaster } from '../../../models/sentinel/config.ts';
import { suggestion } from '../../util/parsing/nearest.ts';
import { addError, addNote, addWarning, hasErrors, startOf, UNKNOWN } from '../../util/parsing/problems.ts';
import { list } from '../../util/text/numbers.ts';
import {
  type DeploymentDraft,
  nodeOfHost,
  type RedisDraft,
  redisAt,
  type SentinelDraft,
  serverNames,
} from './draft.ts';
import { circleFrom, type Follows, unwatchedGroups } from './groups.ts';
import { mention, serverAt, whyNobody } from './mentions.ts';
import { monitorLine } from './monitorLine.ts';
import { FILL_IN, isPlaceholder } from './placeholders.ts';
import { nodesBeside } from './whereabouts.ts';

/** Redis Cluster replaces its masters itself, and its nodes refuse the REPLICAOF of a Sentinel: there is nothing to play. */
function withoutClusters<Draft extends DeploymentDraft>(draft: Draft): Draft {
  const nodes = draft.redis.filter(({ node }) => node.config.unmodelled['cluster-enabled'] === 'yes');
  const [first] = nodes;
  if (first === undefined) return draft;
  const names = list(nodes.map(({ node }) => node.name));
  const why = `${names} ${nodes.length === 1 ? 'is a node' : 'are nodes'} of a Redis Cluster, which replaces its masters itself`;
  const isWatched = draft.sentinels.some(({ node }) =>
    node.config.masters.some((master) => nodes.includes(redisAt(draft, master, node.name)!)),
  );
  const { at, text } = first.places.get('cluster-enabled') ?? { at: first.node.at, text: '' };
  const redis = draft.redis.filter((server) => !nodes.includes(server));
  if (isWatched || redis.length === 0) {
    addError(
      draft.problems,
      at,
      isWatched ? `${why}: no Sentinel can do that, as they refuse REPLICAOF` : why,
      {
        found: text,
        expected: 'servers that Sentinels can make masters and replicas',
        hint: 'cluster-enabled no with Sentinels, or a Redis Cluster without them',
        rule: UNKNOWN,
      },
    );
  } else addNote(draft.problems, at, `${why}: left out`, { found: text });
  return { ...draft, redis };
}

/** A server runs without finding its master; where nobody else is one there is nothing to play. */
function followed(draft: DeploymentDraft, { node, places }: RedisDraft): string | null {
  const { replicaof } = node.config;
  if (replicaof === null) return null;
  const line = mention(node.name, replicaof, places.get('replicaof'), 1, node.at);
  const server = serverAt(draft, line);
  if (server !== null && server.name !== node.name) return server.name;
  const hint = suggestion(replicaof.host, serverNames(draft));
  const itself =
    !isNumeric(replicaof.host) && isPlaceholder(replicaof.host)
      ? { why: `${replicaof.host} is still to be filled in`, hint: FILL_IN }
      : { why: `${replicaof.host} ${replicaof.port} is ${node.name} itself`, hint: 'name its master' };
  const nobody = server === null ? whyNobody(draft, line, hint) : itself;
  const hasMaster = draft.redis.some((other) => other.node.config.replicaof === null);
  const add = hasMaster ? addWarning : addError;
  add(draft.problems, line.hostAt, `${nobody.why}: ${node.name} never synchronizes`, {
    found: line.line,
    expected: 'the host name of a Redis node',
    hint: nobody.hint,
    rule: 'replica-unusable',
  });
  return null;
}

function readFollows(draft: DeploymentDraft): Follows {
  const follows = new Map<string, string>();
  for (const replica of draft.redis) {
    const master = followed(draft, replica);
    if (master !== null) follows.set(replica.node.name, master);
  }
  return follows;
}

/** Reports every circle once; true if there is one. */
function reportCircles(draft: DeploymentDraft, follows: Follows): boolean {
  const seen = new Set<string>();
  for (const { node, places } of draft.redis) {
    const circle = circleFrom(node.name, follows);
    if (circle.length === 0 || seen.has(circle[0]!)) continue;
    if (!circle.includes(node.name)) continue;
    for (const name of circle) seen.add(name);
    const place = places.get('replicaof');
    addError(
      draft.problems,
      place?.at ?? node.at,
      `the replicas follow each other in a circle: ${[...circle, circle[0]].join(' -> ')}`,
      {
        found: place?.text ?? '',
        expected: 'one node without a replicaof line',
        hint: 'remove the replicaof line of the node that is to be the master',
        rule: 'replica-unusable',
      },
    );
  }
  return seen.size > 0;
}

/** A monitor line that leads to a master; empty: there is none. */
function rightLine(draft: DeploymentDraft, { node }: SentinelDraft, watched: MonitoredMaster): string {
  const master = draft.redis.find((server) => server.node.config.replicaof === null);
  return master === undefined ? '' : monitorLine(node, watched, master.node, draft);
}

/** Sentinel does not start with a name that is unknown; at an address it waits for somebody to answer. */
function isLookedUp({ host }: MonitoredMaster): boolean {
  return !isNumeric(host) && !leadsBack(host);
}

/** `isAlone`: no other Sentinel would start either. */
function monitoredNode(
  draft: DeploymentDraft,
  sentinel: SentinelDraft,
  master: MonitoredMaster,
  isAlone: boolean,
): string | null {
  const { node, places } = sentinel;
  const line = mention(node.name, master, places.get(master.name), 3, node.at);
  const server = serverAt(draft, line);
  if (server !== null) return server.name;
  const starts = !isLookedUp(master);
  const otherwise = starts ? rightLine(draft, sentinel, master) : suggestion(master.host, serverNames(draft));
  const { why, hint } = whyNobody(draft, line, otherwise);
  const add = starts || !isAlone ? addWarning : addError;
  const end = starts ? 'watches nothing, and never fails over' : 'does not start';
  add(draft.problems, line.hostAt, starts || !isAlone ? `${why}: ${node.name} ${end}` : why, {
    found: line.line,
    expected: 'the host name or the address of a Redis node',
    hint,
    rule: 'master-not-found',
  });
  return null;
}

/** Those that find nobody under the name of their master end; the others go on without them. */
function startingSentinels(draft: DeploymentDraft): readonly SentinelDraft[] {
  return draft.sentinels.filter(({ node }) =>
    node.config.masters.every(
      (master) => !isLookedUp(master) || redisAt(draft, master, node.name) !== undefined,
    ),
  );
}

function readMonitored(draft: DeploymentDraft, isAlone: boolean): ReadonlySet<string> {
  const monitored = new Set<string>();
  const idle = draft.sentinels.filter(({ node }) => node.config.masters.length === 0).map(({ node }) => node);
  if (idle.length > 0) {
    const names = list(idle.map(({ name }) => name));
    const text = idle.length === 1 ? `the sentinel ${names} monitors` : `the sentinels ${names} monitor`;
    addError(draft.problems, idle[0]!.at, `${text} no master`, {
      expected: 'sentinel monitor <name> <host> <port> <quorum>',
      hint: 'add a sentinel monitor line',
      rule: 'master-not-found',
    });
  }
  for (const sentinel of draft.sentinels) {
    for (const master of sentinel.node.config.masters) {
      const node = monitoredNode(draft, sentinel, master, isAlone);
      if (node !== null) monitored.add(node);
      // Sentinel makes a replica of a master that it is told to be one.
      for (const known of master.knownReplicas) {
        const replica = nodeOfHost(draft, known, sentinel.node.name);
        if (replica !== null) monitored.add(replica);
      }
    }
  }
  return monitored;
}

/** On one machine the second one to listen on a port exits. */
function reportTakenPorts({ redis, sentinels, wiring, unread = [], problems }: DeploymentDraft): void {
  const nodes = [...redis, ...sentinels].map(({ node }) => node).filter(({ name }) => !unread.includes(name));
  for (const [index, { name, at, config }] of nodes.entries()) {
    const first = nodes
      .slice(0, index)
      .find((other) => other.config.port === config.port && nodesBeside(name, wiring).includes(other.name));
    if (first === undefined) continue;
    addError(problems, at, `${name} does not start: port ${config.port} is taken by ${first.name}`, {
      found: `port ${config.port}`,
      expected: 'a port of its own for each node on one machine',
      hint: `give ${name} another port`,
    });
  }
}

/** The servers that no Sentinel watches are no business of a failover; gives the others. */
function watchedServers(
  draft: DeploymentDraft,
  follows: Follows,
  monitored: ReadonlySet<string>,
): readonly RedisDraft[] {
  const aside = unwatchedGroups(draft, follows, monitored);
  const [first] = aside.flat();
  if (first !== undefined) {
    const groups = aside.map((group) => {
      const [master, ...replicas] = group.map(({ node }) => node.name);
      return replicas.length === 0 ? master : `${master} and its replicas ${replicas.join(', ')}`;
    });
    const text = `no sentinel watches ${groups.join(', ')}: ${aside.flat().length === 1 ? 'it is' : 'they are'} left out`;
    addNote(draft.problems, first.node.at, text, {
      hint: `give ${first.node.name} a replicaof line if it is to be a replica`,
    });
  }
  return draft.redis.filter((server) => !aside.flat().includes(server));
}

/** Sentinels without a server: it runs elsewhere, or is none that we know. */
function missingMaster({ host, port }: MonitoredMaster) {
  const place = `what the sentinels watch at ${host} ${port}`;
  return leadsBack(host)
    ? {
        missing: `: ${place} is no server that is known here`,
        hint: `if one of the services is a Redis all the same, say so: x-sentinelsim: { run: { <service>: "redis-server --port ${port}" } }`,
      }
    : { missing: `: ${place} runs elsewhere`, hint: 'name the compose file that has it, too: --file <file>' };
}

/**
 * Reports what is missing or contradicts itself, and gives the deployment without the servers that belong to no watched group.
 * `sentinelsRead` is false when a sentinel's own file has errors: then nothing is concluded from what it monitors.
 */
export function checkStructure<Draft extends DeploymentDraft>(
  found: Draft,
  sentinelsRead: boolean,
  sentinelsNeeded: boolean,
): Draft {
  const draft = withoutClusters(found);
  const { redis, sentinels, problems } = draft;
  // What keeps a node from starting has been said.
  if (redis.length === 0 && sentinelsRead && !hasErrors(problems)) {
    const [watched] = sentinels.flatMap(({ node }) => node.config.masters);
    const { missing, hint } = watched === undefined ? { missing: '', hint: '' } : missingMaster(watched);
    addError(problems, startOf(draft.file), `no Redis node${missing}`, {
      expected: 'at least one node that runs redis-server',
      hint,
      rule: UNKNOWN,
    });
  }
  if (sentinels.length === 0 && sentinelsNeeded && sentinelsRead) {
    addError(problems, startOf(draft.file), 'no sentinel: nothing would fail over', {
      expected: 'at least one node that runs redis-sentinel or redis-server --sentinel',
      rule: 'no-sentinel',
    });
  }
  if (redis.length === 0) return draft;
  reportTakenPorts(draft);
  const follows = readFollows(draft);
  const hasCircles = reportCircles(draft, follows);
  const starting = startingSentinels(draft);
  const monitored = sentinelsRead ? readMonitored(draft, starting.length === 0) : null;
  if (hasCircles) return draft;
  if (redis.every(({ node }) => node.config.replicaof !== null)) {
    addError(problems, redis[0]!.node.at, 'no master: every Redis node has a replicaof line', {
      expected: 'one node without a replicaof line',
      rule: 'master-not-found',
    });
    return draft;
  }
  if (sentinels.length === 0 || monitored === null) return draft;
  return {
    ...draft,
    redis: watchedServers(draft, follows, monitored),
    sentinels: starting.length === 0 ? sentinels : starting,
  };
}
