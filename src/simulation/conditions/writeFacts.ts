/** The facts of one instant that decide whether a client can write. They refer to live state, so read them at once. */

import { whyWritesRefused } from '../../../models/redis/refuse.ts';
import type { RedisState } from '../../../models/redis/state.ts';
import { serverBehind } from '../../domain/deployment/platforms/proxy.ts';
import { promotionsOf } from '../../domain/metrics/runMetrics.ts';
import { parseInstance } from '../../domain/runResult/eventPayloads.ts';
import { SYNC_EVENTS } from '../../domain/runResult/lostWrites.ts';
import type { ClientPlan } from '../../domain/scenario/scenario.ts';
import { firstMaster, masterGroupsOf } from '../run/masterGroups.ts';
import { isPresent, rootsByServer, runningRedis } from '../run/nodeRoles.ts';
import { type ClientFacts, clientFactsOf } from './clientFacts.ts';
import { dialledNode, isResponsive, reaches } from './reachability.ts';
import { type ReplicaFacts, replicaFactsOf } from './replicaFacts.ts';
import { hasEligibleReplica, type SentinelFacts, sentinelFactsOf } from './sentinelFacts.ts';
import type { RunInstant } from './unavailableNodes.ts';

export interface WriteFacts extends RunInstant {
  readonly client: ClientFacts;
  readonly masterName: string;
  /** The server that the running Sentinel with the highest config epoch names. If none runs, the last one named. */
  readonly master: string;
  /** Null unless the master is running. */
  readonly server: RedisState | null;
  /** The other servers of its group. */
  readonly replicas: readonly string[];
  /** The Sentinels of the group, also those that do not run. */
  readonly members: readonly string[];
  /** Those that run, the highest config epoch first. */
  readonly sentinels: readonly SentinelFacts[];
  /** Those that could win an election, or have won one. */
  readonly candidates: readonly SentinelFacts[];
  readonly quorum: number;
  /** Set if the master has too few good replicas. `awaited` is the one that would complete the number. */
  readonly shortage?:
    | {
        readonly setting: 'min-replicas-to-write' | 'wait';
        readonly needed: number;
        readonly awaited: ReplicaFacts | undefined;
      }
    | undefined;
}

/** A leader needs no further votes, and a forced failover needs none at all. */
export const canLead = (sentinel: SentinelFacts, votes: number): boolean =>
  votes >= sentinel.votesNeeded || sentinel.attempt === 'promotion';

function shortageOf({
  cluster,
  client,
  master,
  server,
  replicas,
  document,
  nowMs,
}: WriteFacts): WriteFacts['shortage'] {
  if (server === null) return undefined;
  const syncMsOf = (name: string): number =>
    document.events.find(({ t, node, event }) => node === name && t >= nowMs && SYNC_EVENTS.has(event))?.t ??
    document.durationMs;
  // Of two replicas at one stage, the master waits for the one that gets in sync first.
  const stages = replicaFactsOf(
    cluster,
    replicas.toSorted((a, b) => syncMsOf(a) - syncMsOf(b)),
    master,
  );
  const refusal = whyWritesRefused(server);
  if (refusal?.kind === 'NOREPLICAS')
    return { setting: 'min-replicas-to-write', needed: refusal.needed, awaited: stages[refusal.needed - 1] };
  const needed = cluster.scenario.workload?.waitReplicas;
  if (!needed || client.plan.library !== undefined) return undefined;
  // WAIT counts the replicas of the server that gets it.
  if (client.connections.some(({ node }) => replicas.includes(node!))) return undefined;
  const awaited = stages[needed - 1];
  const isConfirmed = awaited?.stage === 'online' && !client.errors.includes('UNCONFIRMED');
  return isConfirmed ? undefined : { setting: 'wait', needed, awaited };
}

function lastPromotedOf(
  { document, nowMs }: RunInstant,
  masterName: string,
  servers: readonly string[],
): string | undefined {
  const promoted = promotionsOf(document).findLast(
    (each) => each.master === masterName && each.promotedAt! <= nowMs,
  )?.to;
  return servers.find((name) => name === promoted);
}

