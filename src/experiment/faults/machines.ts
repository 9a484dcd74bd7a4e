/** Assigns nodes to machines, so that a machine fault hits all nodes on the machine. */

import { isOnSharedMachine, machineOf } from '../../domain/deployment/addressResolution.ts';
import type { Deployment } from '../../domain/deployment/deployment.ts';
import { firstMaster } from '../../simulation/run/masterGroups.ts';

export type Machine = readonly string[];

export interface Placement {
  readonly machines: readonly Machine[];
  /** Host groups that contain another host group: racks or data centres. */
  readonly sites: readonly Machine[];
  /** True if the input does not say where some nodes run. */
  readonly isAssumed: boolean;
}

function isProperSuperset(nodes: Machine, others: Machine): boolean {
  return others.length < nodes.length && others.every((name) => nodes.includes(name));
}

/**
 * Decides where the nodes run, for all commands. Nodes outside any host group share a machine if they share a
 * container; the rest are paired, one server and one Sentinel each.
 */
export function placementOf({ redis, sentinels, boxes, wiring, kubernetes }: Deployment): Placement {
  const hostGroups = [...boxes.values()].filter((nodes) => nodes.length > 0);
  const isSite = (nodes: Machine) => hostGroups.some((others) => isProperSuperset(nodes, others));
  const declared = hostGroups.filter((nodes) => !isSite(nodes));
  const assigned = new Set(declared.flat());
  const shared = new Map<string, string[]>();
  const unassigned = (nodes: readonly { readonly name: string }[]) =>
    nodes.flatMap(({ name }) => {
      if (assigned.has(name)) return [];
      if (!isOnSharedMachine(name, wiring)) return [name];
      const machine = machineOf(name, wiring);
      shared.set(machine, [...(shared.get(machine) ?? []), name]);
      return [];
    });
  const [servers, sentinelNames] = [unassigned(redis), unassigned(sentinels)];
  const pairs = Array.from({ length: Math.max(servers.length, sentinelNames.length) }, (_, index) =>
    [servers[index], sentinelNames[index]].filter((name) => name !== undefined),
  );
  return {
    machines: [...declared, ...shared.values(), ...pairs],
    sites: hostGroups.filter(isSite),
    // No manifest says which Kubernetes node the scheduler picks.
    isAssumed: pairs.length > 0 || kubernetes !== undefined,
  };
}

/** The nodes on the same machine as `node`, including itself. */
export function machineWith(deployment: Deployment, node: string): Machine {
  return placementOf(deployment).machines.find((nodes) => nodes.includes(node)) ?? [node];
}

/** Replaces the host groups of a deployment with its machines. */
export function assignMachines(deployment: Deployment): Deployment {
  const { machines } = placementOf(deployment);
  // Pod events name the Kubernetes node, and a saved run must replay with the same names.
  const podHosts = deployment.kubernetes === undefined ? [] : [...deployment.boxes];
  const nameOf = (nodes: Machine, index: number) =>
    podHosts.find(([, members]) => members === nodes)?.[0] ?? `machine-${index + 1}`;
  return { ...deployment, boxes: new Map(machines.map((nodes, index) => [nameOf(nodes, index), nodes])) };
}

/** The machines of a deployment returned by {@link assignMachines}, the master's machine first. */
export function machinesOf(deployment: Deployment): readonly Machine[] {
  const master = firstMaster(deployment);
  const machines = [...deployment.boxes.values()];
  return machines.sort((a, b) => Number(b.includes(master)) - Number(a.includes(master)));
}
