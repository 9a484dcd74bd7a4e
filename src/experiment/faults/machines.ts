/** Assigns nodes to machines, so that a machine fault hits all nodes on the machine. */

import { machineOf } from '../../domain/deployment/addressResolution.ts';
import type { Deployment } from '../../domain/deployment/deployment.ts';
import { firstMaster } from '../../simulation/run/masterGroups.ts';

export type Machine = readonly string[];

/**
 * Assigns every node to a machine. Nodes outside any host group share a machine if they share a container;
 * the rest are paired, one server and one Sentinel each.
 */
export function assignMachines(deployment: Deployment): Deployment {
  const { redis, sentinels, boxes, wiring } = deployment;
  const assigned = new Set([...boxes.values()].flat());
  const groups = new Map<string, string[]>();
  const unassigned = (nodes: readonly { readonly name: string }[]) =>
    nodes.flatMap(({ name }) => {
      if (assigned.has(name)) return [];
      const machine = machineOf(name, wiring);
      if (machine === name) return [name];
      groups.set(machine, [...(groups.get(machine) ?? []), name]);
      return [];
    });
  const [servers, sentinelNames] = [unassigned(redis), unassigned(sentinels)];
  const pairs = Array.from({ length: Math.max(servers.length, sentinelNames.length) }, (_, index) =>
    [servers[index], sentinelNames[index]].filter((name) => name !== undefined),
  );
  const machines = [...boxes.values(), ...groups.values(), ...pairs].filter((nodes) => nodes.length > 0);
  return { ...deployment, boxes: new Map(machines.map((nodes, index) => [`machine-${index + 1}`, nodes])) };
}

/** The machines of a deployment returned by {@link assignMachines}, the master's machine first. */
export function machinesOf(deployment: Deployment): readonly Machine[] {
  const master = firstMaster(deployment);
  const machines = [...deployment.boxes.values()];
  return machines.sort((a, b) => Number(b.includes(master)) - Number(a.includes(master)));
}
