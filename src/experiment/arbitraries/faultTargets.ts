/** The possible targets of random faults, and small helpers for building timeline entries. */
import type { Deployment } from '../../domain/deployment/deployment.ts';
import { groupsOf } from '../../domain/deployment/placement.ts';
import type { Action, Target, TimelineEntry } from '../../domain/scenario/scenario.ts';

export const US_PER_MS = 1000;

/** The names that a fault can target. */
export interface FaultTargets {
  readonly servers: readonly string[];
  readonly sentinels: readonly string[];
  readonly nodes: readonly string[];
  readonly boxes: Deployment['boxes'];
  /** Every node and every host group. */
  readonly nodesAndGroups: readonly Target[];
  readonly hasPods: boolean;
}

/** Replaces the drawn targets of a fault, where the kind can hit such a node. */
export interface FaultAim {
  readonly node: string;
  /** The other side of a partition, or the argument of REPLICAOF. */
  readonly peers?: Target | undefined;
  readonly masterName?: string;
}

/** The node that the fault is aimed at if it is among `names`, or else the drawn one. */
export function pickAimed(names: readonly string[], index: number, aim: FaultAim | undefined): string {
  return names.find((name) => name === aim?.node) ?? pickWrapping(names, index);
}

export function faultTargetsOf(deployment: Deployment): FaultTargets {
  const { redis, sentinels, kubernetes } = deployment;
  const boxes = groupsOf(deployment);
  const servers = redis.map(({ name }) => name);
  const sentinelNames = sentinels.map(({ name }) => name);
  const nodes = [...servers, ...sentinelNames];
  const nodesAndGroups = [...nodes, ...boxes.keys()].map((name) => [name]);
  return {
    servers,
    sentinels: sentinelNames,
    nodes,
    boxes,
    nodesAndGroups,
    hasPods: kubernetes !== undefined,
  };
}

export function entryAt(atMs: number, verb: Action): TimelineEntry {
  return { atUs: atMs * US_PER_MS, verb };
}

export function pickWrapping<T>(items: readonly T[], index: number): T {
  return items[index % items.length]!;
}
