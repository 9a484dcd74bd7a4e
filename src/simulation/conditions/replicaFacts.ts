/** How far each server is from being a good replica of a master. */

import { limitsAfterLogin, refuseByLimits } from '../../../models/acl/access.ts';
import type { Request } from '../../../models/commands.ts';
import { SECOND_US } from '../../../models/redis/clock.ts';
import type { RedisState } from '../../../models/redis/state.ts';
import { S_DOWN } from '../../../models/sentinel/flags.ts';
import type { Address } from '../../../models/sentinel/state.ts';
import { refusesLogin } from '../../domain/deployment/credentials.ts';
import { serverAt } from '../../domain/deployment/replicationRoots.ts';
import { failedServersOf } from '../../domain/metrics/failedServers.ts';
import { fullResyncReasonOf } from '../../domain/metrics/resyncs.ts';
import type { FullResync } from '../../domain/runResult/runDocument.ts';
import { joinSentences } from '../../util/text/format.ts';
import { presentNodeAt } from '../run/addressResolution.ts';
import type { Cluster } from '../run/cluster.ts';
import { isChainedReplica, masterGroupsOf } from '../run/masterGroups.ts';
import { currentMaster, processOf, rootsByServer, runningRedis, runningSentinels } from '../run/nodeRoles.ts';
import { dialledNode, packetLossBetween } from './reachability.ts';
import type { SentinelFacts } from './sentinelFacts.ts';
import { nodeOfInstance, sentinelFactsOf } from './sentinelFacts.ts';
import { type RunInstant, unavailableText } from './unavailableNodes.ts';

/** The nearest first. */
const REPLICA_STAGES = [
  'online',
  'resyncing',
  'awaiting-sync',
  'connecting',
  'not-repointed',
  'cut-off',
  'down',
] as const;

export interface ReplicaFacts {
  readonly name: string;
  readonly stage: (typeof REPLICA_STAGES)[number];
}

const redisStateOf = (cluster: Cluster, name: string): RedisState =>
  processOf(cluster, name).state as RedisState;

function stageOf(cluster: Cluster, name: string, master: string): ReplicaFacts['stage'] {
  if (processOf(cluster, name).status !== 'running') return 'down';
  if (packetLossBetween(cluster, name, master) === 1) return 'cut-off';
  const { config, link, load } = redisStateOf(cluster, name);
  if (load !== null) return 'resyncing';
  if (config.replicaof === null || presentNodeAt(cluster, config.replicaof, name) !== master)
    return 'not-repointed';
  if (link.phase === 'connected') return 'online';
  if (link.phase === 'transfer') return 'resyncing';
  if (link.phase !== 'psync-reply') return 'connecting';
  return redisStateOf(cluster, master).child === null ? 'awaiting-sync' : 'resyncing';
}

/** The nearest first. The master must be running. */
export function replicaFactsOf(cluster: Cluster, names: readonly string[], master: string): ReplicaFacts[] {
  return names
    .map((name) => ({ name, stage: stageOf(cluster, name, master) }))
    .sort((a, b) => REPLICA_STAGES.indexOf(a.stage) - REPLICA_STAGES.indexOf(b.stage));
}

/** The other running servers of the group of `server`. */
export function runningPeerCount(cluster: Cluster, server: string): number {
  const roots = rootsByServer(cluster);
  return runningRedis(cluster).filter(({ name }) => name !== server && roots.get(name) === roots.get(server))
    .length;
}

/** The most replicas that the master could now take for good under this lag. It counts them once a second (R-MINREP-1). */
export function goodReplicaCount(cluster: Cluster, master: string, maxLagSec: number): number {
  const { state, machine } = processOf(cluster, master);
  if (state === null) return Infinity;
  const nowSec = Math.floor(
    (cluster.world.nowUs + cluster.world.state.machines[machine]!.clockOffsetUs) / SECOND_US,
  );
  const { replicas } = state as RedisState;
  return replicas.filter(({ phase, ackSec }) => phase === 'online' && nowSec - ackSec <= maxLagSec + 1)
    .length;
}

/** True for an address with the host of a server, but a port on which it does not listen. */
function hasWrongPort(
  { scenario: { deployment } }: Cluster,
  sentinel: string,
  { ip, hostname, port }: Address,
): boolean {
  const endpoint = { host: ip || hostname, port };
  return serverAt(deployment, endpoint, sentinel) !== serverAt(deployment, endpoint, sentinel, true);
}

function notRepointedText({ cluster }: RunInstant, name: string): string {
  const { replicaof } = redisStateOf(cluster, name).config;
  const followed = replicaof && (presentNodeAt(cluster, replicaof, name) ?? replicaof.host);
  const role = followed === null ? 'is still a master' : `still follows ${followed}`;
  const entries = runningSentinels(cluster).flatMap((sentinel) =>
    sentinel.state.instances.filter(
      (each) =>
        each !== null &&
        nodeOfInstance(cluster, sentinel.name, each.address) === name &&
        !hasWrongPort(cluster, sentinel.name, each.address),
    ),
  );
  if (entries.some((each) => (each!.flags & S_DOWN) !== 0))
    return `${name} ${role}, and a Sentinel that has marked it as down does not repoint it`;
  if (entries.length > 0) return `${name} ${role}, and the Sentinels have not repointed it`;
  return `${name} ${role}, and no Sentinel knows it, so none repoints it. They learn of replicas only from the master's INFO, every 10 s`;
}

