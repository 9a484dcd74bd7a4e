/** The description and the state of a Kubernetes cluster's network. Machines are given by index. */

export interface ServicePlan {
  /** Such as `redis.default.svc.cluster.local`. */
  readonly fullName: string;
  /** Null for a headless Service. */
  readonly clusterIp: string | null;
  readonly publishNotReadyAddresses: boolean;
  readonly ports: readonly { readonly port: number; readonly targetPort: number }[];
  readonly machines: readonly number[];
}

export interface ResolverPlan {
  /** The name in the machine's /etc/hosts: `pod.service.namespace.svc.cluster.local`, or the bare hostname. */
  readonly fullName: string;
  readonly searchDomains: readonly string[];
  /** Set if its queries never reach the DNS server. */
  readonly isBlocked?: boolean;
}

export interface PodNetworkPlan {
  readonly services: readonly ServicePlan[];
  /** One for each machine. */
  readonly resolvers: readonly ResolverPlan[];
  /** For each machine, the destinations to which its packets are dropped. */
  readonly blocked?: readonly (readonly { readonly machine: number; readonly port: number }[])[];
  /** How long the cluster's DNS server keeps an answer, including that a name does not exist. */
  readonly dnsCacheUs: number;
  /** Set if the hostname of a pod resolves also while the pod is unready or absent. */
  readonly keepsNames?: true | undefined;
  /** False if a connection to an address that no pod has fails when address resolution (ARP) gives up. */
  readonly isOldAddressSilent: boolean;
}

/** What Services know of a pod. An `absent` pod has no address. */
export type EndpointStatus = 'ready' | 'unready' | 'absent';

export interface PodNetworkState {
  /** One for each machine. */
  readonly endpoints: EndpointStatus[];
  /** Every address that a machine has had → its last owner. */
  readonly owners: Map<string, number>;
  /** The addresses that lead nowhere, because their pod is gone. */
  readonly released: Set<string>;
  /** The former addresses of pods → when the pod got a newer one. */
  readonly supersededUs: Map<string, number>;
  /** Name or address → the cached answer. */
  readonly dnsCache: Map<string, { readonly answer: readonly string[]; readonly untilUs: number }>;
}

export function createPodNetworkState(machines: readonly { readonly address: string }[]): PodNetworkState {
  return {
    endpoints: machines.map(() => 'ready'),
    owners: new Map(machines.map(({ address }, machine) => [address, machine])),
    released: new Set(),
    supersededUs: new Map(),
    dnsCache: new Map(),
  };
}

/** Returns the machines to which a Service leads now. */
export function publishedMachines(service: ServicePlan, { endpoints }: PodNetworkState): number[] {
  return service.machines.filter(
    (machine) =>
      endpoints[machine] === 'ready' ||
      (service.publishNotReadyAddresses && endpoints[machine] === 'unready'),
  );
}
