/** Finds memory settings that cause unintended evictions, OOM kills or refused writes. */
import { SERVER_BYTES } from '../../../models/redis/keyspace.ts';
import { memoryLimit } from '../compose/parser/memoryLimit.ts';
import { adviseEviction } from './advice.ts';
import {
  directivePosition,
  type LintContext,
  nameOf,
  type ReplicationGroup,
  serversOf,
} from './lintContext.ts';
import type { SimulatedHit } from './rule.ts';
import { possibleMastersOf } from './writeObstacles.ts';

/** Names that suggest a cache or session store, where evicting keys is fine. */
const CACHE_NAME = /cache|session/i;
/**
 * Highest safe ratio of maxmemory to the container's limit. Forks and replica output buffers need the rest.
 */
const MAX_MEMORY_RATIO = 0.85;

function formatMegabytes(bytes: number): string {
  return `${Math.round(bytes / 1_048_576)} MB`;
}

/**
 * Finds an `allkeys-*` eviction policy on a master with AOF, whose keys are presumably meant to be durable.
 */
export function findUnsafeEviction({ master, monitors }: ReplicationGroup): readonly SimulatedHit[] {
  const { maxmemoryPolicy, maxmemoryBytes, appendonly } = master.node.config;
  const names = [nameOf(master), ...monitors.map((monitor) => monitor.master.name)];
  const isDurable = appendonly && !names.some((name) => CACHE_NAME.test(name));
  if (!maxmemoryPolicy.startsWith('allkeys') || maxmemoryBytes === 0 || !isDurable) return [];
  const message = `At its ${formatMegabytes(maxmemoryBytes)} limit, ${nameOf(master)} can evict any key (${maxmemoryPolicy}). This suits a cache but loses queued or durable data.`;
  return [
    {
      at: directivePosition(master, 'maxmemory-policy'),
      message,
      fix: 'Set maxmemory-policy noeviction on every server.',
      advice: [adviseEviction('noeviction')],
      fault: null,
    },
  ];
}

/**
 * Finds servers that the kernel would kill because maxmemory is unset or too close to the container's memory
 * limit.
 */
export function findOomKillRisk({ compose }: LintContext, group: ReplicationGroup): readonly SimulatedHit[] {
  const atRisk = serversOf(group).flatMap((server) => {
    const service = compose?.origins.get(nameOf(server))?.instance.service;
    const limit = service === undefined ? null : memoryLimit(service);
    const { maxmemoryBytes } = server.node.config;
    const isSafe = limit === null || (maxmemoryBytes > 0 && maxmemoryBytes <= MAX_MEMORY_RATIO * limit.bytes);
    return isSafe ? [] : [{ name: nameOf(server), limit, maxmemoryBytes }];
  });
  const [first] = atRisk;
  if (first === undefined) return [];
  const { limit, maxmemoryBytes } = first;
  // All servers hold the same data, so those with the same or a lower limit are killed too.
  const nodes = atRisk.filter((each) => each.limit.bytes <= limit.bytes).map(({ name }) => name);
  const maxmemoryText = maxmemoryBytes === 0 ? 'is not set' : `is ${formatMegabytes(maxmemoryBytes)}`;
  const message = `The container is limited to ${formatMegabytes(limit.bytes)}, and maxmemory ${maxmemoryText}. As the data grows, the kernel OOM-kills every server with this limit at about the same time.`;
  return [
    {
      at: limit.at,
      message,
      fix: `Set maxmemory ${Math.round((limit.bytes * 0.6) / 1_048_576)}mb on every server.`,
      fault: { outage: 'crash', group, nodes },
    },
  ];
}

/** Finds a maxmemory that an empty server already exceeds, usually because its unit is missing. */
export function findUnusableLimit(group: ReplicationGroup): readonly SimulatedHit[] {
  return possibleMastersOf(group)
    .filter(({ node: { config } }) => config.maxmemoryBytes > 0 && config.maxmemoryBytes < SERVER_BYTES)
    .map((server) => ({
      at: directivePosition(server, 'maxmemory'),
      message: `${nameOf(server)} refuses all writes as master, because an empty server exceeds its maxmemory of ${server.node.config.maxmemoryBytes} bytes.`,
      fix: 'Give maxmemory a unit, as in 512mb.',
      consequence: 'stops-writes',
      fault: null,
    }));
}

export function findSmallerReplica({ master, replicas }: ReplicationGroup): readonly SimulatedHit[] {
  const { maxmemoryBytes: masterBytes } = master.node.config;
  const small = replicas.find(
    ({ node: { config } }) => config.maxmemoryBytes > 0 && config.maxmemoryBytes < masterBytes,
  );
  if (small === undefined) return [];
  const message = `${nameOf(small)} has a lower maxmemory than ${nameOf(master)}. If it is promoted, it may refuse writes or evict keys.`;
  return [
    {
      at: directivePosition(small, 'maxmemory'),
      message,
      fix: 'Set the same maxmemory on every server.',
      fault: null,
    },
  ];
}
