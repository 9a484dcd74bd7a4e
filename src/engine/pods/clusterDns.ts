/** Name resolution in a pod: /etc/hosts, the search domains, and CoreDNS with its cache. */
import { LOOPBACK } from '../../../models/network/address.ts';
import { below, bitsAt } from '../../../models/random.ts';
import type { WorldState } from '../worldState.ts';
import { type PodNetworkPlan, publishedMachines, type ServicePlan } from './podNetworkPlan.ts';

export interface Lookup {
  /** Empty if the name does not resolve. */
  readonly addresses: readonly string[];
  readonly durationUs: number;
}

/** The time that a lookup takes to fail when the DNS server of a container network answers at once. */
export const CONTAINER_LOOKUP_FAILURE_US = 5000;

/** The time that a lookup takes to time out, by the resolver's defaults: two attempts of five seconds. */
const LOOKUP_TIMEOUT_US = 10_000_000;

/** The resolver's `ndots`: a name with fewer dots is tried with the search domains first. */
const NDOTS = 5;

/** A name in the cluster's zone: that of a Service, or of one of its pods. */
export interface DnsRecord {
  readonly service: ServicePlan;
  readonly machine: number | null;
}

/** The label of an endpoint that has no hostname, such as `10-244-0-5`. */
const DASHED_ADDRESS = /^(\d+-\d+-\d+-\d+)\.(.*)$/;

export class ClusterDns {
  readonly #plan: PodNetworkPlan;
  readonly #records = new Map<string, DnsRecord>();
  /**
   * By machine: hostname → the names to query. Cached, because Sentinel resolves a name for each hello
   * message.
   */
  readonly #candidates: readonly Map<string, readonly string[]>[];

  constructor(plan: PodNetworkPlan) {
    this.#plan = plan;
    this.#candidates = plan.resolvers.map(() => new Map());
    for (const service of plan.services) {
      this.#records.set(service.fullName, { service, machine: null });
      for (const machine of service.machines) {
        if (this.#hasHostname(machine, service))
          this.#records.set(plan.resolvers[machine]!.fullName, { service, machine });
      }
    }
  }

  /** Returns what a hostname stands for on a machine, whether or not it resolves now. */
  recordOf(from: number, hostName: string): DnsRecord | undefined {
    for (const name of this.#candidatesOf(from, hostName)) {
      const record = this.#records.get(name);
      if (record !== undefined) return record;
    }
    return undefined;
  }

  lookUp(state: WorldState, from: number, hostName: string): Lookup {
    const own = state.machines[from]!;
    if (hostName === 'localhost') return { addresses: [LOOPBACK], durationUs: 0 };
    if (hostName === own.name || hostName === this.#plan.resolvers[from]!.fullName)
      return { addresses: [own.address], durationUs: 0 };
    if (this.#plan.resolvers[from]!.isBlocked) return { addresses: [], durationUs: LOOKUP_TIMEOUT_US };
    const faultUs = state.lostNames.size === 0 ? undefined : this.#faultUs(state, from, hostName);
    if (faultUs !== undefined) return { addresses: [], durationUs: faultUs };
    for (const name of this.#candidatesOf(from, hostName)) {
      const addresses = this.#cached(state, name, () => this.#addressesOf(state, name));
      if (addresses.length > 0) return { addresses: rotated(addresses, state, from), durationUs: 0 };
    }
    return { addresses: [], durationUs: CONTAINER_LOOKUP_FAILURE_US };
  }

  /** Returns the hostnames of an address. */
  reverseLookUp(state: WorldState, from: number, address: string): readonly string[] {
    if (address === state.machines[from]!.address) return [this.#plan.resolvers[from]!.fullName];
    if (this.#plan.resolvers[from]!.isBlocked) return [];
    return this.#cached(state, address, () =>
      this.#plan.services.flatMap((service) => {
        if (service.clusterIp === address) return [service.fullName];
        const machine = publishedAt(state, service, address);
        if (machine === undefined) return [];
        return this.#hasHostname(machine, service)
          ? [this.#plan.resolvers[machine]!.fullName]
          : [`${address.replaceAll('.', '-')}.${service.fullName}`];
      }),
    );
  }

  #hasHostname(machine: number, service: ServicePlan): boolean {
    const { fullName } = this.#plan.resolvers[machine]!;
    return fullName.slice(fullName.indexOf('.') + 1) === service.fullName;
  }

  /** The time that a lookup takes to fail because of the timeline action `names`. */
  #faultUs(state: WorldState, from: number, hostName: string): number | undefined {
    const machine = this.recordOf(from, hostName)?.machine ?? null;
    return machine === null ? undefined : state.lostNames.get(state.machines[machine]!.name);
  }

  #candidatesOf(from: number, hostName: string): readonly string[] {
    let names = this.#candidates[from]!.get(hostName);
    if (names === undefined) {
      names = searchOrder(hostName.toLowerCase(), this.#plan.resolvers[from]!.searchDomains);
      this.#candidates[from]!.set(hostName, names);
    }
    return names;
  }

  #cached(state: WorldState, question: string, ask: () => readonly string[]): readonly string[] {
    const { dnsCache } = state.podNetwork!;
    const entry = dnsCache.get(question);
    if (entry !== undefined && entry.untilUs > state.nowUs) return entry.answer;
    const answer = ask();
    if (this.#plan.dnsCacheUs > 0)
      dnsCache.set(question, { answer, untilUs: state.nowUs + this.#plan.dnsCacheUs });
    return answer;
  }

  #addressesOf(state: WorldState, name: string): readonly string[] {
    const record = this.#records.get(name);
    if (record === undefined) return this.#dashedAddressOf(state, name);
    const { service, machine } = record;
    if (machine === null && service.clusterIp !== null) return [service.clusterIp];
    if (machine !== null && this.#plan.keepsNames) return [state.machines[machine]!.address];
    return publishedMachines(service, state.podNetwork!)
      .filter((each) => machine === null || each === machine)
      .map((each) => state.machines[each]!.address);
  }

  /** Resolves `10-244-0-5.service.namespace.svc.cluster.local` and `10-244-0-5.namespace.pod.cluster.local`. */
  #dashedAddressOf(state: WorldState, name: string): readonly string[] {
    const [, label, domain] = DASHED_ADDRESS.exec(name) ?? [];
    if (label === undefined) return [];
    const address = label.replaceAll('-', '.');
    const service = this.#records.get(domain!)?.service;
    if (service !== undefined) return publishedAt(state, service, address) === undefined ? [] : [address];
    const [, zone, ...clusterDomain] = domain!.split('.');
    const isPodZone =
      zone === 'pod' && this.#plan.resolvers[0]!.searchDomains.includes(clusterDomain.join('.'));
    return isPodZone ? [address] : [];
  }
}

function publishedAt(state: WorldState, service: ServicePlan, address: string): number | undefined {
  return publishedMachines(service, state.podNetwork!).find(
    (each) => state.machines[each]!.address === address,
  );
}

function searchOrder(name: string, searchDomains: readonly string[]): string[] {
  if (name.endsWith('.')) return [name.slice(0, -1)];
  const completed = searchDomains.map((domain) => `${name}.${domain}`);
  return name.split('.').length > NDOTS ? [name, ...completed] : [...completed, name];
}

/** Rotates the addresses of an answer, because CoreDNS varies the order of its records. */
function rotated(addresses: readonly string[], { seed, nowUs }: WorldState, from: number): readonly string[] {
  if (addresses.length === 1) return addresses;
  const first = below(bitsAt(seed + from, nowUs), addresses.length);
  return [...addresses.slice(first), ...addresses.slice(0, first)];
}
