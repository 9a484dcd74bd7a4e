/** Reads the containers of a pod. */
import { posix } from 'node:path';
import type { ContainerDefinition, StoredFiles } from '../../domain/deployment/platforms/containerSetup.ts';
import type { PodContainer, Service } from '../../domain/deployment/platforms/kubernetes.ts';
import type { Image } from '../../platforms/containers/images/image.ts';
import { imageFromName } from '../../platforms/containers/images/knownImages.ts';
import type { Position } from '../../util/parsing/diagnostic.ts';
import type { Problems } from '../../util/parsing/problems.ts';
import type { YamlNode } from '../../util/parsing/yamlTree.ts';
import type { ReadContext } from './configData.ts';
import { expandVariables, readEnvironment } from './environment.ts';
import { field, listAt, scalarsAt, textAt } from './fields.ts';
import type { Manifests } from './objects.ts';
import type { PlannedPod } from './pods.ts';
import { readProbesAndHooks } from './probes.ts';
import { type PodVolume, readMounts } from './volumes.ts';

export interface PlannedContainer {
  readonly pod: PlannedPod;
  /** Its name within the pod. */
  readonly name: string;
  readonly yaml: YamlNode;
  /** An init container that must complete. */
  readonly isInit: boolean;
  /** An init container with `restartPolicy: Always`, which keeps running. */
  readonly isNativeSidecar: boolean;
  readonly image: Image;
  readonly definition: ContainerDefinition;
  readonly checks: Omit<PodContainer, 'container'>;
  readonly volumes: readonly PodVolume[];
  readonly commandAt: Position;
  /** What is wrong with its definition. It matters only if the container is simulated. */
  readonly problems: Problems;
}

/** The files that the kubelet gives every container. */
function kubeletFiles({ hostname, workload: { namespace } }: PlannedPod, clusterDomain: string): StoredFiles {
  const file = (text: string) => ({ text, executable: false });
  const search = `${namespace}.svc.${clusterDomain} svc.${clusterDomain} ${clusterDomain}`;
  return {
    '/etc/hostname': file(`${hostname}\n`),
    '/proc/sys/kernel/hostname': file(`${hostname}\n`),
    '/etc/resolv.conf': file(`search ${search}\nnameserver 10.96.0.10\noptions ndots:5\n`),
    '/var/run/secrets/kubernetes.io/serviceaccount/namespace': file(namespace),
  };
}

/** `command` replaces the entry point and discards the image's arguments; `args` replaces only those. */
function commandOf(yaml: YamlNode, image: Image, variables: ReadonlyMap<string, string>): readonly string[] {
  const words = (key: string) => scalarsAt(yaml, key).map(({ text }) => expandVariables(text, variables));
  const [command, args] = [words('command'), words('args')];
  if (command.length > 0) return [...command, ...args];
  return [...image.entrypoint, ...(args.length > 0 ? args : image.command)];
}

function readContainer(
  yaml: YamlNode,
  isEarly: boolean,
  pod: PlannedPod,
  services: readonly Service[],
  manifests: Manifests,
): PlannedContainer {
  const problems: Problems = [];
  const context: ReadContext = { manifests, namespace: pod.workload.namespace, problems };
  const name = textAt(yaml, 'name') ?? '';
  const image = imageFromName(textAt(yaml, 'image') ?? '');
  const variables = readEnvironment(yaml, pod, services, context);
  const mounts = readMounts(yaml, pod, variables, context);
  const user =
    textAt(yaml, 'securityContext', 'runAsUser') ??
    textAt(pod.spec, 'securityContext', 'runAsUser') ??
    image.user;
  const at = (field(yaml, 'name') ?? yaml).at;
  const isNativeSidecar = isEarly && textAt(yaml, 'restartPolicy') === 'Always';
  return {
    pod,
    name,
    yaml,
    isInit: isEarly && !isNativeSidecar,
    isNativeSidecar,
    image,
    definition: {
      name: `${pod.name}/${name}`,
      machine: pod.name,
      hostname: pod.hostname,
      image: image.name,
      files: kubeletFiles(pod, manifests.clusterDomain),
      installed: '',
      command: commandOf(yaml, image, variables),
      environment: Object.fromEntries([...image.environment, ...variables]),
      workingFolder: posix.resolve('/', textAt(yaml, 'workingDir') ?? image.workingFolder),
      isRoot: user === '' || user === '0',
      mounts: mounts.map(({ mount }) => mount),
      nodes: [],
      at,
    },
    checks: readProbesAndHooks(yaml, problems),
    volumes: mounts,
    commandAt: (field(yaml, 'command') ?? field(yaml, 'args'))?.at ?? at,
    problems,
  };
}

/** In the order in which they start. */
export function readContainers(
  pod: PlannedPod,
  services: readonly Service[],
  manifests: Manifests,
): readonly PlannedContainer[] {
  const read = (key: string, isEarly: boolean) =>
    listAt(pod.spec, key).map((yaml) => readContainer(yaml, isEarly, pod, services, manifests));
  return [...read('initContainers', true), ...read('containers', false)];
}