const PSYNC: Request = { kind: 'PSYNC', replId: '?', offset: -1, failover: false };

function connectingText({ cluster }: RunInstant, name: string, master: string): string {
  const { masteruser, masterauth, replicaof } = redisStateOf(cluster, name).config;
  if (refusesLogin(redisStateOf(cluster, master).config, { user: masteruser || null, password: masterauth }))
    return `${master} rejects the login of ${name} (masterauth)`;
  if (dialledNode(cluster, name, replicaof!) !== master)
    return `${name} cannot reach ${master} at ${replicaof!.host}:${replicaof!.port}`;
  const limits = limitsAfterLogin(redisStateOf(cluster, master).config, masteruser || null, masterauth);
  if (limits !== null && refuseByLimits(limits, PSYNC) !== null)
    return `the ACL of ${master} denies PSYNC to ${name}`;
  return `${name} has not completed its handshake with ${master}`;
}

const resyncsSoFar = ({ document, nowMs }: RunInstant, name: string): FullResync[] =>
  document.fullResyncs?.filter(({ replica, t }) => replica === name && t <= nowMs) ?? [];

/** True if the last full resync of the server has not helped: it needs another, and no action came between. */
export function repeatsResync(instant: RunInstant, name: string): boolean {
  const [earlier, last] = resyncsSoFar(instant, name).slice(-2);
  if (last === undefined) return false;
  return !instant.document.actions.some(({ t }) => t > earlier!.t && t <= last.t);
}

function resyncText(instant: RunInstant, name: string): string {
  const { cluster, document, nowMs } = instant;
  if (redisStateOf(cluster, name).load?.kind === 'boot')
    return `${name} first loads its own data after its restart`;
  const last = resyncsSoFar(instant, name).at(-1);
  const failure = document.events.findLast(
    ({ node, event, t }) => node === name && event === 'full-resync-failed' && t <= nowMs,
  );
  if (failure !== undefined) return `the full resync of ${name} fails (${failure.message})`;
  if (last === undefined) return `${name} needs a full resync`;
  const why = fullResyncReasonOf(last, document, cluster.scenario.deployment);
  return `${name} needs ${repeatsResync(instant, name) ? 'another' : 'a'} full resync, because ${why}`;
}

export function hasSilentLink(cluster: Cluster, name: string): boolean {
  return processOf(cluster, name).ends.some((end) => end?.open && end.retransmission !== null);
}

/**
 * True for a known replica of another server, once no leader repoints replicas (S-ROLE-6). A Sentinel acts on a reply
 * to INFO, so a failover-timeout within that period delays nothing.
 */
export function awaitsFailoverTimeout(
  cluster: Cluster,
  name: string,
  sentinels: readonly SentinelFacts[],
): boolean {
  if (redisStateOf(cluster, name).config.replicaof === null) return false;
  if (sentinels.some(({ attempt }) => attempt === 'reconfiguration')) return false;
  return sentinels.some((each) =>
    each.replicas.some(
      ({ address, obstacle, infoPeriodMs }) =>
        obstacle !== 'down' &&
        each.record.failoverTimeoutMs > infoPeriodMs &&
        nodeOfInstance(cluster, each.name, address) === name,
    ),
  );
}

/** A clause that says why the server is not in sync with the master. */
export function replicaStageText(instant: RunInstant, { name, stage }: ReplicaFacts, master: string): string {
  switch (stage) {
    case 'down':
    case 'cut-off':
      return unavailableText(instant, [name], master);
    case 'not-repointed':
      return notRepointedText(instant, name);
    case 'connecting':
      return connectingText(instant, name, master);
    case 'awaiting-sync':
    case 'resyncing':
      return resyncText(instant, name);
    case 'online':
      if (hasSilentLink(instant.cluster, name))
        return `the link of ${name} has lost packets, and TCP resends them at doubling intervals`;
      return `the acknowledgements of ${name} are late`;
  }
}

export interface UnsyncedServer extends ReplicaFacts {
  readonly master: string;
  readonly reason: string;
  /** The setting that the reason cites. */
  readonly setting?: string | undefined;
  readonly eventsAtMs: readonly number[];
}

/** The running or failed servers that are not in sync with the master that the Sentinels report, if that runs. */
export function unsyncedServersOf(instant: RunInstant): UnsyncedServer[] {
  const { cluster } = instant;
  const { deployment } = cluster.scenario;
  const running = runningRedis(cluster);
  return masterGroupsOf(deployment).flatMap((group) => {
    const master = currentMaster(cluster, group.name)!;
    if (!running.some(({ name, state }) => name === master && state.config.replicaof === null)) return [];
    const names = running
      .filter(({ name, state }) => state.link.phase !== 'connected' || !isChainedReplica(deployment, name))
      .map(({ name }) => name)
      .concat(failedServersOf(instant.document))
      .filter((name) => name !== master && group.servers.includes(name));
    return replicaFactsOf(cluster, names, master)
      .filter(({ stage }) => stage !== 'online')
      .map((each) => {
        const citedMs: number[] = [];
        const isDue =
          each.stage === 'not-repointed' &&
          awaitsFailoverTimeout(cluster, each.name, sentinelFactsOf(cluster, group.name));
        return {
          ...each,
          master,
          reason: joinSentences([
            replicaStageText({ ...instant, citedMs }, each, master),
            isDue ? 'they do so only after failover-timeout' : undefined,
          ]),
          setting: isDue ? 'failover-timeout' : undefined,
          eventsAtMs: citedMs,
        };
      });
  });
}
