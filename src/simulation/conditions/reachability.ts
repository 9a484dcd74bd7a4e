/** Who can reach whom now. Nothing here changes the state of the world. */

import { type HostPort, isNumeric } from '../../../models/network/address.ts';
import { isOpen, pathOf } from '../../../models/network/conditions.ts';
import { listensOn } from '../../../models/tls.ts';
import { NO_PORT } from '../../engine/worldPlan.ts';
import { TOTAL_LOSS_PER_MILLION } from '../run/clientReach.ts';
import type { Cluster } from '../run/cluster.ts';
import { processOf } from '../run/nodeRoles.ts';

/** A process that is busy for longer, as in DEBUG SLEEP, counts as not responding. */
const STALL_US = 200_000;

export function isResponsive(cluster: Cluster, name: string): boolean {
  const { status, busyUntilUs } = processOf(cluster, name);
  return status === 'running' && busyUntilUs < cluster.world.nowUs + STALL_US;
}

/** The share of the packets between two processes that is lost, in the worse direction. */
export function packetLossBetween(cluster: Cluster, one: string, other: string): number {
  const { network } = cluster.world;
  const [from, to] = [processOf(cluster, one).machine, processOf(cluster, other).machine];
  if (!isOpen(network, from, to) || !isOpen(network, to, from)) return 1;
  const losses = [pathOf(network, from, to).lossPerMillion, pathOf(network, to, from).lossPerMillion];
  return Math.max(...losses) / TOTAL_LOSS_PER_MILLION;
}

export function reaches(cluster: Cluster, from: string, to: string): boolean {
  return isResponsive(cluster, to) && packetLossBetween(cluster, from, to) < 1;
}

/** Unlike `world.lookUp`, it leaves the DNS cache of a Kubernetes cluster as it is. */
export function resolveName(cluster: Cluster, from: string, host: string): string | undefined {
  const { world } = cluster;
  const { machine } = processOf(cluster, from);
  const { podNetwork } = world.state;
  if (podNetwork === null || isNumeric(host)) return world.lookUp(machine, host).addresses[0];
  const copy = { ...world.state, podNetwork: { ...podNetwork, dnsCache: new Map(podNetwork.dnsCache) } };
  return world.podNetwork!.dns.lookUp(copy, machine, host).addresses[0];
}

/** The node with this port on this machine, whether or not it runs. */
export function listenerAt({ world }: Cluster, machine: number, port: number): string | undefined {
  return world.plan.programs.find(
    (each) => each.machine === machine && each.port > NO_PORT && listensOn(each, port),
  )?.name;
}

/** The node to which a new connection would lead. Unlike `nodeAt`, it does not guess which one was meant. */
export function dialledNode(cluster: Cluster, from: string, { host, port }: HostPort): string | undefined {
  const address = resolveName(cluster, from, host);
  if (address === undefined) return undefined;
  const route = cluster.world.wayTo(address, port, processOf(cluster, from).machine);
  return listenerAt(cluster, route.machine, route.port);
}
