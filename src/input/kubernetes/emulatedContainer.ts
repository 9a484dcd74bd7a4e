/** Builds the `Container` from which the first start of a pod's container is emulated. */
import { posix } from 'node:path';
import { POD_ADDRESS, type StoredFile } from '../../domain/deployment/platforms/containerSetup.ts';
import type { Container, ServiceDependency } from '../../platforms/containers/container.ts';
import type {
  ContainerFiles,
  FileEntry,
  FileLayer,
  Mount,
} from '../../platforms/containers/containerFiles.ts';
import { buildImage } from '../../platforms/containers/images/imageLayer.ts';
import { hostsIn, type PodAddressing } from '../../platforms/containers/podNetwork.ts';
import { resolveInvocation } from '../../platforms/containers/programs.ts';
import { scriptCommand } from '../../util/text/shellCommand.ts';
import { isTrueAt, listAt, scalarsAt, textAt } from './fields.ts';
import type { PlannedContainer } from './podContainers.ts';
import type { PlannedPod } from './pods.ts';

function addFile(layer: FileLayer, path: string, file: StoredFile): void {
  const folder: FileEntry = { kind: 'folder', isNew: false };
  for (let parent = posix.dirname(path); !layer.has(parent) && parent !== '/'; parent = posix.dirname(parent))
    layer.set(parent, folder);
  layer.set(path, { kind: 'file', ...file, origin: null });
}

function fullNameOf({ label, hostname, workload }: PlannedPod, { clusterDomain }: PodAddressing): string {
  return label === null ? hostname : `${label}.${workload.namespace}.svc.${clusterDomain}`;
}

/** The entries of the pod's /etc/hosts, which resolve even before the pod is ready. */
export function ownHostsOf(pod: PlannedPod, network: PodAddressing): ReadonlyMap<string, readonly string[]> {
  return new Map([
    [fullNameOf(pod, network), [pod.address]],
    [pod.hostname, [pod.address]],
    ...listAt(pod.spec, 'hostAliases').flatMap((alias) =>
      scalarsAt(alias, 'hostnames').map(({ text }): [string, string[]] => [
        text,
        [textAt(alias, 'ip') ?? ''],
      ]),
    ),
  ]);
}

function filesOf(
  { image, definition, volumes, yaml, pod }: PlannedContainer,
  fullName: string,
): ContainerFiles {
  const { layer } = buildImage({ ...image, workingFolder: definition.workingFolder });
  const hosts = `127.0.0.1\tlocalhost\n${pod.address}\t${[...new Set([fullName, pod.hostname])].join('\t')}\n`;
  for (const [path, file] of Object.entries(definition.files)) addFile(layer, path, file);
  addFile(layer, '/etc/hosts', { text: hosts, executable: false });
  addFile(layer, '/dev/null', { text: '', executable: false });
  const outerFirst = definition.mounts.toSorted((a, b) => a.target.length - b.target.length);
  for (const { volume: name, target, subPath } of outerFirst) {
    // Unlike a Docker volume, a volume of Kubernetes hides the image's files.
    for (const path of layer.keys()) if (`${path}/`.startsWith(`${target}/`)) layer.delete(path);
    for (const [path, file] of Object.entries(
      volumes.find(({ volume }) => volume.name === name)!.volume.files,
    )) {
      if (subPath === '' || `${path}/`.startsWith(`${subPath}/`))
        addFile(layer, posix.resolve(target, posix.relative(`/${subPath}`, `/${path}`)), file);
    }
  }
  const mountAt = (target: string, readOnly: boolean, at = definition.at): Mount => ({
    target,
    source: null,
    content: null,
    readOnly,
    at,
  });
  const isPrivileged = isTrueAt(yaml, 'securityContext', 'privileged');
  const mounts = [
    ...(isTrueAt(yaml, 'securityContext', 'readOnlyRootFilesystem')
      ? [mountAt('/', true), mountAt('/dev', false), mountAt('/proc', false)]
      : []),
    ...['/sys', '/proc/sys'].map((target) => mountAt(target, !isPrivileged)),
    ...definition.mounts.map(({ target, readOnly, at }) => mountAt(target, readOnly, at)),
  ];
  return { image: layer, mounts, written: new Map(), read: new Set() };
}

export function emulatedContainer(
  planned: PlannedContainer,
  network: PodAddressing,
  needs: readonly ServiceDependency[] = [],
): Container {
  const { pod, definition, image, isInit, checks, volumes } = planned;
  const { namespace } = pod.workload;
  const withAddress = (text: string) => text.replaceAll(POD_ADDRESS, pod.address);
  const ownHosts = ownHostsOf(pod, network);
  const hosts = new Map([...hostsIn(namespace, network, () => 'ready'), ...ownHosts]);
  const isWritable = (name: string) =>
    volumes.some(({ volume }) => volume.name === name && volume.kind !== 'config');
  const fullName = fullNameOf(pod, network);
  const container: Container = {
    placement: {
      name: definition.name,
      service: definition.name,
      machine: pod.name,
      addresses: [pod.address],
      extraHosts: new Map(),
      published: new Map(),
      version: image.server,
      needs,
      isRestarted: true,
    },
    pod: {
      isInit,
      hasReadinessProbe: checks.readinessProbe !== undefined || checks.startupProbe !== undefined,
      namespace,
      network,
      ownHosts,
      hosts,
      mounts: definition.mounts.filter(({ volume }) => isWritable(volume)),
    },
    hostname: pod.hostname,
    address: pod.address,
    fullName,
    hosts,
    isAlpine: image.isAlpine,
    installed: '',
    files: filesOf(planned, fullName),
    build: [],
    call: {
      words: definition.command.map(withAddress),
      environment: new Map(
        Object.entries(definition.environment).map(([name, value]) => [name, withAddress(value)]),
      ),
      folder: definition.workingFolder,
      isRoot: definition.isRoot,
      input: '',
    },
  };
  const step = resolveInvocation(container, container.call);
  if (!isInit || step.do !== 'fail' || step.failure.why !== 'other-program') return container;
  // The program may be a tool of the shell, such as cp.
  return {
    ...container,
    call: { ...container.call, words: ['sh', '-c', scriptCommand(container.call.words)] },
  };
}
