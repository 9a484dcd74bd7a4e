/** The containers of a project, ready to start. */
import { child } from '../../util/parsing/yamlTree.ts';
import type { Container, Need, Site } from '../docker/container.ts';
import type { Entry, Layer, Mount } from '../docker/files.ts';
import { type Image, installedIn } from '../docker/image.ts';
import { buildImage } from '../docker/imageLayer.ts';
import { HOST_GATEWAY } from './extraHosts.ts';
import { HOST, hostsOf, type Place } from './placing.ts';
import type { ComposeService } from './project.ts';
import { neededBefore } from './reading/healthCheck.ts';
import { isTrue } from './reading/nodes.ts';

/** Entry point and command as Docker joins them: an `entrypoint:` drops the command of the image. */
export function wordsOf({ service }: Place, image: Image): readonly string[] {
  const { entrypoint, command } = service;
  const own = command?.words ?? (entrypoint === null ? image.command : []);
  return [...(entrypoint?.words ?? image.entrypoint), ...own];
}

/** What Docker writes into every container. */
function ownFiles(hostname: string, address: string): Layer {
  const file = (text: string): Entry => ({ kind: 'file', text, executable: false, origin: null });
  return new Map([
    ['/dev/null', file('')],
    ['/etc/hostname', file(`${hostname}\n`)],
    ['/etc/hosts', file(`127.0.0.1\tlocalhost\n${address}\t${hostname}\n`)],
  ]);
}

/** What is written there goes to the kernel, which a container may not change unless it is privileged. */
const KERNEL = ['/sys', '/proc/sys'];

function kernelMounts({ yaml, at }: ComposeService): readonly Mount[] {
  const readOnly = !isTrue(child(yaml, 'privileged'));
  return KERNEL.map((target) => ({ target, source: null, content: null, readOnly, at }));
}

function needsOf({ dependsOn, yaml }: ComposeService): readonly Need[] {
  const healthy = neededBefore(yaml, 'service_healthy');
  const completed = neededBefore(yaml, 'service_completed_successfully');
  return dependsOn.map((service) => ({
    service,
    until: healthy.includes(service) ? 'healthy' : completed.includes(service) ? 'completed' : 'started',
  }));
}

function siteOf(place: Place, { server }: Image): Site {
  const { service, name, sharesWith, addresses } = place;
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
    needs: needsOf(service),
    isRestarted: service.restart.name !== 'no',
  };
}

export function containerOf(place: Place, places: readonly Place[], image: Image): Container {
  const { service, addresses, hostname } = place;
  const [first] = [...addresses.values()];
  const { layer, left } = buildImage(image);
  const address = first?.address ?? (place.sharesWith === HOST ? HOST_GATEWAY : '127.0.0.1');
  const user = service.user ?? image.user;
  return {
    site: siteOf(place, image),
    hostname,
    address,
    fullName: place.names.at(-1)!,
    hosts: hostsOf(place, places),
    isAlpine: image.isAlpine,
    installed: installedIn(image),
    files: {
      image: new Map([...layer, ...ownFiles(hostname, address)]),
      mounts: [...service.mounts, ...kernelMounts(service)],
      written: new Map(),
      read: new Set(),
    },
    build: left,
    call: {
      words: wordsOf(place, image),
      environment: new Map([...image.environment, ...service.environment]),
      folder: service.workingFolder ?? image.workingFolder,
      isRoot: user === '' || user === 'root' || user.startsWith('0'),
      input: '',
    },
  };
}
