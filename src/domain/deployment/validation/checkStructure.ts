/**
 * Validates the structure of a deployment: it needs masters, replicas that replicate from them, and Sentinels
 * that monitor them.
 */

import { isNumeric, leadsBack } from '../../../../models/network/address.ts';
import type { MonitoredMaster } from '../../../../models/sentinel/config.ts';
import {
  addError,
  addNote,
  addWarning,
  fileStart,
  hasErrors,
  UNSUPPORTED_RULE,
} from '../../../util/parsing/problems.ts';
import { typoSuggestion } from '../../../util/parsing/typoSuggestion.ts';
import { formatList } from '../../../util/text/format.ts';
import { nodesOnSameMachine, resolveNode } from '../addressResolution.ts';
import { isPlaceholder, PLACEHOLDER_HINT } from '../config/hostPlaceholders.ts';
import { suggestMonitorLine } from '../config/monitorLine.ts';
import { shownConfLine } from '../config/shownConfLine.ts';
import {
  type DeploymentDraft,
  findNodeName,
  findRedisDraft,
  type RedisDraft,
  type SentinelDraft,
  serverNames,
} from '../deploymentDraft.ts';
import { assertDeploymentSize } from './deploymentLimits.ts';
import { findReplicaofCycle, type MasterByReplica, unmonitoredGroups } from './replicationGroups.ts';
import { explainUnreachable, findReferencedServer, serverReferenceOf } from './serverReferences.ts';

/**
 * Removes Redis Cluster nodes. A cluster does its own failover and rejects a Sentinel's REPLICAOF, so there
 * is nothing to simulate.
 */
function withoutClusters<Draft extends DeploymentDraft>(draft: Draft): Draft {
  const nodes = draft.redis.filter(({ node }) => node.config.unmodelled['cluster-enabled'] === 'yes');
  const [first] = nodes;
  if (first === undefined) return draft;
  const names = formatList(nodes.map(({ node }) => node.name));
  const why = `${names} ${nodes.length === 1 ? 'is a node' : 'are nodes'} of a Redis Cluster`;
  const isMonitored = draft.sentinels.some(({ node }) =>
    node.config.masters.some((master) => nodes.includes(findRedisDraft(draft, master, node.name)!)),
  );
  const at = first.places.get('cluster-enabled')?.at ?? first.node.at;
  const shown = 'cluster-enabled yes';
  const redis = draft.redis.filter((server) => !nodes.includes(server));
  if (isMonitored || redis.length === 0) {
    addError(
      draft.problems,
      at,
      isMonitored
        ? `${why}. Sentinel cannot fail over cluster nodes, because they refuse REPLICAOF`
        : `${why}, which is not simulated`,
      {
        shown,
        expected: 'Redis servers that are not in cluster mode',
        hint: 'set cluster-enabled no to use Sentinel (a Redis Cluster fails over without Sentinel)',
        rule: UNSUPPORTED_RULE,
      },
    );
  } else addNote(draft.problems, at, `${why}, which is not simulated`, { shown });
  return { ...draft, redis };
}

/**
 * Returns the name of a replica's master. If `replicaof` leads to no server, returns null and reports a
 * warning, since the replica still runs, or an error if the deployment has no master at all.
 */
function resolveMaster(draft: DeploymentDraft, { node, places }: RedisDraft): string | null {
  const { replicaof } = node.config;
  if (replicaof === null) return null;
  const reference = serverReferenceOf(node.name, replicaof, places.get('replicaof'), 1, node.at);
  const server = findReferencedServer(draft, reference);
  if (server !== null && server.name !== node.name) return server.name;
  const hint = typoSuggestion(replicaof.host, serverNames(draft));
  const selfProblem =
    !isNumeric(replicaof.host) && isPlaceholder(replicaof.host)
      ? { why: `${replicaof.host} is a placeholder`, hint: PLACEHOLDER_HINT }
      : {
          why: `${replicaof.host} ${replicaof.port} is ${node.name} itself`,
          hint: 'point replicaof at the master',
        };
  const problem = server === null ? explainUnreachable(draft, reference, hint) : selfProblem;
  const hasMaster = draft.redis.some((other) => other.node.config.replicaof === null);
  const add = hasMaster ? addWarning : addError;
  add(draft.problems, reference.hostAt, `${problem.why}, so ${node.name} never syncs`, {
    shown: reference.line,
    expected: 'the hostname of a Redis node',
    hint: problem.hint,
    rule: 'replica-unusable',
  });
  return null;
}

function resolveMasters(draft: DeploymentDraft): MasterByReplica {
  const masterByReplica = new Map<string, string>();
  for (const replica of draft.redis) {
    const master = resolveMaster(draft, replica);
    if (master !== null) masterByReplica.set(replica.node.name, master);
  }
  return masterByReplica;
}

