/** The files of volumes and of containers' writable layers during a run. Each of them is a store. */
import { posix } from 'node:path';
import type { Deployment } from '../../domain/deployment/deployment.ts';
import type { ContainerDefinition } from '../../domain/deployment/platforms/containerSetup.ts';
import { memoize } from '../../util/memoize.ts';
import type { ContainerFiles, FileEntry } from '../containers/containerFiles.ts';
import { layerOf, visibleImageOf } from '../containers/definitionFiles.ts';
import { hostPathOf, listOnHost, readOnHost, writeOnHost } from './hostFiles.ts';
import type { FileLocation, HostFiles, RuntimeState } from './runtimeState.ts';

type Store = ReadonlyMap<string, FileEntry>;

const FOLDER: FileEntry = { kind: 'folder', isNew: false };
const EMPTY: Store = new Map();

export const volumeStore = (volume: string) => `volume ${volume}`;
export const layerStore = (container: string) => `layer ${container}`;

const join = (folder: string, path: string) =>
  folder === '' || path === '' ? folder + path : `${folder}/${path}`;

/** The rest of `path` after `folder`. Null if it lies elsewhere. */
export function pathWithin(folder: string, path: string): string | null {
  if (folder === '') return path;
  if (path === folder) return '';
  return path.startsWith(`${folder}/`) ? path.slice(folder.length + 1) : null;
}

const withoutSlashes = (path: string) => path.replace(/^\/+|\/+$/g, '');

function findLocation({ name, mounts }: ContainerDefinition, absolutePath: string): FileLocation {
  const path = withoutSlashes(absolutePath);
  let [location, depth] = [{ store: layerStore(name), path }, -1];
  for (const { volume, target, subPath } of mounts) {
    const folder = withoutSlashes(target);
    const rest = pathWithin(folder, path);
    if (rest === null || folder.length < depth) continue;
    [location, depth] = [
      { store: volumeStore(volume), path: join(withoutSlashes(subPath), rest) },
      folder.length,
    ];
  }
  return location;
}

const locationsOf = memoize((_: ContainerDefinition) => new Map<string, FileLocation>());

/** Finds the store that holds an absolute path of a container. */
export function locate(container: ContainerDefinition, absolutePath: string): FileLocation {
  const locations = locationsOf(container);
  if (!locations.has(absolutePath)) locations.set(absolutePath, findLocation(container, absolutePath));
  return locations.get(absolutePath)!;
}

/** The stores as the first start left them. */
const firstStoresOf = memoize(
  ({ containerSetup }: Pick<Deployment, 'containerSetup'>): ReadonlyMap<string, Store> => {
    const { volumes, containers } = containerSetup!;
    const stored = [
      ...volumes.map(({ name, files, folders }) => [volumeStore(name), layerOf(files, folders)] as const),
      ...containers.map(
        ({ name, firstStart }) =>
          [layerStore(name), layerOf(firstStart?.written ?? {}, firstStart?.folders)] as const,
      ),
    ];
    return new Map(
      stored.map(([name, files]) => [
        name,
        new Map([...files].map(([path, entry]) => [withoutSlashes(path), entry])),
      ]),
    );
  },
);

export class FileStores {
  readonly #first: ReadonlyMap<string, Store>;
  readonly #changed: RuntimeState['stores'];
  readonly #host: HostFiles | null;

  /** Without `state`, the stores are those after the first start. */
  constructor(deployment: Pick<Deployment, 'containerSetup'>, state?: RuntimeState) {
    this.#first = firstStoresOf(deployment);
    this.#changed = state?.stores ?? new Map();
    this.#host = state?.host ?? null;
  }

  /** Moves a store to the host, which gets the files of the first start that it lacks or has otherwise. */
  moveToHost(store: string, subPath: string, hostPath: string): void {
    const host = this.#host!;
    host.roots.set(store, { subPath, path: hostPath });
    for (const [path, entry] of this.#store(store)) {
      const target = hostPathOf(host, { store, path })!;
      const own = readOnHost(host, target);
      // A file that no start needs is stored empty.
      const differs = own?.kind === 'file' && entry.kind === 'file' && ![own.text, ''].includes(entry.text);
      if (own === null || differs) writeOnHost(host, target, entry);
    }
  }

  #store(name: string): Store {
    return this.#changed.get(name) ?? this.#first.get(name) ?? EMPTY;
  }

  /** Null if the store has nothing there; a layer then shows the image's entry. */
  read(location: FileLocation): FileEntry | null {
    const { store, path } = location;
    const onHost = hostPathOf(this.#host, location);
    if (onHost !== null) return readOnHost(this.#host!, onHost) ?? (path === '' ? FOLDER : null);
    return path === '' ? (this.#store(store).get('') ?? FOLDER) : (this.#store(store).get(path) ?? null);
  }

  list(location: FileLocation): string[] {
    const { store, path } = location;
    const onHost = hostPathOf(this.#host, location);
    if (onHost !== null) return listOnHost(this.#host!, onHost);
    const inside = [...this.#store(store).keys()].map((each) => pathWithin(path, each)?.split('/')[0]);
    return [...new Set(inside.flatMap((name) => name || []))];
  }

  write(location: FileLocation, entry: FileEntry): void {
    const { store, path } = location;
    const onHost = hostPathOf(this.#host, location);
    if (onHost !== null) {
      writeOnHost(this.#host!, onHost, entry);
      return;
    }
    const entries = this.#changed.get(store) ?? new Map(this.#store(store));
    this.#changed.set(store, entries);
    if (entry.kind === 'gone') {
      for (const each of entries.keys()) if (pathWithin(path, each) !== null) entries.delete(each);
    }
    entries.set(path, entry);
  }

  clear(store: string, isKept: (path: string) => boolean): void {
    this.#changed.set(store, new Map([...this.#store(store)].filter(([path]) => isKept(path))));
  }

  /** The entries of a container's layer and of its volumes that are not on the host, by absolute path. */
  entriesOf(container: ContainerDefinition): Map<string, FileEntry> {
    const entries = new Map<string, FileEntry>();
    const sources = [
      { store: layerStore(container.name), target: '/', subPath: '' },
      ...container.mounts.map((mount) => ({ ...mount, store: volumeStore(mount.volume) })),
    ];
    for (const { store, target, subPath } of sources) {
      for (let folder = posix.resolve('/', target); folder !== '/'; folder = posix.dirname(folder)) {
        if (!entries.has(folder)) entries.set(folder, FOLDER);
      }
      for (const [path, entry] of this.#store(store)) {
        const rest = pathWithin(withoutSlashes(subPath), path);
        const absolutePath = rest === null ? null : posix.resolve('/', target, rest);
        if (absolutePath !== null && locate(container, absolutePath).store === store)
          entries.set(absolutePath, entry);
      }
    }
    return entries;
  }

  /** A copy of all that a process in the container sees. */
  filesOf(container: ContainerDefinition): ContainerFiles {
    return {
      image: visibleImageOf(container),
      mounts: [],
      written: this.entriesOf(container),
      read: new Set(),
    };
  }
}
