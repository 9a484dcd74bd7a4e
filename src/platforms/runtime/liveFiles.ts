/**
 * The files of containers as scripts see them during a run: the stores, together with what the models of
 * servers and Sentinels keep on their disks.
 */

import { posix } from 'node:path';
import { userLine } from '../../../models/acl/userLine.ts';
import type { RedisDisk } from '../../../models/redis/index.ts';
import type { SentinelDisk } from '../../../models/sentinel/index.ts';
import type { AnyConfig } from '../../domain/deployment/config/configChanges.ts';
import { rewrittenConf } from '../../domain/deployment/config/rewrittenConf.ts';
import { withSavedLogin } from '../../domain/deployment/config/savedLogin.ts';
import type { Deployment, RedisNode, SentinelNode } from '../../domain/deployment/deployment.ts';
import type { ContainerDefinition } from '../../domain/deployment/platforms/containerSetup.ts';
import { isVersionAtLeast } from '../../domain/deployment/versions/versions.ts';
import type { World } from '../../engine/world.ts';
import { configVersionsOf } from '../../simulation/run/currentDeployment.ts';
import { memoize } from '../../util/memoize.ts';
import {
  type ContainerFiles,
  entryOf,
  type FileEntry,
  readFile,
  unlessFileError,
} from '../containers/containerFiles.ts';
import { imageLayerOf, mountsOf, visibleImageOf } from '../containers/definitionFiles.ts';
import type { ContainerIndex, PlacedNode } from './containerIndex.ts';
import { FileStores, locate, pathWithin, volumeStore } from './fileStores.ts';
import { hostPathOf } from './hostFiles.ts';
import { type FileLocation, type NodeFiles, runtimeStateOf } from './runtimeState.ts';
import { readStartConfig, type StartConfig } from './startConfig.ts';

const DATA_FILES = ['rdb', 'aof'] as const;
/** Stands for a data file, whose content only the server model knows. */
const DATA_FILE: FileEntry = { kind: 'file', text: 'REDIS\n', executable: false, origin: null };
const AOF_FILE = 'appendonly.aof.1.incr.aof';
const DATA_FOLDER: FileEntry = { kind: 'folder', isNew: false };

/** No server can write to these volumes, from which probes read their scripts. */
const configStoresOf = memoize(({ containerSetup }: Deployment): ReadonlySet<string> => {
  const volumes = containerSetup!.volumes.filter(({ kind }) => kind === 'config');
  return new Set(volumes.map(({ name }) => volumeStore(name)));
});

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
    aof: place(start?.aofPaths[0]),
    synced: null,
    text: null,
    rewritten: null,
    ...(start?.aclPath && { acl: { path: start.aclPath } }),
  };
}

const isSame = (one: FileLocation | null, other: FileLocation | null) =>
  one?.store === other?.store && one?.path === other?.path;

/** A container's writable layer and volumes, as a map whose entries are those of the running world. */
class LiveLayer extends Map<string, FileEntry> {
  readonly #files: LiveFiles;
  readonly #container: ContainerDefinition;

  constructor(files: LiveFiles, container: ContainerDefinition) {
    super();
    this.#files = files;
    this.#container = container;
  }

  override get(path: string): FileEntry | undefined {
    return this.#files.read(this.#container, path) ?? undefined;
  }

  override set(path: string, entry: FileEntry): this {
    this.#files.write(this.#container, path, entry);
    return this;
  }
}

const textIn = (files: ContainerFiles, path: string): string | null =>
  unlessFileError(() => readFile(files, path).text, null);

export class LiveFiles {
  readonly #world: World;
  readonly #index: ContainerIndex;

  constructor(world: World, index: ContainerIndex) {
    this.#world = world;
    this.#index = index;
  }

