/** The bind mounts and named volumes of the Docker host. They are among its files, which the runtime shares. */
import { posix } from 'node:path';
import type { ContainerDefinition } from '../../../domain/deployment/platforms/containerSetup.ts';
import {
  type ContainerFiles,
  entryOf,
  isInside,
  listNames,
  makeFolder,
  removePath,
} from '../../../platforms/containers/containerFiles.ts';
import type { ContainerRuntime } from '../../../platforms/runtime/containerRuntime.ts';

const VOLUMES_FOLDER = '/var/lib/docker/volumes';

/** An absolute path on the host, or the name of a volume. */
export type MountSource = string;
/** Mount point in a container → its source. */
export type HostMounts = ReadonlyMap<string, MountSource>;

export const isVolume = (source: MountSource): boolean => !source.startsWith('/');

const pathOf = (source: MountSource) =>
  isVolume(source) ? posix.join(VOLUMES_FOLDER, source, '_data') : source;

/** The source of the innermost mount that has the path. Undefined if that is in the container itself. */
export function sourceOf(mounts: HostMounts, path: string): MountSource | undefined {
  const [target] = [...mounts.keys()]
    .filter((each) => isInside(path, each))
    .sort((a, b) => b.length - a.length);
  return mounts.get(target ?? '');
}

export class DockerStorage {
  readonly #files: ContainerFiles;
  readonly #runtime: () => ContainerRuntime;

  constructor(files: ContainerFiles, runtime: () => ContainerRuntime) {
    this.#files = files;
    this.#runtime = runtime;
    makeFolder(files, VOLUMES_FOLDER, true);
  }

  /** Returns the definition with the mounts that it lacked. */
  mount(definition: ContainerDefinition, sources: HostMounts): ContainerDefinition {
    const { name, at } = definition;
    const mounts = [...definition.mounts];
    for (const [target, source] of sources) {
      if (!mounts.some((each) => each.target === target))
        mounts.push({ volume: `${name}:${target}`, target, subPath: '', readOnly: false, at });
      this.#runtime().mountFromHost(mounts.find((each) => each.target === target)!, pathOf(source));
    }
    return { ...definition, mounts };
  }

  /** Creates those of the sources that are volumes. */
  createVolumes(sources: Iterable<MountSource>): void {
    for (const source of sources) if (isVolume(source)) makeFolder(this.#files, pathOf(source), true);
  }

  volumes(): readonly string[] {
    return entryOf(this.#files, VOLUMES_FOLDER) === null ? [] : listNames(this.#files, VOLUMES_FOLDER);
  }

  removeVolume(name: string): void {
    if (this.volumes().includes(name)) removePath(this.#files, posix.join(VOLUMES_FOLDER, name));
  }
}
