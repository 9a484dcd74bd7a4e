/** The DNS records of a Kubernetes cluster while its pods start for the first time. */
import type { Service } from '../../domain/deployment/platforms/kubernetes.ts';

export interface PodAddress {
  readonly address: string;
  /** The pod's hostname and subdomain, such as `redis-0.redis`. Null if it has no subdomain. */
  readonly label: string | null;
}

export interface PodAddressing {
  readonly clusterDomain: string;
  readonly services: readonly Service[];
  readonly pods: ReadonlyMap<string, PodAddress>;
}

export type PodPhase = 'absent' | 'starting' | 'ready';

/** The pods that a Service leads to. */
export function endpointsOf(service: Service, phaseOf: (pod: string) => PodPhase): readonly string[] {
  return service.pods.filter(
    (pod) => phaseOf(pod) === 'ready' || (phaseOf(pod) === 'starting' && service.publishNotReadyAddresses),
  );
}

/** Maps each name that resolves in a namespace to its addresses. Full names of pods come first, for reverse lookups. */
export function hostsIn(
  namespace: string,
  { clusterDomain, services, pods }: PodAddressing,
  phaseOf: (pod: string) => PodPhase,
): Map<string, readonly string[]> {
  const hosts = new Map<string, readonly string[]>();
  const add = (name: string, service: Service, addresses: readonly string[]) => {
    const inNamespace = `${name}.${service.namespace}`;
    const full = `${inNamespace}.svc.${clusterDomain}`;
    const short = service.namespace === namespace ? [name] : [];
    for (const each of [full, `${full}.`, `${inNamespace}.svc`, inNamespace, ...short])
      hosts.set(each, addresses);
  };
  for (const service of services) {
    // CoreDNS answers for a pod's name even if its Service is not headless.
    for (const pod of endpointsOf(service, phaseOf)) {
      const { label, address } = pods.get(pod)!;
      if (label?.endsWith(`.${service.name}`)) add(label, service, [address]);
    }
  }
  for (const service of services) {
    const addresses =
      service.clusterIp === null
        ? endpointsOf(service, phaseOf).map((pod) => pods.get(pod)!.address)
        : [service.clusterIp];
    if (addresses.length > 0) add(service.name, service, addresses);
  }
  return hosts;
}
