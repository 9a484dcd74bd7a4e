/** The pods that StatefulSets and Deployments create: their names, labels, addresses and Kubernetes nodes. */

import { kubernetesNodeName, letters } from '../../domain/deployment/changes/podChanges.ts';
import type { Workload } from '../../domain/deployment/platforms/kubernetes.ts';
import { assertAtMost } from '../../domain/deployment/validation/deploymentLimits.ts';
import type { PodAddress } from '../../platforms/containers/podNetwork.ts';
import { LIMITS } from '../../util/limits.ts';
import type { Problems } from '../../util/parsing/problems.ts';
import type { YamlNode } from '../../util/parsing/yamlTree.ts';
import { countAt, field, labelsAt, listAt, type ManifestField, type ObjectLabels, textAt } from './fields.ts';
import type { KubernetesObject } from './objects.ts';

export interface PlannedPod extends PodAddress {
  readonly name: string;
  readonly workload: KubernetesObject;
  /** Its position among the workload's pods. */
  readonly index: number;
  readonly hostname: string;
  readonly labels: ObjectLabels;
  /** The name of its Kubernetes node. */
  readonly host: string;
  readonly pinning?: Workload['pinning'];
  readonly spec: ManifestField;
}

export function podSpecOf({ root }: KubernetesObject): ManifestField {
  return field(root, 'spec', 'template', 'spec');
}

export function templateLabelsOf({ root }: KubernetesObject): ObjectLabels {
  return labelsAt(root, 'spec', 'template', 'metadata', 'labels');
}

/** The containers that keep running: the ordinary ones, and then the native sidecars. */
export function runningContainersOf(spec: ManifestField): readonly YamlNode[] {
  const sidecars = listAt(spec, 'initContainers').filter(
    (each) => textAt(each, 'restartPolicy') === 'Always',
  );
  return [...listAt(spec, 'containers'), ...sidecars];
}

export function subdomainOf(workload: KubernetesObject): string | null {
  const isSet = workload.kind === 'StatefulSet';
  return (
    (isSet ? textAt(workload.root, 'spec', 'serviceName') : textAt(podSpecOf(workload), 'subdomain')) || null
  );
}

/** The nth address of a /16 network, without those that end in 0, 1 or 255. */
export function addressIn(network: string, index: number): string {
  return `${network}.${Math.floor(index / 240)}.${10 + (index % 240)}`;
}

function podsOf(workload: KubernetesObject, problems: Problems): readonly Omit<PlannedPod, 'address'>[] {
  const spec = field(workload.root, 'spec');
  const replicas = countAt(spec, 'replicas', 1, problems);
  assertAtMost(replicas, LIMITS.containers, 'pods in one workload', () => field(spec, 'replicas')!.at);
  const start = countAt(field(spec, 'ordinals'), 'start', 0, problems);
  const isSet = workload.kind === 'StatefulSet';
  const subdomain = subdomainOf(workload);
  return Array.from({ length: replicas }, (_, index) => {
    // Letters are predictable, unlike a generated name, and no script takes them for an ordinal.
    const name = `${workload.name}-${isSet ? start + index : letters(index)}`;
    const hostname = isSet ? name : textAt(podSpecOf(workload), 'hostname');
    const labels = new Map(templateLabelsOf(workload));
    if (isSet) {
      labels.set('statefulset.kubernetes.io/pod-name', name);
      labels.set('apps.kubernetes.io/pod-index', String(start + index));
    }
    return {
      name,
      workload,
      index,
      hostname: hostname ?? name,
      label: hostname === undefined || subdomain === null ? null : `${hostname}.${subdomain}`,
      labels,
      host: kubernetesNodeName(index),
      spec: podSpecOf(workload),
    };
  });
}

export function planPods(workloads: readonly KubernetesObject[], problems: Problems): readonly PlannedPod[] {
  const pods = workloads.flatMap((workload) => podsOf(workload, problems));
  assertAtMost(pods.length, LIMITS.nodes, 'pods', () => pods[LIMITS.nodes]!.workload.at);
  return pods.map((pod, index) => ({ ...pod, address: addressIn('10.244', index) }));
}
