/** Checks where the hosts in `replicaof` and `sentinel monitor` lines lead in the cluster. */
import { leadsBack } from '../../../models/network/address.ts';
import type { Service } from '../../domain/deployment/platforms/kubernetes.ts';
import { hostsIn, type PodAddressing } from '../../platforms/containers/podNetwork.ts';
import { addWarning, type Problems } from '../../util/parsing/problems.ts';
import { ownHostsOf } from './emulatedContainer.ts';
import type { StartedPod } from './firstStart.ts';
import { explainUnknownName, type UnknownNameAdvice } from './unknownNames.ts';

/** The Service that a host stands for as a whole, unlike the name of one of its pods. */
function serviceAt(host: string, namespace: string, network: PodAddressing): Service | undefined {
  const [address = host] = hostsIn(namespace, network, () => 'ready').get(host) ?? [];
  return network.services.find(({ name, clusterIp }) =>
    clusterIp === null ? host.split('.')[0] === name : clusterIp === address,
  );
}

/** Warns of hosts that lead to several pods. Returns those that lead to none, by `NODE HOST`. */
export function checkHostnames(
  pods: readonly StartedPod[],
  network: PodAddressing,
  problems: Problems,
): ReadonlyMap<string, UnknownNameAdvice> {
  const unknown = new Map<string, UnknownNameAdvice>();
  for (const { pod, nodes } of pods) {
    const { namespace } = pod.workload;
    for (const { node, places } of nodes.map(({ draft }) => draft)) {
      const references =
        node.kind === 'redis'
          ? [node.config.replicaof ?? []].flat().map(({ host }) => ({ host, name: 'replicaof' }))
          : node.config.masters;
      for (const { host, name } of references) {
        if (leadsBack(host) || ownHostsOf(pod, network).has(host)) continue;
        const reason = explainUnknownName(host, namespace, network);
        if (reason !== null) unknown.set(`${node.name} ${host}`, reason);
        const service = reason === null ? serviceAt(host, namespace, network) : undefined;
        if (service === undefined || service.pods.length < 2) continue;
        addWarning(
          problems,
          places.get(name)?.at ?? node.at,
          `the Service ${service.name} leads to any of ${service.pods.length} pods, so this line does not name one master. The simulation starts with ${service.pods[0]}`,
          {
            hint: 'name one pod, as POD.SERVICE of a headless Service',
            rule: node.kind === 'redis' ? 'replica-unusable' : 'master-not-found',
          },
        );
      }
    }
  }
  return unknown;
}
