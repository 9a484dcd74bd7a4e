/** Assigns nodes to machines, so that a machine fault hits all nodes on the machine. */

import type { Deployment } from '../../domain/deployment/deployment.ts';
import { placementOf } from '../../domain/deployment/placement.ts';
import { firstMaster } from '../../simulation/run/masterGroups.ts';

export type MachineNodes = readonly string[];

/** The nodes on the same machine as `node`, including itself. */
export function machineWith(deployment: Deployment, node: string): MachineNodes {
  return placementOf(deployment).hosts.find(({ nodes }) => nodes.includes(node))?.nodes ?? [node];
}

/** Replaces the host groups of a deployment with its machines. */
export function assignMachines(deployment: Deployment): Deployment {
  const { hosts, sites } = placementOf(deployment);
  return {
    ...deployment,
    boxes: new Map(hosts.map(({ name, nodes }) => [name, nodes])),
    ...(sites.length > 0 && {
      sites: new Map(sites.map(({ name, nodes }) => [name, nodes])),
    }),
  };
}

/** The machines of a deployment returned by {@link assignMachines}, the master's machine first. */
export function machinesOf(deployment: Deployment): readonly MachineNodes[] {
  const master = firstMaster(deployment);
  const machines = [...deployment.boxes.values()];
  return machines.sort((a, b) => Number(b.includes(master)) - Number(a.includes(master)));
}