/** Reports each replication cycle once. Returns true if there is any. */
function reportCycles(draft: DeploymentDraft, masterByReplica: MasterByReplica): boolean {
  const seen = new Set<string>();
  for (const { node, places } of draft.redis) {
    const cycle = findReplicaofCycle(node.name, masterByReplica);
    if (cycle.length === 0 || seen.has(cycle[0]!)) continue;
    if (!cycle.includes(node.name)) continue;
    for (const name of cycle) seen.add(name);
    const line = places.get('replicaof');
    addError(
      draft.problems,
      line?.at ?? node.at,
      `the replicaof lines form a cycle: ${[...cycle, cycle[0]].join(' -> ')}`,
      {
        shown: shownConfLine(line),
        expected: 'one node without a replicaof line',
        hint: 'remove the replicaof line from the intended master',
        rule: 'replica-unusable',
      },
    );
  }
  return seen.size > 0;
}

/** The one master that replicas follow, or else the only server that is a master. */
function intendedMasterOf(draft: DeploymentDraft): RedisDraft | undefined {
  const nodes = draft.redis.map(({ node }) => node);
  const followed = nodes.map(
    ({ name, config }) => config.replicaof && resolveNode(config.replicaof, name, nodes, draft),
  );
  const masters = draft.redis.filter(({ node }) => node.config.replicaof === null);
  const candidates =
    masters.length === 1 ? masters : masters.filter(({ node }) => followed.includes(node.name));
  return candidates.length === 1 ? candidates[0] : undefined;
}

/** Suggests a `sentinel monitor` line that points to the master. Empty if that is not known. */
function correctMonitorLine(
  draft: DeploymentDraft,
  { node, places }: SentinelDraft,
  monitoredMaster: MonitoredMaster,
): string {
  const master = intendedMasterOf(draft);
  if (master === undefined) return '';
  const nodes = [...draft.redis, ...draft.sentinels].map((each) => each.node);
  const { line, advice } = suggestMonitorLine(node, monitoredMaster, master.node, nodes, draft);
  // With extra_hosts, the line can name the right service and still lead elsewhere.
  const written = places.get(monitoredMaster.name)?.words.map(({ text }) => text) ?? [];
  return line.toLowerCase() === written.join(' ').toLowerCase() ? '' : `use ${advice}`;
}

/**
 * Whether the master's host needs a DNS lookup. Sentinel does not start if the lookup fails, but does start
 * with an unreachable IP address.
 */
function needsDnsLookup({ host }: MonitoredMaster): boolean {
  return !isNumeric(host) && !leadsBack(host);
}

/**
 * Returns the name of the server that a Sentinel monitors. If there is none, returns null and reports a
 * warning, or an error if `noneStarts` says that no Sentinel at all can start.
 */
function resolveMonitoredNode(
  draft: DeploymentDraft,
  sentinel: SentinelDraft,
  master: MonitoredMaster,
  noneStarts: boolean,
): string | null {
  const { node, places } = sentinel;
  const reference = serverReferenceOf(node.name, master, places.get(master.name), 3, node.at);
  const server = findReferencedServer(draft, reference);
  if (server !== null) return server.name;
  const starts = !needsDnsLookup(master);
  const defaultHint = starts
    ? correctMonitorLine(draft, sentinel, master)
    : typoSuggestion(master.host, serverNames(draft));
  const { why, hint, code } = explainUnreachable(draft, reference, defaultHint);
  const add = starts || !noneStarts ? addWarning : addError;
  const consequence = starts ? 'cannot reach the master and never starts a failover' : 'does not start';
  add(
    draft.problems,
    reference.hostAt,
    starts || !noneStarts ? `${why}, so ${node.name} ${consequence}` : why,
    {
      shown: reference.line,
      expected: 'the hostname or IP address of a Redis node',
      hint,
      code: starts ? code : 'never-starts',
      rule: 'master-not-found',
    },
  );
  return null;
}

/**
 * The Sentinels that start. One whose master's hostname does not resolve exits, and the others run without
 * it.
 */
function startingSentinels(draft: DeploymentDraft): readonly SentinelDraft[] {
  return draft.sentinels.filter(({ node }) =>
    node.config.masters.every(
      (master) => !needsDnsLookup(master) || findRedisDraft(draft, master, node.name) !== undefined,
    ),
  );
}

function collectMonitoredNodes(draft: DeploymentDraft, noneStarts: boolean): ReadonlySet<string> {
  const monitored = new Set<string>();
  const idle = draft.sentinels.filter(({ node }) => node.config.masters.length === 0).map(({ node }) => node);
  if (idle.length > 0) {
    const names = formatList(idle.map(({ name }) => name));
    const text = idle.length === 1 ? `the Sentinel ${names} monitors` : `the Sentinels ${names} monitor`;
    addError(draft.problems, idle[0]!.at, `${text} no master`, {
      code: 'monitors-nothing',
      expected: 'sentinel monitor <name> <host> <port> <quorum>',
      hint: 'add a sentinel monitor line',
      rule: 'master-not-found',
    });
  }
  for (const sentinel of draft.sentinels) {
    for (const master of sentinel.node.config.masters) {
      const node = resolveMonitoredNode(draft, sentinel, master, noneStarts);
      if (node !== null) monitored.add(node);
      // Known replicas count as monitored, because Sentinel turns one that reports as a master into a
      // replica.
      for (const known of master.knownReplicas) {
        const replica = findNodeName(draft, known, sentinel.node.name);
        if (replica !== null) monitored.add(replica);
      }
    }
  }
  return monitored;
}

