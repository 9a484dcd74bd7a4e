/** Reads swarm placement settings and infers the number of machines, which compose files do not state. */
import { sum } from 'es-toolkit';
import {
  child,
  entriesOf,
  itemsOf,
  type YamlMapping,
  type YamlNode,
} from '../../../util/parsing/yamlTree.ts';
import { textOf } from './yamlNodes.ts';

/** The smallest swarm that keeps a majority after losing one machine. */
const MACHINES_MIN = 3;

/**
 * The equality constraints of a service as pairs: `node.labels.role == data` becomes `node.labels.role` and
 * `data`.
 */
function constraintsOf(service: YamlNode): readonly (readonly [string, string])[] {
  const placement = child(child(service, 'deploy'), 'placement');
  return itemsOf(child(placement, 'constraints')).flatMap((item) => {
    const [, property, value] = /^\s*(node\.[\w.-]+)\s*==\s*(.*?)\s*$/.exec(textOf(item)) ?? [];
    return property === undefined ? [] : [[property, value!] as const];
  });
}

/**
 * The placement constraints of a service as a canonical string; empty if it has none. Services with different
 * strings are assumed to run on different machines.
 */
export function placementKey(service: YamlNode): string {
  return constraintsOf(service)
    .map((each) => each.join('='))
    .sort()
    .join(' ');
}

/**
 * Whether a service is written for a swarm: it has swarm-only `deploy` settings and no `container_name`,
 * which a swarm ignores.
 */
export function isForSwarm(service: YamlNode): boolean {
  if (child(service, 'container_name') !== undefined) return false;
  const deploy = child(service, 'deploy');
  const keys = ['placement', 'update_config', 'rollback_config', 'endpoint_mode'];
  return textOf(child(deploy, 'mode')) === 'global' || keys.some((key) => child(deploy, key) !== undefined);
}

/**
 * Whether each container of the service runs on a different machine, so that they share no volumes or
 * folders.
 */
export function isSpread(service: YamlNode): boolean {
  const deploy = child(service, 'deploy');
  const maxPerMachine = textOf(child(child(deploy, 'placement'), 'max_replicas_per_node'));
  return textOf(child(deploy, 'mode')) === 'global' || maxPerMachine === '1';
}

/** Whether a constraint pins the service to one machine, so that `mode: global` yields a single container. */
export function isPinnedToMachine(service: YamlMapping): boolean {
  return constraintsOf(service).some(([property]) => /^node\.(?:hostname|id)$/.test(property));
}

/** The minimum number of machines for a service's replicas, given `max_replicas_per_node`. */
function minMachinesFor(service: YamlNode): number {
  const deploy = child(service, 'deploy');
  const maxPerMachine = Number(textOf(child(child(deploy, 'placement'), 'max_replicas_per_node')));
  return maxPerMachine > 0 ? Math.ceil(Number(textOf(child(deploy, 'replicas')) || 1) / maxPerMachine) : 1;
}

/**
 * Estimates the number of swarm machines from placement constraints. A machine has one value per property
 * (such as `node.hostname`), so services that require different values need different machines.
 */
export function estimateSwarmSize(model: YamlMapping): number {
  const needed = new Map<string, Map<string, number>>();
  const services = entriesOf(child(model, 'services')).map(([, { value }]) => value);
  for (const service of services) {
    for (const [property, value] of constraintsOf(service)) {
      const values = needed.get(property) ?? new Map<string, number>();
      needed.set(property, values.set(value, Math.max(values.get(value) ?? 0, minMachinesFor(service))));
    }
  }
  const sums = [...needed.values()].map((values) => sum([...values.values()]));
  return Math.max(MACHINES_MIN, ...sums, ...services.map(minMachinesFor));
}
