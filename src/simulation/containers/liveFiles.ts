/**
 * The files of containers as scripts see them during a run: the stores, together with what the models of
 * servers and Sentinels keep on their disks.
 */
import { posix } from 'node:path';
import type { RedisDisk } from '../../../models/redis/index.ts';
import type { SentinelDisk } from '../../../models/sentinel/index.ts';
import type { ContainerFiles, FileEntry } from '../../containers/containerFiles.ts';
import { imageLayerOf } from '../../containers/definitionFiles.ts';
import type { ContainerDefinition } from '../../domain/deployment/containerSetup.ts';
import type { Deployment, RedisNode, SentinelNode } from '../../domain/deployment/deployment.ts';
import type { World } from '../../engine/world.ts';
import { memoize } from '../../util/memoize.ts';
import type { ContainerIndex, PlacedNode } from './containerIndex.ts';
import { FileStores, locate, pathWithin } from './fileStores.ts';
import { rewrittenConf } from './rewrittenConf.ts';
import { type FileLocation, type NodeFiles, runtimeStateOf } from './runtimeState.ts';
import { readStartConfig, type StartConfig } from './startConfig.ts';

const DATA_FILES = ['rdb', 'aof'] as const;
/** Stands for a data file, whose content only the server model knows. */
const DATA_FILE: FileEntry = { kind: 'file', text: 'REDIS\n', executable: false, origin: null };
const DATA_FOLDER: FileEntry = { kind: 'folder', isNew: false };

const firstConfigsOf = memoize((_: Deployment) => new Map<string, StartConfig | null>());

/** What the files gave a node at its first start. Null for a proxy. */
export function firstConfigOf(
  deployment: Deployment,
  { name, container, server }: PlacedNode,
): StartConfig | null {
  const configs = firstConfigsOf(deployment);
  if (!configs.has(name)) {
    const call = container.firstStart?.calls.find(({ node }) => node === name);
    const files = new FileStores(deployment).filesOf(container);
    configs.set(
      name,
      call === undefined || server === null ? null : readStartConfig(call, files, server.server),
    );
  }
  return configs.get(name)!;
}

function nodeFilesFor(container: ContainerDefinition, start: StartConfig | null): NodeFiles {
  const place = (path: string | null = null) => (path === null ? null : locate(container, path));
  return {
    configPath: start?.configPath ?? null,
    rdb: place(start?.rdbPath),
    aof: place(start?.aofPath),
    synced: null,
  };
}

const isSame = (one: FileLocation | null, other: FileLocation | null) =>
  one?.store === other?.store && one?.path === other?.path;

export class LiveFiles {
  readonly #world: World;
  readonly #index: ContainerIndex;

  constructor(world: World, index: ContainerIndex) {
    this.#world = world;
    this.#index = index;
  }

  get #stores(): FileStores {
    return new FileStores(this.#index.deployment, runtimeStateOf(this.#world).stores);
  }

