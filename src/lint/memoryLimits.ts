/** Finds memory settings that cause unintended evictions, OOM kills or refused writes. */
import { adviseEviction } from './advice.ts';
import {
  directivePosition,
  type LintContext,
  nameOf,
  type ReplicationGroup,
  serversOf,
} from './lintContext.ts';
import type { SimulatedHit } from './rule.ts';

/** Names that suggest a cache or session store, where evicting keys is fine. */
const CACHE_NAME = /cache|session/i;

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
  const message = `At its ${formatMegabytes(maxmemoryBytes)} limit, ${nameOf(master)} can evict any key (${maxmemoryPolicy}).`;
  const detail = `This suits a cache but loses queued or durable data.`;
  return [
    {
      at: directivePosition(master, 'maxmemory-policy'),
      message,
      detail,
      fix: 'Set maxmemory-policy noeviction on every server.',
      advice: [adviseEviction('noeviction')],
      fault: null,
    },
  ];
}

/** Finds containers with a memory limit whose data can grow without one. */
export function findMissingMaxmemory(
  { compose }: LintContext,
  group: ReplicationGroup,
): readonly SimulatedHit[] {
  if (compose === null) return [];
  const atRisk = serversOf(group).flatMap(({ node: { name, config, memoryLimit: limit } }) =>
    limit === undefined || config.maxmemoryBytes > 0 ? [] : { name, limit },
  );
  const [first] = atRisk;
  if (first === undefined) return [];
  const { limit } = first;
  // All servers hold the same data, so those with the same or a lower limit are killed too.
  const nodes = atRisk.filter((each) => each.limit.bytes <= limit.bytes).map(({ name }) => name);
  const message = `The container is limited to ${formatMegabytes(limit.bytes)}, and maxmemory is not set.`;
  const detail = `As the data grows, the kernel OOM-kills every server with this limit at about the same time.`;
  return [
    {
      at: limit.at,
      message,
      detail,
      fix: `Set maxmemory ${Math.round((limit.bytes * 0.6) / 1_048_576)}mb on every server.`,
      fault: { outage: 'crash', group, nodes },
    },
  ];
}

export function findSmallerReplica({ master, replicas }: ReplicationGroup): readonly SimulatedHit[] {
  const { maxmemoryBytes: masterBytes } = master.node.config;
  const small = replicas.find(
    ({ node: { config } }) => config.maxmemoryBytes > 0 && config.maxmemoryBytes < masterBytes,
  );
  if (small === undefined) return [];
  const message = `${nameOf(small)} has a lower maxmemory than ${nameOf(master)}.`;
  const detail = `If it is promoted, it may refuse writes or evict keys.`;
  return [
    {
      at: directivePosition(small, 'maxmemory'),
      message,
      detail,
      fix: 'Set the same maxmemory on every server.',
      fault: null,
    },
  ];
}
