/** Checks the fields of the simulated workloads, and of the objects that they depend on. */

import { posix } from 'node:path';
import { reportMountedDataFile } from '../../platforms/containers/mountedDataFile.ts';
import { type Problems, uniqueDiagnostics } from '../../util/parsing/problems.ts';
import type { YamlNode } from '../../util/parsing/yamlTree.ts';
import { checkFields } from './checkFields.ts';
import { field, labelsAt, listAt, matchesSelector, scalarsBelow, textAt } from './fields.ts';
import type { StartedPod } from './firstStart.ts';
import { isNetworkPolicy, policySelects } from './networkPolicies.ts';
import type { KubernetesObject, Manifests } from './objects.ts';
import { reportOtherContainers } from './otherContainers.ts';
import type { PlannedPod } from './pods.ts';
import { selectedPods } from './services.ts';

/** An object without a selector counts if it mentions the pods, because the selector may be misspelt. */
function isUsedBy(
  object: KubernetesObject,
  pods: readonly PlannedPod[],
  words: ReadonlySet<string>,
): boolean {
  const { kind, name, root } = object;
  const selector = field(root, 'spec', 'selector');
  const mentionsPods = () =>
    scalarsBelow(field(root, 'spec')).some(({ text }) =>
      pods.some(({ labels }) => [...labels.values()].includes(text)),
    );
  if (kind === 'ConfigMap' || kind === 'Secret' || kind === 'PersistentVolumeClaim') return words.has(name);
  if (isNetworkPolicy(object)) return pods.some(({ labels }) => policySelects(object, labels));
  if (kind === 'PodDisruptionBudget')
    return selector === undefined
      ? mentionsPods()
      : pods.some(({ labels }) => matchesSelector(selector, labels));
  if (kind !== 'Service') return false;
  const hasPlainSelector = selector !== undefined && ![...labelsAt(selector).values()].includes('');
  return words.has(name) || (hasPlainSelector ? selectedPods(object, pods).length > 0 : mentionsPods());
}

/** The containers that are not simulated, and the volumes that only they mount. */
function leftOutOf({ pod: { spec }, containers }: StartedPod): readonly YamlNode[] {
  const simulated = containers.map(({ yaml }) => yaml);
  const mounted = simulated
    .flatMap((each) => listAt(each, 'volumeMounts'))
    .map((each) => textAt(each, 'name'));
  return [
    ...[...listAt(spec, 'initContainers'), ...listAt(spec, 'containers')].filter(
      (each) => !simulated.includes(each),
    ),
    ...listAt(spec, 'volumes').filter((each) => !mounted.includes(textAt(each, 'name'))),
  ];
}

/** Each server of a pod, with its data folder and the mounts of its container. */
function storageOf({ nodes }: StartedPod) {
  return nodes.flatMap(({ draft: { node }, container, server }) => {
    if (node.kind !== 'redis') return [];
    const folder = posix.resolve(server.folder, node.config.unmodelled.dir ?? '');
    return { node, folder, mounts: container.definition.mounts };
  });
}

function dataVolumesOf(started: StartedPod): readonly YamlNode[] {
  const { pod } = started;
  const volumes = [
    ...listAt(pod.spec, 'volumes'),
    ...listAt(pod.workload.root, 'spec', 'volumeClaimTemplates'),
  ];
  return storageOf(started).flatMap(({ folder, mounts }) => {
    const mount = mounts.findLast(({ target }) => `${folder}/`.startsWith(`${target}/`));
    return volumes.filter(
      (each) => `${pod.name}/${textAt(field(each, 'metadata') ?? each, 'name')}` === mount?.volume,
    );
  });
}

export function checkUsedObjects(started: readonly StartedPod[], manifests: Manifests): Problems {
  const pods = started.map(({ pod }) => pod);
  const workloads = new Set(pods.map(({ workload }) => workload));
  const namespaces = new Set(pods.map(({ workload }) => workload.namespace));
  const words = new Set(
    [...workloads].flatMap(({ root }) => scalarsBelow(field(root, 'spec')).map(({ text }) => text)),
  );
  const leftOut = new Set(started.flatMap(leftOutOf));
  const dataVolumes = new Set(started.flatMap(dataVolumesOf));
  const problems: Problems = [];
  for (const object of manifests.objects)
    if (workloads.has(object) || (namespaces.has(object.namespace) && isUsedBy(object, pods, words)))
      checkFields(object, manifests, leftOut, problems, dataVolumes);
  for (const pod of started) reportOtherContainers(pod, manifests, problems);
  // The pods of a workload share their mounts, so one server stands for all.
  const mountedFiles: Problems = [];
  for (const { node, folder, mounts } of started.flatMap(storageOf))
    reportMountedDataFile(node, folder, mounts, mountedFiles);
  problems.push(...mountedFiles.slice(0, 1));
  return uniqueDiagnostics(problems).filter(
    ({ message, rule }, index, all) =>
      rule !== undefined || all.findIndex((each) => each.message === message) === index,
  );
}
