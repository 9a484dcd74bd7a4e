/** The machines of a scenario, their addresses and the routes between them. */

import { isLoopback, isNumeric, LOOPBACK, leadsBack } from '../../../models/network/address.ts';
import { HOST_NETWORK } from '../../../models/network/membership.ts';
import { below, bitsOf } from '../../../models/random.ts';
import {
  arrivalPortOf,
  fixedAddressOf,
  isFlatNetwork,
  isOnSharedMachine,
  machineOf,
  networksOf,
  nodesOnSameMachine,
} from '../../domain/deployment/addressResolution.ts';
import { type Deployment, FLAT_NETWORK } from '../../domain/deployment/deployment.ts';
import { proxyInstancesOf } from '../../domain/deployment/platforms/proxy.ts';
import type { ClientPlan, Scenario } from '../../domain/scenario/scenario.ts';
import type { Routes } from '../../engine/routes.ts';
import type { WorldPlan } from '../../engine/worldPlan.ts';
import { memoize } from '../../util/memoize.ts';
import { masterGroupOf } from './masterGroups.ts';

export interface MachineLayout extends Pick<WorldPlan, 'machines' | 'aliases' | 'routes'> {
  /** Node or client name → the index of its machine. */
  readonly machineOf: ReadonlyMap<string, number>;
}

type Machines = WorldPlan['machines'];

/** The number of addresses used in 10.77.0.0/16, which leaves out the first and last ones of each /24. */
const ADDRESS_COUNT = 256 * 250;

/**
 * Derives a free address from the name, so that adding a machine leaves the other addresses unchanged.
 * Addresses affect a run, because they decide the order in which Sentinel iterates its hash tables.
 */
function freeAddress(name: string, taken: Set<string>): string {
  for (let slot = below(bitsOf(0, name), ADDRESS_COUNT); ; slot = (slot + 1) % ADDRESS_COUNT) {
    const address = `10.77.${Math.floor(slot / 250)}.${(slot % 250) + 2}`;
    if (taken.has(address)) continue;
    taken.add(address);
    return address;
  }
}

/**
 * Returns the node whose machine a client shares, or null. If the Sentinels report 127.0.0.1 as the master,
 * the client must run on their machine.
 */
export function colocatedNodeOf(
  { at, master }: Pick<ClientPlan, 'at' | 'master'>,
  { sentinels, wiring, addresses }: Deployment,
): string | null {
  const monitors = sentinels.flatMap(({ name, config }) => config.masters.map((to) => ({ name, to })));
  const monitor = monitors.find(({ to }) => to.name === master) ?? monitors[0];
  if (at !== null || monitor === undefined || !isOnSharedMachine(monitor.name, wiring)) return at;
  const neighbours = nodesOnSameMachine(monitor.name, wiring);
  const hosts = [monitor.to.host, ...neighbours.flatMap((node) => addresses.get(node) ?? [])];
  return hosts.some(leadsBack) ? monitor.name : null;
}

const processesByClient = memoize((deployment: Deployment) =>
  memoize((client: ClientPlan): ReadonlyMap<string, string | null> => {
    const { name, connections = 1, followsMaster, master, library } = client;
    const nodes = Array.from({ length: connections }, () => colocatedNodeOf(client, deployment));
    const machineAt = (node: string | null): string | null => node && machineOf(node, deployment.wiring);
    // Only a generic client can be started again, so a library's machine needs one too.
    const skipped = library === undefined ? 0 : connections;
    for (const server of (followsMaster && masterGroupOf(deployment, master)?.servers) || [])
      if (!nodes.slice(skipped).map(machineAt).includes(machineAt(server))) nodes.push(server);
    return new Map(nodes.map((node, index) => [index === 0 ? name : `${name}/${index + 1}`, node]));
  }),
);

/** One for each connection, and with `followsMaster` for each further machine of a server. The first is the client's name. */
export function clientProcessNames(client: ClientPlan, deployment: Deployment): readonly string[] {
  return [...processesByClient(deployment)(client).keys()];
}

/** The processes with which a client starts. */
export function connectionNamesOf(client: ClientPlan, deployment: Deployment): readonly string[] {
  return clientProcessNames(client, deployment).slice(0, client.connections ?? 1);
}