  #filesOf(node: PlacedNode): NodeFiles {
    const { nodes } = runtimeStateOf(this.#world);
    if (!nodes.has(node.name))
      nodes.set(node.name, nodeFilesFor(node.container, firstConfigOf(this.#index.deployment, node)));
    return nodes.get(node.name)!;
  }

  #diskOf<Disk = RedisDisk>({ process }: PlacedNode): Disk {
    return this.#world.state.processes[process]!.disk as Disk;
  }

  /** The configuration that a node saved last, or was started with. Null if it has neither saved nor restarted. */
  #savedConfigOf(node: PlacedNode): object | null {
    return node.server?.kind === 'redis'
      ? this.#diskOf(node).config
      : (this.#diskOf<Partial<SentinelDisk>>(node)?.saved ?? null);
  }

  /** Writes the rewrites of configuration files that have happened in the models. Formatting waits for a reader. */
  #sync(isWanted: (file: FileLocation) => boolean): void {
    for (const node of this.#index.nodes) {
      const files = this.#filesOf(node);
      const config = files.configPath === null ? null : this.#savedConfigOf(node);
      if (config === null || config === files.synced) continue;
      const location = locate(node.container, files.configPath!);
      if (!isWanted(location)) continue;
      files.synced = config;
      const old = this.#stores.read(location) ?? imageLayerOf(node.container).get(files.configPath!);
      const saved = { ...node.server, config } as RedisNode | SentinelNode;
      const text = rewrittenConf(old?.kind === 'file' ? old.text : '', saved);
      this.#stores.write(location, { kind: 'file', text, executable: false, origin: null });
    }
  }

  /** The data files that exist at or below a location. */
  #dataFilesIn({ store, path }: FileLocation) {
    const found: { node: PlacedNode; kind: (typeof DATA_FILES)[number]; rest: string }[] = [];
    for (const node of this.#index.nodes) {
      const files = this.#filesOf(node);
      for (const kind of DATA_FILES) {
        const rest = files[kind]?.store === store ? pathWithin(path, files[kind].path) : null;
        if (rest !== null && this.#diskOf(node)[kind] !== null) found.push({ node, kind, rest });
      }
    }
    return found;
  }

  #removeDataIn(location: FileLocation): void {
    for (const { node, kind } of this.#dataFilesIn(location)) this.#diskOf(node)[kind] = null;
  }

  read(container: ContainerDefinition, path: string): FileEntry | null {
    const location = locate(container, path);
    const data = this.#dataFilesIn(location).find(({ rest }) => rest === '');
    if (data !== undefined)
      return data.kind === 'aof' && posix.extname(path) === '' ? DATA_FOLDER : DATA_FILE;
    this.#sync((file) => isSame(file, location));
    return this.#stores.read(location);
  }

  list(container: ContainerDefinition, path: string): string[] {
    const location = locate(container, path);
    const data = this.#dataFilesIn(location).flatMap(({ rest }) => rest.split('/')[0] || []);
    return [...new Set([...this.#stores.list(location), ...data])].sort();
  }

  write(container: ContainerDefinition, path: string, entry: FileEntry): void {
    const location = locate(container, path);
    this.#sync(
      ({ store, path: file }) => store === location.store && pathWithin(location.path, file) !== null,
    );
    if (entry.kind === 'gone') this.#removeDataIn(location);
    this.#stores.write(location, entry);
  }

  clear(store: string): void {
    this.#sync((file) => file.store === store);
    this.#removeDataIn({ store, path: '' });
    this.#stores.clear(store);
  }

  /** Puts back the files of the first start that are missing, or that are among the half-written `paths`. */
  restoreFirst(
    container: ContainerDefinition,
    paths: ReadonlySet<string>,
    adapt: (text: string) => string,
  ): void {
    for (const [path, entry] of new FileStores(this.#index.deployment).entriesOf(container)) {
      const isThere = (this.read(container, path)?.kind ?? 'gone') !== 'gone';
      if (isThere && !(entry.kind === 'file' && paths.has(path))) continue;
      this.write(container, path, entry.kind === 'file' ? { ...entry, text: adapt(entry.text) } : entry);
    }
  }

  /** A copy of all that a process in the container sees now, except data files. */
  snapshotOf(container: ContainerDefinition): ContainerFiles {
    this.#sync(() => true);
    return this.#stores.filesOf(container);
  }

  /** Absolute path → text, for the files outside the image. */
  textsOf(container: ContainerDefinition): Map<string, string> {
    const { written } = this.snapshotOf(container);
    const folders = [...written].flatMap(([path, { kind }]) => (kind === 'folder' ? path : []));
    const paths = folders.flatMap((folder) =>
      this.list(container, folder).map((name) => posix.join(folder, name)),
    );
    const texts = new Map<string, string>();
    for (const path of [...written.keys(), ...paths]) {
      const entry = this.read(container, path);
      if (entry?.kind === 'file') texts.set(path, entry.text);
    }
    return texts;
  }

  /**
   * Hands a node the configuration for its next start. It finds its data only where it left it.
   * @param start what its files and command line say
   */
  prepareStart(node: PlacedNode, start: StartConfig, config: StartConfig['config']): void {
    const before = this.#filesOf(node);
    const after = { ...nodeFilesFor(node.container, start), synced: config };
    runtimeStateOf(this.#world).nodes.set(node.name, after);
    if (start.kind === 'sentinel') {
      const disk = this.#diskOf<SentinelDisk>(node);
      if (disk.saved?.myId) runtimeStateOf(this.#world).formerIds.set(disk.saved.myId, node.name);
      disk.saved = config as SentinelDisk['saved'];
      return;
    }
    const disk = this.#diskOf(node);
    disk.config = config as RedisDisk['config'];
    for (const kind of DATA_FILES) if (!isSame(before[kind], after[kind])) disk[kind] = null;
  }
}
