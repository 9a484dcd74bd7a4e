/** Explains why a hostname has no record in the cluster's DNS. */
import { isNumeric } from '../../../models/network/address.ts';
import { hostsIn, type PodAddressing } from '../../platforms/containers/podNetwork.ts';
import { typoSuggestion } from '../../util/parsing/typoSuggestion.ts';

export interface UnknownNameAdvice {
  readonly why: string;
  readonly hint: string;
}

function explainPodName(
  pod: string,
  rest: readonly string[],
  { pods, services }: PodAddressing,
): UnknownNameAdvice | null {
  const subdomain = pods.get(pod)!.label?.split('.').at(-1);
  const [wanted] = rest;
  const selecting = services.filter((each) => each.pods.includes(pod));
  const headless = selecting.find(({ clusterIp }) => clusterIp === null);
  const service = services.find(({ name }) => name === (wanted ?? subdomain));
  if (wanted === undefined)
    return {
      why: `the name of the pod ${pod} alone resolves only in that pod`,
      hint: `use ${pod}.${subdomain ?? headless?.name ?? '<headless Service>'}`,
    };
  if (wanted !== subdomain) {
    return {
      why: `${pod} gets its DNS name from serviceName, which is ${subdomain ?? 'not set'}`,
      hint:
        headless !== undefined && headless.name === subdomain
          ? `use ${pod}.${subdomain}`
          : `set serviceName: ${wanted}`,
    };
  }
  if (service === undefined)
    return {
      why: `these manifests have no Service ${wanted}, which gives ${pod} its DNS name`,
      hint: `add a Service ${wanted} with clusterIP: None, or pass the folder with all manifests`,
    };
  if (!selecting.includes(service))
    return {
      why: `the selector of the Service ${wanted} does not match ${pod}`,
      hint: "use the labels of the pod's template",
    };
  return null;
}

/** Null if the name resolves in `namespace` once all pods are ready. */
export function explainUnknownName(
  host: string,
  namespace: string,
  network: PodAddressing,
): UnknownNameAdvice | null {
  const hosts = hostsIn(namespace, network, () => 'ready');
  if (hosts.has(host.toLowerCase())) return null;
  if (isNumeric(host)) {
    const addresses = [
      ...[...network.pods.values()].map(({ address }) => address),
      ...network.services.map(({ clusterIp }) => clusterIp),
    ];
    return addresses.includes(host)
      ? null
      : {
          why: `these manifests give no pod or Service the address ${host}`,
          hint: 'use a DNS name, or set clusterIP in the Service that has this address',
        };
  }
  if (host === '') return { why: 'the hostname is empty', hint: 'look for an unset variable' };
  const [first = '', ...rest] = host.split('.');
  const isPod = network.pods.has(first);
  const ofPod = isPod ? explainPodName(first, rest, network) : null;
  if (ofPod !== null) return ofPod;
  const service = network.services.find(({ name }) => name === (isPod ? rest[0] : first));
  if (service === undefined)
    return {
      why: `these manifests have no Service or pod named ${host}`,
      hint: typoSuggestion(host, [...hosts.keys()]),
    };
  if (service.pods.length === 0 && service.clusterIp === null)
    return {
      why: `the selector of the Service ${service.name} matches no pod`,
      hint: "use the labels of the pod's template",
    };
  const full = `${isPod ? `${first}.` : ''}${service.name}.${service.namespace}.svc.${network.clusterDomain}`;
  return {
    why: `${host} does not resolve: the Service ${service.name} is in the namespace ${service.namespace}`,
    hint: `use ${full}`,
  };
}
