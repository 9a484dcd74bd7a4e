/** The machines of a swarm that services ask for, as nobody writes down how many it has. */
import {
  child,
  entriesOf,
  itemsOf,
  type YamlMapping,
  type YamlNode,
} from '../../../util/parsing/yamlTree.ts';
import { textOf } from './nodes.ts';

/** With fewer there is no majority without one of them. */
const MACHINES_MIN = 3;

/** What a machine must be: `node.labels.role == data` → `node.labels.role`, `data`. */
function constraintsOf(service: YamlNode): readonly (readonly [string, string])[] {
  const placement = child(child(service, 'deploy'), 'placement');
  return itemsOf(child(placement, 'constraints')).flatMap((item) => {
    const [, property, value] = /^\s*(node\.[\w.-]+)\s*==\s*(.*?)\s*$/.exec(textOf(item)) ?? [];
    return property === undefined ? [] : [[property, value!] as const];
  });
}

/** The machines that a service asks for, in words; empty: any. Who asks for others is taken to be on others. */
export function askedMachines(service: YamlNode): string {
  return constraintsOf(service)
    .map((each) => each.join('='))
    .sort()
    .join(' ');
}

/** Whether the service is written for a swarm: Docker Compose alone has no use for these, and a swarm none for `container_name`. */
export function isForSwarm(service: YamlNode): boolean {
  if (child(service, 'container_name') !== undefined) return false;
  const deploy = child(service, 'deploy');
  const keys = ['placement', 'update_config', 'rollback_config', 'endpoint_mode'];
  return textOf(child(deploy, 'mode')) === 'global' || keys.some((key) => child(deploy, key) !== undefined);
}

/** Whether no machine has two of its containers, so that they share no volume and no folder. */
export function isSpread(service: YamlNode): boolean {
  const deploy = child(service, 'deploy');
  const most = textOf(child(child(deploy, 'placement'), 'max_replicas_per_node'));
  return textOf(child(deploy, 'mode')) === 'global' || most === '1';
}

/** `mode: global` on a machine that is named: there is one container. */
export function isOnNamedMachine(service: YamlMapping): boolean {
  return constraintsOf(service).some(([property]) => /^node\.(?:hostname|id)$/.test(property));
}

/** How many machines the containers of a service cannot do without. */
function neededBy(service: YamlNode): number {
  const deploy = child(service, 'deploy');
  const most = Number(textOf(child(child(deploy, 'placement'), 'max_replicas_per_node')));
  return most > 0 ? Math.ceil(Number(textOf(child(deploy, 'replicas')) || 1) / most) : 1;
}

/** A machine has one value of each property, so services that ask for different ones are on different machines. */
export function swarmMachines(model: YamlMapping): number {
  const needed = new Map<string, Map<string, number>>();
  const services = entriesOf(child(model, 'services')).map(([, { value }]) => value);
  for (const service of services) {
    for (const [property, value] of constraintsOf(service)) {
      const values = needed.get(property) ?? new Map<string, number>();
      needed.set(property, values.set(value, Math.max(values.get(value) ?? 0, neededBy(service))));
    }
  }
  const sums = [...needed.values()].map((values) =>
    [...values.values()].reduce((sum, each) => sum + each, 0),
  );
  return Math.max(MACHINES_MIN, ...sums, ...services.map(neededBy));
}