  get #stores(): FileStores {
    return new FileStores(this.#index.deployment, runtimeStateOf(this.#world));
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
  sync(isWanted: (file: FileLocation) => boolean = () => true): void {
    for (const node of this.#index.nodes) {
      this.#syncAclFile(node, isWanted);
      const files = this.#filesOf(node);
      const config = files.configPath === null ? null : this.#savedConfigOf(node);
      if (config === null || config === files.synced) continue;
      const location = locate(node.container, files.configPath!);
      if (!isWanted(location)) continue;
      files.synced = config;
      const old = this.#stores.read(location) ?? imageLayerOf(node.container).get(files.configPath!);
      const versions = configVersionsOf(this.#world.plan.programs[node.process]!);
      const saved = {
        ...node.server,
        config: withSavedLogin(config as AnyConfig, ...versions, node.server?.server),
      } as RedisNode | SentinelNode;
      const text = rewrittenConf(old?.kind === 'file' ? old.text : '', saved);
      files.text = files.rewritten = text;
      this.#stores.write(location, { kind: 'file', text, executable: false, origin: null });
    }
  }

  #syncAclFile(node: PlacedNode, isWanted: (file: FileLocation) => boolean): void {
    const { acl } = this.#filesOf(node);
    if (acl === undefined) return;
    const { users } = this.#diskOf(node);
    const location = locate(node.container, acl.path);
    if (!users || users === acl.users || !isWanted(location)) return;
    acl.users = users;
    const hasChannelRules = isVersionAtLeast(node.server?.server, '6.2');
    acl.text = users.map((user) => `${userLine(user, hasChannelRules)}\n`).join('');
    this.#stores.write(location, { kind: 'file', text: acl.text, executable: false, origin: null });
  }

  /** Gives a node's disk the users of its ACL file, if another has changed that file. False if it has errors. */
  readAclFile(node: PlacedNode): boolean {
    const { acl } = this.#filesOf(node);
    if (acl === undefined) return true;
    const [view, disk] = [this.viewOf(node.container), this.#diskOf(node)];
    const text = textIn(view, acl.path);
    if (text !== (acl.text === undefined ? this.#firstTextOf(node, acl.path) : acl.text)) {
      const call = node.container.firstStart!.calls.find((each) => each.node === node.name)!;
      const { config, refusals } = readStartConfig(call, view, node.server!.server);
      const known = firstConfigOf(this.#index.deployment, node)!.refusals;
      acl.text = text;
      acl.users = disk.users = refusals.every((each) => known.includes(each)) ? config.users : null;
    }
    return disk.users !== null;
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

  /** On a Docker host the stores have files for the data, which a user can copy and restore. */
  #unstoredDataIn(location: FileLocation) {
    return runtimeStateOf(this.#world).host === null ? this.#dataFilesIn(location) : [];
  }

  /** True for the folder of an AOF that no store has. */
  #isAofFolder(location: FileLocation): boolean {
    const isAof = this.#unstoredDataIn(location).some(({ kind, rest }) => kind === 'aof' && rest === '');
    return isAof && posix.extname(location.path) === '';
  }

  /** True for the one file that such a folder shows, which stands for all of its files. */
  #isInAofFolder({ store, path }: FileLocation): boolean {
    return posix.basename(path) === AOF_FILE && this.#isAofFolder({ store, path: posix.dirname(path) });
  }

  #removeDataIn(location: FileLocation): void {
    for (const { node, kind } of this.#dataFilesIn(location)) this.#diskOf(node)[kind] = null;
  }

  read(container: ContainerDefinition, path: string): FileEntry | null {
    const location = locate(container, path);
    if (configStoresOf(this.#index.deployment).has(location.store)) return this.#stores.read(location);
    if (this.#isInAofFolder(location)) return DATA_FILE;
    const data = this.#unstoredDataIn(location).find(({ rest }) => rest === '');
    if (data !== undefined)
      return data.kind === 'aof' && posix.extname(path) === '' ? DATA_FOLDER : DATA_FILE;
    this.sync((file) => isSame(file, location));
    return this.#stores.read(location);
  }

  list(container: ContainerDefinition, path: string): string[] {
    const location = locate(container, path);
    if (this.#isAofFolder(location)) return [AOF_FILE];
    const data = this.#unstoredDataIn(location).flatMap(({ rest }) => rest.split('/')[0] || []);
    return [...new Set([...this.#stores.list(location), ...data])].sort();
  }

  write(container: ContainerDefinition, path: string, entry: FileEntry): void {
    const location = locate(container, path);
    this.sync(
      ({ store, path: file }) => store === location.store && pathWithin(location.path, file) !== null,
    );
    if (entry.kind === 'gone')
      this.#removeDataIn(
        this.#isInAofFolder(location) ? { ...location, path: posix.dirname(location.path) } : location,
      );
    this.#stores.write(location, entry);
  }

  /** Empties a store, except for the folders `kept`. */
  clear(store: string, kept: readonly string[] = []): void {
    const isKept = (path: string) => kept.some((folder) => pathWithin(folder, `/${path}`) !== null);
    this.sync((file) => file.store === store);
    for (const { node, kind, rest } of this.#dataFilesIn({ store, path: '' }))
      if (!isKept(rest)) this.#diskOf(node)[kind] = null;
    this.#stores.clear(store, isKept);
  }

  /** Gives the next version of a container a folder that the former one has in another store. */
  handOver(folder: string, former: ContainerDefinition, next: ContainerDefinition): void {
    const [from, to] = [locate(former, folder), locate(next, folder)];
    if (isSame(from, to)) return;
    this.#stores.write(to, { kind: 'gone' });
    this.#stores.write(to, DATA_FOLDER);
    for (const [path, entry] of this.#stores.entriesOf(former))
      if (pathWithin(folder, path) && locate(next, path).store === to.store)
        this.#stores.write(locate(next, path), entry);
    for (const { node, kind, rest } of this.#dataFilesIn(from))
      runtimeStateOf(this.#world).nodes.set(node.name, {
        ...this.#filesOf(node),
        [kind]: locate(next, posix.join(folder, rest)),
      });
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

  viewOf(container: ContainerDefinition): ContainerFiles {
    return {
      image: visibleImageOf(container),
      mounts: mountsOf(container),
      written: new LiveLayer(this, container),
      read: new Set(),
      storedNames: (folder) => this.list(container, folder),
    };
  }

  #firstTextOf({ container }: PlacedNode, path: string): string | null {
    return textIn(new FileStores(this.#index.deployment).filesOf(container), path);
  }

  /** True for a file of the host's project folder, which no container generates. */
  #isUsersFile({ container }: PlacedNode, path: string): boolean {
    const { host } = runtimeStateOf(this.#world);
    const onHost = hostPathOf(host, locate(container, path));
    return onHost !== null && entryOf({ ...host!.files, written: new Map() }, onHost)?.kind === 'file';
  }

  /** Nodes that share a file each keep what they saved, so a rewrite by one of them is no change. */
  #isRewritten(node: PlacedNode, text: string | null): boolean {
    const onHost = (each: PlacedNode) =>
      hostPathOf(runtimeStateOf(this.#world).host, locate(each.container, this.#filesOf(each).configPath!));
    const sharesFile = (each: PlacedNode) =>
      each === node || (onHost(each) !== null && onHost(each) === onHost(node));
    return (
      text !== null &&
      this.#index.nodes.some((each) => this.#filesOf(each).rewritten === text && sharesFile(each))
    );
  }

  /**
   * Whether a node has to read its configuration file, because another has changed it, and notes its text. If it is
   * gone with a layer or volume, the files of the first start are put back, as the entry point would generate them.
   */
  takeConfigChange(node: PlacedNode): boolean {
    const files = this.#filesOf(node);
    const { configPath } = files;
    if (!this.readAclFile(node)) return true;
    if (configPath === null) return false;
    const view = this.viewOf(node.container);
    const first = new FileStores(this.#index.deployment).read(locate(node.container, configPath));
    if (
      first !== null &&
      this.read(node.container, configPath)?.kind !== 'file' &&
      !this.#isUsersFile(node, configPath)
    )
      this.restoreFirst(node.container, new Set(), (text) => text);
    const text = textIn(view, configPath);
    if (text === (files.text ?? this.#firstTextOf(node, configPath))) return files.isUnread === true;
    files.text = text;
    const isFirstText = text === this.#firstTextOf(node, configPath);
    files.isUnread = !isFirstText && !this.#isRewritten(node, text);
    if (!isFirstText) return files.isUnread;
    // The planned configuration also has what setup jobs sent, which run again with new containers.
    this.revertConfig(node);
    return false;
  }

  /** Forgets what a node has saved, and gives its file the text of the first start unless a user has changed it. */
  revertConfig(node: PlacedNode): void {
    const files = this.#filesOf(node);
    const { configPath } = files;
    const text = configPath === null ? null : this.#firstTextOf(node, configPath);
    if (text !== null && this.#isRewritten(node, textIn(this.viewOf(node.container), configPath!)))
      this.write(node.container, configPath!, { kind: 'file', text, executable: false, origin: null });
    if (node.server?.kind === 'redis') this.#diskOf(node).config = null;
    else this.#diskOf<SentinelDisk>(node).saved = null;
    files.synced = files.text = null;
  }

  /**
   * Hands a node the configuration for its next start. It finds its data only where it left it.
   * @param start what its files and command line say
   */
  prepareStart(node: PlacedNode, start: StartConfig, config: StartConfig['config']): void {
    this.#diskOf(node).users = undefined;
    const before = this.#filesOf(node);
    const after = { ...nodeFilesFor(node.container, start), synced: config, text: before.text };
    runtimeStateOf(this.#world).nodes.set(node.name, after);
    if (after.acl) after.acl.text = textIn(this.viewOf(node.container), after.acl.path);
    if (start.kind === 'sentinel') {
      const disk = this.#diskOf<SentinelDisk>(node);
      if (disk.saved?.myId) runtimeStateOf(this.#world).formerIds.set(disk.saved.myId, node.name);
      disk.saved = config as SentinelDisk['saved'];
      return;
    }
    const disk = this.#diskOf(node);
    disk.config = config as RedisDisk['config'];
    if (!isSame(before.rdb, after.rdb)) disk.rdb = null;
    if (!start.aofPaths.some((path) => isSame(before.aof, locate(node.container, path)))) disk.aof = null;
  }
}
