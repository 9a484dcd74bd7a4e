/** The network of a Kubernetes cluster: pod addresses that come and go, cluster IPs, and DNS. */
import { isNumeric, leadsBack } from '../../../models/network/address.ts';
import { below, bitsAt, bitsOf } from '../../../models/random.ts';
import { releaseAddress, setAddress } from '../addressTable.ts';
import { DROPPED, NO_NEIGHBOUR, type Route } from '../routes.ts';
import { NO_PORT } from '../worldPlan.ts';
import type { WorldState } from '../worldState.ts';
import { ClusterDns } from './clusterDns.ts';
import { type PodNetworkPlan, publishedMachines, type ServicePlan } from './podNetworkPlan.ts';

type Destination = Pick<Route, 'machine' | 'port'>;

/** New pods get addresses in 10.244.128.0/17, without the first and last ones of each /24. */
const ADDRESS_COUNT = 128 * 250;

/** Routes connections between pods. Holds no state of a run: that is in `WorldState.podNetwork`. */
export class PodNetwork {
  readonly dns: ClusterDns;
  readonly #serviceByIp = new Map<string, ServicePlan>();
  readonly #machineOfUnownedAddress: number;
  readonly #blocked: PodNetworkPlan['blocked'];

  constructor(plan: PodNetworkPlan) {
    this.#machineOfUnownedAddress = plan.isOldAddressSilent ? DROPPED : NO_NEIGHBOUR;
    this.#blocked = plan.blocked;
    this.dns = new ClusterDns(plan);
    for (const service of plan.services) {
      if (service.clusterIp !== null) this.#serviceByIp.set(service.clusterIp, service);
    }
  }

  /** Returns the route of a new connection. */
  wayTo(state: WorldState, address: string, port: number, from: number): Route {
    const isLoopback = leadsBack(address);
    const destination = isLoopback
      ? { machine: from, port }
      : this.#destinationNow(state, address, port, from);
    const isBlocked = this.#blocked?.[from]?.some(
      (each) => each.machine === destination.machine && each.port === destination.port,
    );
    return {
      machine: isBlocked ? DROPPED : destination.machine,
      port: destination.port,
      isLoopback,
      gateway: null,
    };
  }

  #destinationNow(state: WorldState, address: string, port: number, from: number): Destination {
    const network = state.podNetwork!;
    const service = this.#serviceByIp.get(address);
    if (service === undefined) {
      const owner = network.released.has(address) ? undefined : network.owners.get(address);
      return { machine: owner ?? this.#machineOfUnownedAddress, port };
    }
    const targetPort = targetPortOf(service, port);
    if (targetPort === undefined) return { machine: DROPPED, port };
    const machines = publishedMachines(service, network);
    // Without endpoints the caller's own host rejects the connection, as for a port on which nothing listens.
    if (machines.length === 0) return { machine: from, port: NO_PORT };
    const randomBits = bitsOf(
      state.seed,
      `service/${state.machines[from]!.name}/${state.connections.length}`,
    );
    return { machine: machines[below(bitsAt(randomBits, state.nowUs), machines.length)]!, port: targetPort };
  }

  /**
   * Returns the pod that a hostname or address stands for, or once stood for. Undefined for a Service of
   * several pods.
   */
  ownerOf(state: WorldState, host: string, port: number, from: number): Destination | undefined {
    if (leadsBack(host)) return { machine: from, port };
    const record = isNumeric(host) ? undefined : this.dns.recordOf(from, host);
    const machine = record?.machine ?? state.podNetwork!.owners.get(host);
    if (machine !== undefined) return { machine, port };
    const service = record?.service ?? this.#serviceByIp.get(host);
    if (service === undefined) {
      const named = state.machines.findIndex(({ name }) => name === host);
      return named < 0 ? undefined : { machine: named, port };
    }
    if (service.machines.length !== 1) return undefined;
    const targetPort = service.clusterIp === null ? port : targetPortOf(service, port);
    return { machine: service.machines[0]!, port: targetPort ?? port };
  }
}

function targetPortOf({ ports }: ServicePlan, port: number): number | undefined {
  return ports.find((each) => each.port === port)?.targetPort;
}

/** Gives a machine an address that no machine has had, or with `isKept` its former one. */
export function assignAddress(state: WorldState, machine: number, isKept = false): void {
  const { owners, supersededUs } = state.podNetwork!;
  const target = state.machines[machine]!;
  releaseAddress(state, machine);
  if (isKept) {
    setAddress(state, machine, target.address);
    return;
  }
  // The address does not depend on the seed, so that runs share the cached steps of scripts that see it.
  for (let slot = below(bitsOf(0, `address/${target.address}`), ADDRESS_COUNT); ; slot++) {
    const address = `10.244.${128 + (Math.floor(slot / 250) % 128)}.${(slot % 250) + 2}`;
    // An address is reused only once all have been given out.
    if (owners.has(address) && owners.size < ADDRESS_COUNT) continue;
    supersededUs.delete(address);
    supersededUs.set(target.address, state.nowUs);
    setAddress(state, machine, address);
    return;
  }
}