/** Returns the distinct hosts of the published endpoints, such as `192.168.1.5:6379`. */
function publishedHostsOf({ published }: Deployment['wiring']): string[] {
  return [...new Set([...published.keys()].map((endpoint) => endpoint.slice(0, endpoint.lastIndexOf(':'))))];
}

/** Maps each node and client to the name of its machine. */
export function machineNamesOf({ deployment, clients }: Scenario): Map<string, string> {
  const { redis, sentinels, wiring } = deployment;
  const machineNames = new Map([...redis, ...sentinels].map(({ name }) => [name, machineOf(name, wiring)]));
  for (const client of clients) {
    for (const [name, node] of processesByClient(deployment)(client))
      machineNames.set(name, node === null ? client.name : machineNames.get(node)!);
  }
  for (const { name, machine } of proxyInstancesOf(deployment)) machineNames.set(name, machine);
  return machineNames;
}

function aliasesOf({ aliases, wiring }: Deployment, machines: Machines): Map<string, string> {
  const addressByAlias = new Map<string, string>();
  for (const [alias, node] of aliases) {
    const name = machineOf(node, wiring);
    const machine = machines.find((candidate) => candidate.name === name);
    const isResolvable = isNumeric(alias) || name !== HOST_NETWORK;
    if (machine !== undefined && isResolvable) addressByAlias.set(alias, machine.address);
  }
  return addressByAlias;
}

function routesOf({ wiring, redis, sentinels }: Deployment, machines: Machines): Routes {
  const numberOf = new Map(machines.map(({ name }, index) => [name, index]));
  const host = numberOf.get(HOST_NETWORK) ?? -1;
  const published = new Map<string, { machine: number; port: number }>();
  for (const [endpoint, name] of wiring.published) {
    const node = [...redis, ...sentinels].find((each) => each.name === name);
    if (node === undefined) continue;
    const colon = endpoint.lastIndexOf(':');
    const [at, port] = [endpoint.slice(0, colon), endpoint.slice(colon)];
    const forwardTarget = {
      machine: numberOf.get(machineOf(name, wiring))!,
      port: arrivalPortOf({ host: at, port: Number(port.slice(1)) }, node, wiring),
    };
    published.set(`${LOOPBACK}${port}`, forwardTarget);
    if (!isLoopback(at))
      published.set(`${isNumeric(at) ? at : machines[host]!.address}${port}`, forwardTarget);
  }
  const networks = machines.map(({ name }) => networksOf(name, wiring));
  return { host, published, gateway: wiring.gateway, networks };
}

/** Returns the hostname under which a client reaches a node. */
export function hostFor(
  client: string,
  node: string,
  { machines, machineOf: numberOf }: MachineLayout,
): string {
  const machine = numberOf.get(node)!;
  const { name } = machines[machine]!;
  return name !== node && machine === numberOf.get(client) ? LOOPBACK : name;
}

export const machineLayoutOf = /* @__PURE__ */ memoize((scenario: Scenario): MachineLayout => {
  const { deployment } = scenario;
  const { wiring, addresses } = deployment;
  const machineNames = machineNamesOf(scenario);
  const hasPods = deployment.kubernetes !== undefined;
  const hosts = hasPods ? [] : publishedHostsOf(wiring);
  const names = new Set(machineNames.values());
  if (hosts.length > 0) names.add(HOST_NETWORK);
  const taken = new Set(addresses.values());
  const hostAddress = hosts.find((host) => isNumeric(host) && !isLoopback(host));
  const machines = [...names].map((name) => {
    const fixed = fixedAddressOf(name, deployment) ?? (name === HOST_NETWORK ? hostAddress : undefined);
    return { name, address: fixed ?? freeAddress(name, taken) };
  });
  const numberOf = new Map(machines.map(({ name }, index) => [name, index]));
  const aliases = aliasesOf(deployment, machines);
  const layout = {
    machines,
    machineOf: new Map([...machineNames].map(([name, machine]) => [name, numberOf.get(machine)!])),
    aliases,
  };
  if (hasPods) return { ...layout, routes: routesOf({ ...deployment, wiring: FLAT_NETWORK }, machines) };
  if (isFlatNetwork(wiring)) return layout;
  const host = machines.find(({ name }) => name === HOST_NETWORK);
  if (host !== undefined) {
    for (const name of [...hosts, wiring.gateway]) if (!isLoopback(name)) aliases.set(name, host.address);
  }
  return { ...layout, routes: routesOf(deployment, machines) };
});
