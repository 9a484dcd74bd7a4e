/** The machines of a scenario, and the ways between them. */
import { isLoopback, isNumeric, LOOPBACK } from '../../../models/network/address.ts';
import { HOST_NETWORK } from '../../../models/network/membership.ts';
import { below, bitsOf } from '../../../models/random.ts';
import type { Deployment } from '../../domain/deployment/deployment.ts';
import { addressOf, isFlat, isOnShared, machineOf, networksOf } from '../../domain/deployment/whereabouts.ts';
import type { ClientPlan, Scenario } from '../../domain/scenario/scenario.ts';
import type { WorldPlan } from '../../engine/program.ts';
import type { Routes } from '../../engine/routes.ts';
import { memoize } from '../../util/memoize.ts';

export interface Sites extends Pick<WorldPlan, 'machines' | 'aliases' | 'routes'> {
  /** Node or client → the number of its machine. */
  readonly machineOf: ReadonlyMap<string, number>;
}

type Machines = WorldPlan['machines'];

/** Of 10.77.0.0/16, but for the first and last ones. */
const ADDRESSES = 256 * 250;

/** By the name: one machine more moves nobody else's, on which the order of Sentinel's tables depends. */
function freeAddress(name: string, taken: Set<string>): string {
  for (let place = below(bitsOf(0, name), ADDRESSES); ; place = (place + 1) % ADDRESSES) {
    const address = `10.77.${Math.floor(place / 250)}.${(place % 250) + 2}`;
    if (taken.has(address)) continue;
    taken.add(address);
    return address;
  }
}

/** Whom a client runs beside: a client that Sentinels send to 127.0.0.1 is of no use elsewhere. */
function companionOf({ at }: ClientPlan, { sentinels, wiring }: Deployment): string | null {
  const [sentinel] = sentinels;
  if (at !== null || sentinel === undefined || !isOnShared(sentinel.name, wiring)) return at;
  return isLoopback(sentinel.config.masters[0]?.host ?? '') ? sentinel.name : null;
}

/** Places like `192.168.1.5:6379` → their hosts, each once. */
function hostsIn({ published }: Deployment['wiring']): string[] {
  return [...new Set([...published.keys()].map((place) => place.slice(0, place.lastIndexOf(':'))))];
}

/** Node or client → the name of its machine. */
function placesOf({ deployment, clients }: Scenario): Map<string, string> {
  const { redis, sentinels, wiring } = deployment;
  const places = new Map([...redis, ...sentinels].map(({ name }) => [name, machineOf(name, wiring)]));
  for (const client of clients) {
    const companion = companionOf(client, deployment);
    places.set(client.name, companion === null ? client.name : places.get(companion)!);
  }
  return places;
}

function aliasesOf({ aliases, wiring }: Deployment, machines: Machines): Map<string, string> {
  const found = new Map<string, string>();
  for (const [alias, node] of aliases) {
    const name = machineOf(node, wiring);
    const machine = machines.find((candidate) => candidate.name === name);
    const isFound = isNumeric(alias) || name !== HOST_NETWORK;
    if (machine !== undefined && isFound) found.set(alias, machine.address);
  }
  return found;
}

function routesOf({ wiring, redis, sentinels }: Deployment, machines: Machines): Routes {
  const numberOf = new Map(machines.map(({ name }, index) => [name, index]));
  const host = numberOf.get(HOST_NETWORK) ?? -1;
  const published = new Map<string, { machine: number; port: number }>();
  for (const [place, name] of wiring.published) {
    const node = [...redis, ...sentinels].find((each) => each.name === name);
    if (node === undefined) continue;
    const behind = { machine: numberOf.get(machineOf(name, wiring))!, port: node.config.port };
    const colon = place.lastIndexOf(':');
    const [at, port] = [place.slice(0, colon), place.slice(colon)];
    published.set(`${LOOPBACK}${port}`, behind);
    if (!isLoopback(at)) published.set(`${isNumeric(at) ? at : machines[host]!.address}${port}`, behind);
  }
  const networks = machines.map(({ name }) => networksOf(name, wiring));
  return { host, published, gateway: wiring.gateway, networks };
}

/** Under which host name a client knows a node. */
export function hostFor(client: string, node: string, { machines, machineOf: numberOf }: Sites): string {
  const machine = numberOf.get(node)!;
  const { name } = machines[machine]!;
  return name !== node && machine === numberOf.get(client) ? LOOPBACK : name;
}

/** Under which address one node knows another. */
export function addressFor(from: string, node: string, { machines, machineOf: numberOf }: Sites): string {
  const machine = numberOf.get(node)!;
  return machine === numberOf.get(from) ? LOOPBACK : machines[machine]!.address;
}

export const sitesOf = memoize((scenario: Scenario): Sites => {
  const { deployment } = scenario;
  const { wiring, addresses } = deployment;
  const places = placesOf(scenario);
  const hosts = hostsIn(wiring);
  const names = new Set(places.values());
  if (hosts.length > 0) names.add(HOST_NETWORK);
  const taken = new Set(addresses.values());
  const hostAddress = hosts.find((host) => isNumeric(host) && !isLoopback(host));
  const machines = [...names].map((name) => {
    const fixed = addressOf(name, deployment) ?? (name === HOST_NETWORK ? hostAddress : undefined);
    return { name, address: fixed ?? freeAddress(name, taken) };
  });
  const numberOf = new Map(machines.map(({ name }, index) => [name, index]));
  const aliases = aliasesOf(deployment, machines);
  const sites = {
    machines,
    machineOf: new Map([...places].map(([name, machine]) => [name, numberOf.get(machine)!])),
    aliases,
  };
  if (isFlat(wiring)) return sites;
  const host = machines.find(({ name }) => name === HOST_NETWORK);
  if (host !== undefined) {
    for (const name of [...hosts, wiring.gateway]) if (!isLoopback(name)) aliases.set(name, host.address);
  }
  return { ...sites, routes: routesOf(deployment, machines) };
});
