/** Reads the Services and PodDisruptionBudgets that select the simulated pods. */
import type { DisruptionBudget, Service } from '../../domain/deployment/platforms/kubernetes.ts';
import { addWarning, type Problems } from '../../util/parsing/problems.ts';
import type { YamlNode } from '../../util/parsing/yamlTree.ts';
import { countAt, field, hasLabels, isTrueAt, labelsAt, listAt, matchesSelector, textAt } from './fields.ts';
import type { KubernetesObject, Manifests } from './objects.ts';
import { addressIn, type PlannedPod, runningContainersOf } from './pods.ts';

/** The number of a port that is given by number or by name. Undefined if no container has that name. */
export function portNumber(port: string, containers: readonly YamlNode[]): number | undefined {
  if (/^\d+$/.test(port)) return Number(port);
  const named = containers
    .flatMap((each) => listAt(each, 'ports'))
    .find((each) => textAt(each, 'name') === port);
  return named && Number(textAt(named, 'containerPort'));
}

export function selectedPods(
  { root, namespace }: KubernetesObject,
  pods: readonly PlannedPod[],
): readonly PlannedPod[] {
  const selector = labelsAt(root, 'spec', 'selector');
  return pods.filter(
    ({ workload, labels }) =>
      selector.size > 0 && workload.namespace === namespace && hasLabels(labels, selector),
  );
}

function portsOf(
  { root, name }: KubernetesObject,
  pods: readonly PlannedPod[],
  problems: Problems,
): Service['ports'] {
  const containers = pods.flatMap(({ spec }) => runningContainersOf(spec));
  return listAt(root, 'spec', 'ports').flatMap((entry) => {
    const port = countAt(entry, 'port', 0, problems);
    const target = textAt(entry, 'targetPort') ?? String(port);
    const targetPort = portNumber(target, containers);
    if (targetPort === undefined && pods.length > 0) {
      const text = `port ${port} of the Service ${name} leads nowhere, because no container has a port named ${target}`;
      addWarning(problems, field(entry, 'targetPort')!.at, text, { hint: 'use the number of the port' });
    }
    return targetPort === undefined ? [] : { port, targetPort };
  });
}

/** The Services in the pods' namespaces. Scripts may look up one that selects none of the pods. */
export function readServices(
  { objects }: Manifests,
  pods: readonly PlannedPod[],
  problems: Problems,
): readonly Service[] {
  const namespaces = new Set(pods.map(({ workload }) => workload.namespace));
  return objects
    .filter(({ kind, namespace }) => kind === 'Service' && namespaces.has(namespace))
    .map((object, index) => {
      const { name, namespace, root, at } = object;
      const given = textAt(root, 'spec', 'clusterIP') ?? '';
      const selected = selectedPods(object, pods);
      return {
        name,
        namespace,
        clusterIp: given === 'None' ? null : /^[\d.]+$/.test(given) ? given : addressIn('10.96', 240 + index),
        publishNotReadyAddresses: isTrueAt(root, 'spec', 'publishNotReadyAddresses'),
        ...(/^(?:NodePort|LoadBalancer)$/.test(textAt(root, 'spec', 'type') ?? '') && {
          isExposed: true as const,
        }),
        ports: portsOf(object, selected, problems),
        pods: selected.map((pod) => pod.name),
        at,
      };
    });
}

export function readBudgets(
  { objects }: Manifests,
  pods: readonly PlannedPod[],
  problems: Problems,
): readonly DisruptionBudget[] {
  return objects.flatMap(({ kind, name, namespace, root, at }) => {
    if (kind !== 'PodDisruptionBudget') return [];
    const spec = field(root, 'spec');
    const selected = pods
      .filter(
        ({ workload, labels }) =>
          workload.namespace === namespace && matchesSelector(field(spec, 'selector'), labels),
      )
      .map((pod) => pod.name);
    if (selected.length === 0) return [];
    // Kubernetes rounds both percentages up.
    const amount = (key: string) => {
      const [, percent] = /^(\d+)%$/.exec(textAt(spec, key) ?? '') ?? [];
      return percent === undefined
        ? countAt(spec, key, 0, problems)
        : Math.ceil((Number(percent) * selected.length) / 100);
    };
    const minAvailable =
      field(spec, 'maxUnavailable') === undefined
        ? amount('minAvailable')
        : Math.max(0, selected.length - amount('maxUnavailable'));
    const evictsUnready = textAt(spec, 'unhealthyPodEvictionPolicy') === 'AlwaysAllow';
    return { name, pods: selected, minAvailable, ...(evictsUnready && { evictsUnready }), at };
  });
}
