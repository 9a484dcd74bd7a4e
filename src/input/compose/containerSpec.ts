/**
 * Builds the `Container` description (files, command, environment, network) from which the startup of a
 * compose service is emulated.
 */

import type {
  Container,
  ContainerPlacement,
  ServiceDependency,
} from '../../platforms/containers/container.ts';
import type { FileEntry, FileLayer, Mount } from '../../platforms/containers/containerFiles.ts';
import { type Image, runStepsText } from '../../platforms/containers/images/image.ts';
import { buildImage } from '../../platforms/containers/images/imageLayer.ts';
import { child } from '../../util/parsing/yamlTree.ts';
import type { ComposeService } from './composeProject.ts';
import { HOST_GATEWAY } from './extraHosts.ts';
import { dependenciesWithCondition } from './parser/healthCheck.ts';
import { isTrue } from './parser/yamlNodes.ts';
import { HOST_NETWORK, resolvableHosts, type ServiceInstance } from './serviceInstances.ts';

/**
 * Joins the entry point and the command as Docker does: setting `entrypoint:` discards the image's default
 * command.
 */
export function containerArgs({ service }: ServiceInstance, image: Image): readonly string[] {
  const { entrypoint, command } = service;
  const commandArgs = command?.words ?? (entrypoint === null ? image.command : []);
  return [...(entrypoint?.words ?? image.entrypoint), ...commandArgs];
}

/** The files that Docker creates in every container. */
function dockerManagedFiles(hostname: string, address: string): FileLayer {
  const file = (text: string): FileEntry => ({ kind: 'file', text, executable: false, origin: null });
  return new Map([
    ['/dev/null', file('')],
    ['/etc/hostname', file(`${hostname}\n`)],
    ['/etc/hosts', file(`127.0.0.1\tlocalhost\n${address}\t${hostname}\n`)],
  ]);
}

/** Docker creates a missing `working_dir`, with its parents. */
function workingFolders({ workingFolder }: ComposeService): FileLayer {
  const parts = (workingFolder ?? '').split('/').filter((part) => part !== '');
  return new Map(
    parts.map((_, index) => [`/${parts.slice(0, index + 1).join('/')}`, { kind: 'folder', isNew: false }]),
  );
}

/** Kernel file systems, which are read-only unless the container is privileged. */
const KERNEL_PATHS = ['/sys', '/proc/sys'];

function kernelMounts({ yaml, at }: ComposeService): readonly Mount[] {
  const readOnly = !isTrue(child(yaml, 'privileged'));
  return KERNEL_PATHS.map((target) => ({ target, source: null, content: null, readOnly, at }));
}

function dependenciesOf({ dependsOn, yaml }: ComposeService): readonly ServiceDependency[] {
  const healthy = dependenciesWithCondition(yaml, 'service_healthy');
  const completed = dependenciesWithCondition(yaml, 'service_completed_successfully');
  return dependsOn.map((service) => ({
    service,
    until: healthy.includes(service) ? 'healthy' : completed.includes(service) ? 'completed' : 'started',
  }));
}

function topologyOf(instance: ServiceInstance, { server }: Image): ContainerPlacement {
  const { service, name, sharesWith, addresses } = instance;
  const ports = service.ports.flatMap(({ published, target }) =>
    published === null ? [] : [[published, target] as const],
  );
  return {
    name,
    service: service.name,
    machine: sharesWith ?? name,
    addresses: [...addresses.values()].map(({ address }) => address),
    extraHosts: service.extraHosts,
    published: new Map(ports),
    version: server,
    needs: dependenciesOf(service),
    isRestarted: service.restart.name !== 'no',
  };
}

export function containerOf(
  instance: ServiceInstance,
  instances: readonly ServiceInstance[],
  image: Image,
): Container {
  const { service, addresses, hostname } = instance;
  const [first] = [...addresses.values()];
  const { layer, left } = buildImage(image);
  const address = first?.address ?? (instance.sharesWith === HOST_NETWORK ? HOST_GATEWAY : '127.0.0.1');
  const user = service.user ?? image.user;
  return {
    placement: topologyOf(instance, image),
    hostname,
    address,
    fullName: instance.names.at(-1)!,
    hosts: resolvableHosts(instance, instances),
    isAlpine: image.isAlpine,
    installed: runStepsText(image),
    files: {
      image: new Map([...workingFolders(service), ...layer, ...dockerManagedFiles(hostname, address)]),
      mounts: [...service.mounts, ...kernelMounts(service)],
      written: new Map(),
      read: new Set(),
    },
    build: left,
    call: {
      words: containerArgs(instance, image),
      environment: new Map([...image.environment, ...service.environment]),
      folder: service.workingFolder ?? image.workingFolder,
      isRoot: user === '' || user === 'root' || user.startsWith('0'),
      input: '',
    },
  };
}
