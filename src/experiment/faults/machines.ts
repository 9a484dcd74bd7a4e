/** Which nodes share a machine, so that a fault takes them together. */
import type { Deployment } from '../../domain/deployment/deployment.ts';
import { machineOf } from '../../domain/deployment/whereabouts.ts';
import { firstMaster } from '../../simulation/run/groups.ts';

export type Machine = readonly string[];

/** Nodes that nobody has placed share a machine with those of their container; the others go in pairs, a server and a Sentinel each. */
export function placed(deployment: Deployment): Deployment {
  const { redis, sentinels, boxes, wiring } = deployment;
  const known = new Set([...boxes.values()].flat());
  const groups = new Map<string, string[]>();
  const free = (nodes: readonly { readonly name: string }[]) =>
    nodes.flatMap(({ name }) => {
      if (known.has(name)) return [];
      const machine = machineOf(name, wiring);
      if (machine === name) return [name];
      groups.set(machine, [...(groups.get(machine) ?? []), name]);
      return [];
    });
  const [servers, watchers] = [free(redis), free(sentinels)];
  const pairs = Array.from({ length: Math.max(servers.length, watchers.length) }, (_, place) =>
    [servers[place], watchers[place]].filter((name) => name !== undefined),
  );
  const machines = [...boxes.values(), ...groups.values(), ...pairs].filter((nodes) => nodes.length > 0);
  return { ...deployment, boxes: new Map(machines.map((nodes, place) => [`machine-${place + 1}`, nodes])) };
}

/** Of a deployment that is {@link placed}; the one with the master is the first. */
export function machinesOf(deployment: Deployment): readonly Machine[] {
  const master = firstMaster(deployment);
  const machines = [...deployment.boxes.values()];
  return machines.sort((a, b) => Number(b.includes(master)) - Number(a.includes(master)));
}