export function writeFactsOf(instant: RunInstant, plan: ClientPlan): WriteFacts {
  const { cluster } = instant;
  const { deployment } = cluster.scenario;
  const roots = rootsByServer(cluster);
  const root = roots.get(serverBehind(deployment, plan.connect) ?? firstMaster(deployment, plan.master));
  const servers = [...roots.keys()].filter((name) => roots.get(name) === root);
  const groups = masterGroupsOf(deployment).filter(({ master }) => servers.includes(master));
  const client = clientFactsOf(cluster, plan);
  const masterName = client.plan.master ?? groups[0]?.name ?? '';
  const sentinels = sentinelFactsOf(cluster, masterName).sort(
    (a, b) => b.record.configEpoch - a.record.configEpoch,
  );
  const named = sentinels.find((each) => roots.has(each.master ?? ''))?.master;
  const master = named ?? lastPromotedOf(instant, masterName, servers) ?? root ?? firstMaster(deployment);
  const facts: WriteFacts = {
    ...instant,
    client,
    masterName,
    master,
    server: runningRedis(cluster).find(({ name }) => name === master)?.state ?? null,
    replicas: servers.filter((name) => name !== master && isPresent(cluster, name)),
    members: [...new Set(groups.flatMap((group) => group.sentinels))].filter((name) =>
      isPresent(cluster, name),
    ),
    sentinels,
    candidates: sentinels.filter((each) => canLead(each, each.votes)),
    quorum: Math.min(...sentinels.map(({ record }) => record.quorum)),
  };
  return { ...facts, shortage: shortageOf(facts) };
}

export function hasAddressOfMaster(
  { cluster, master }: WriteFacts,
  { name, address }: SentinelFacts,
): boolean {
  return dialledNode(cluster, name, { host: address.ip, port: address.port }) === master;
}

/** A master that a quorum misses and that refuses writes counts too. Blaming its refusal would advise against min-replicas-to-write. */
export function mustReplaceMaster(facts: WriteFacts): boolean {
  const { cluster, client, master, server, sentinels, quorum } = facts;
  if (server === null || !isResponsive(cluster, master) || server.config.replicaof !== null) return true;
  if (sentinels.length > 0 && !sentinels.some((each) => hasAddressOfMaster(facts, each))) return true;
  const missing = sentinels.filter(({ name }) => !reaches(cluster, name, master));
  // With a minority of the Sentinels, it is the client that is cut off.
  const canReplace = missing.length >= quorum && missing.some((each) => canLead(each, each.reached));
  const isMissed = canReplace || 2 * missing.length >= Math.max(1, sentinels.length);
  if (!reaches(cluster, client.process, master) && isMissed) return true;
  return isMissed && missing.length >= quorum && facts.shortage !== undefined;
}

export function isMarkedDown({ sentinels, master, quorum }: WriteFacts): boolean {
  return sentinels.filter((each) => each.master === master && each.seesMasterDown).length >= quorum;
}

/** True if no Sentinel has an address that leads to the master, nor a replica that could take over. */
export function hasLostMaster(facts: WriteFacts): boolean {
  const { sentinels, server } = facts;
  // A container that is down has no address.
  const isMisled = (each: SentinelFacts): boolean =>
    server === null ? each.master !== facts.master : !hasAddressOfMaster(facts, each);
  return sentinels.length > 0 && sentinels.every((each) => isMisled(each) && !hasEligibleReplica(each));
}

/** True if the master answers some Sentinels, and the others are no quorum. */
export function isMissedByTooFew(facts: WriteFacts): boolean {
  const { cluster, master, server, sentinels, quorum } = facts;
  const answered = sentinels.filter(
    (each) => reaches(cluster, each.name, master) && hasAddressOfMaster(facts, each),
  ).length;
  return server?.config.replicaof === null && answered > 0 && sentinels.length - answered < quorum;
}

/** A Sentinel sends a hello message every 2 s, and a PING every second. */
const NEXT_PING_MS = 3000;

/** True if the run goes on to mark the master as down within down-after-milliseconds, while it runs. */
export function isSoonMarkedDown({ document, sentinels, master, nowMs }: WriteFacts): boolean {
  const exit = document.events.find(
    ({ t, node, event }) => event === 'exited' && node === master && t >= nowMs,
  );
  const downAfterMs = Math.max(...sentinels.map(({ record }) => record.downAfterMs));
  const untilMs = Math.min(exit?.t ?? Infinity, nowMs + NEXT_PING_MS + downAfterMs);
  return document.events.some(
    ({ t, event, message }) =>
      event === '+sdown' && t >= nowMs && t <= untilMs && parseInstance(message).host === master,
  );
}

/** True if the master shuts down, and the run goes on to show that its replicas do not catch up in time. */
export function doesShutdownTimeOut({ document, server, master, nowMs }: WriteFacts): boolean {
  if (server!.pauses.shutdownUs === 0) return false;
  const events = document.events.filter(({ node }) => node === master);
  const fromMs = events.findLast(({ t, event }) => event === 'shutdown-waits' && t <= nowMs)?.t ?? nowMs;
  const toMs = events.find(({ t, event }) => event === 'exited' && t >= nowMs)?.t ?? document.durationMs;
  return Math.round((toMs - fromMs) / 1000) >= server!.config.shutdownTimeoutSec;
}