/** Reports nodes that use the same port on one machine; the second one exits. */
function reportPortConflicts({ redis, sentinels, wiring, unread = [], problems }: DeploymentDraft): void {
  const nodes = [...redis, ...sentinels].map(({ node }) => node).filter(({ name }) => !unread.includes(name));
  for (const [index, { name, at, config }] of nodes.entries()) {
    const first = nodes
      .slice(0, index)
      .find(
        (other) => other.config.port === config.port && nodesOnSameMachine(name, wiring).includes(other.name),
      );
    if (first === undefined) continue;
    addError(problems, at, `${name} does not start: port ${config.port} is already used by ${first.name}`, {
      shown: `port ${config.port}`,
      expected: 'a different port for each node on the same host',
      hint: `give ${name} another port`,
    });
  }
}

/**
 * Returns the servers in monitored groups. The others take no part in a failover and are dropped with a note.
 */
function monitoredServers(
  draft: DeploymentDraft,
  masterByReplica: MasterByReplica,
  monitored: ReadonlySet<string>,
): readonly RedisDraft[] {
  const unmonitored = unmonitoredGroups(draft, masterByReplica, monitored);
  const [first] = unmonitored.flat();
  if (first !== undefined) {
    const groups = unmonitored.map((group) => {
      const [master, ...replicas] = group.map(({ node }) => node.name);
      return replicas.length === 0 ? master : `${master} (replicated by ${formatList(replicas)})`;
    });
    const text = `no Sentinel monitors ${groups.join(', ')}, so ${unmonitored.flat().length === 1 ? 'it is' : 'they are'} not simulated`;
    addNote(draft.problems, first.node.at, text, {
      code: 'unmonitored-server',
      hint: `add a replicaof line to ${first.node.name} if it should be a replica`,
    });
  }
  return draft.redis.filter((server) => !unmonitored.flat().includes(server));
}

/** The message and hint for Sentinels without any server: the server runs elsewhere or was not recognised. */
function describeMissingMaster({ host, port }: MonitoredMaster, { kubernetes }: DeploymentDraft) {
  const subject = `the Sentinels monitor ${host}:${port}`;
  if (kubernetes !== undefined)
    return {
      missing: `: ${subject}, which is not in these manifests`,
      hint: 'add its manifests with --file <file or folder>',
    };
  return leadsBack(host)
    ? {
        missing: `: ${subject}, but no service was recognized as that server`,
        hint: `declare the service that runs Redis with x-sentinelsim: { run: { <service>: "redis-server --port ${port}" } }`,
      }
    : {
        missing: `: ${subject}, which is not defined in these files`,
        hint: 'add the Compose file that defines it with --file <file>',
      };
}

/**
 * Reports missing or contradictory parts and returns the deployment without the servers of unmonitored
 * groups. `sentinelsRead` is false if a Sentinel's own file has errors; nothing is then concluded from the
 * masters it monitors.
 */
export function checkStructure<Draft extends DeploymentDraft>(
  input: Draft,
  sentinelsRead: boolean,
  sentinelsNeeded: boolean,
  keepsUnmonitored = false,
): Draft {
  assertDeploymentSize(input);
  const draft = withoutClusters(input);
  const { redis, sentinels, problems } = draft;
  // If there are errors, they already explain why no server starts.
  if (redis.length === 0 && sentinelsRead && !hasErrors(problems)) {
    const [monitoredMaster] = sentinels.flatMap(({ node }) => node.config.masters);
    const { missing, hint } =
      monitoredMaster === undefined
        ? { missing: '', hint: '' }
        : describeMissingMaster(monitoredMaster, draft);
    addError(problems, fileStart(draft.file), `no Redis node was found${missing}`, {
      expected: 'at least one node that runs redis-server',
      hint,
      rule: UNSUPPORTED_RULE,
    });
  }
  if (sentinels.length === 0 && sentinelsNeeded && sentinelsRead) {
    addError(problems, fileStart(draft.file), 'no Sentinel was found, so no failover is possible', {
      expected: 'at least one node that runs redis-sentinel or redis-server --sentinel',
      rule: 'no-sentinel',
    });
  }
  if (redis.length === 0) return draft;
  reportPortConflicts(draft);
  const masterByReplica = resolveMasters(draft);
  const hasCycles = reportCycles(draft, masterByReplica);
  const starting = startingSentinels(draft);
  const monitored = sentinelsRead ? collectMonitoredNodes(draft, starting.length === 0) : null;
  if (hasCycles) return draft;
  if (redis.every(({ node }) => node.config.replicaof !== null)) {
    addError(
      problems,
      redis[0]!.node.at,
      'there is no master, because every Redis node has a replicaof line',
      {
        expected: 'one node without a replicaof line',
        rule: 'master-not-found',
      },
    );
    return draft;
  }
  if (sentinels.length === 0 || monitored === null) return draft;
  return {
    ...draft,
    redis: keepsUnmonitored ? redis : monitoredServers(draft, masterByReplica, monitored),
    sentinels: starting.length === 0 ? sentinels : starting,
  };
}
