/** Stores the containers that have a start script, so that a simulation can run it again at each restart. */

import { posix } from 'node:path';
import { isEqual } from 'es-toolkit';
import { machineOf } from '../../domain/deployment/addressResolution.ts';
import type { DeploymentDraft } from '../../domain/deployment/deploymentDraft.ts';
import type {
  ContainerDefinition,
  ContainerSetup,
  Volume,
  VolumeMount,
} from '../../domain/deployment/platforms/containerSetup.ts';
import type { Container, StartedServer } from '../../platforms/containers/container.ts';
import {
  type ContainerFiles,
  entryOf,
  type FileEntry,
  FileError,
  listNames,
  type Mount,
  mountOf,
  readFile,
} from '../../platforms/containers/containerFiles.ts';
import { buildImage } from '../../platforms/containers/images/imageLayer.ts';
import { imageFromName } from '../../platforms/containers/images/knownImages.ts';
import { resolveInvocation } from '../../platforms/containers/programs.ts';
import { firstStartOf, storedFilesOf, storedFoldersOf } from '../../platforms/containers/storedFiles.ts';
import { child } from '../../util/parsing/yamlTree.ts';
import { isTrue } from './parser/yamlNodes.ts';
import type { NodeOrigin } from './readNodes.ts';

type FilesByPath = (readonly [path: string, entry: FileEntry])[];

/** Files that a restart may read although the first start did not, as a replica's template may be. */
const START_FILE = /\.(?:conf|sh|acl|tmpl|tpl|template)\b/;
const KERNEL_FOLDER = /^\/(?:sys|proc|dev)\b/;
/** A mounted folder may be a whole project, so only its top is stored. */
const MAX_ENTRIES = 200;

/** The text of the container's start script. Null if it has none. */
function scriptOf(container: Container, { files }: StartedServer): string | null {
  const step = resolveInvocation(
    { ...container, files: { ...files, written: new Map(), read: new Set() } },
    container.call,
  );
  return step.do === 'script' ? step.text : null;
}

/** Reads the local files that a start may need. The others are stored empty, so that no unrelated text is copied. */
function entryReader(started: ContainerFiles, script: string): (path: string) => FilesByPath {
  const files = { ...started, read: new Set<string>() };
  return (path) => {
    try {
      const entry = entryOf(files, path);
      if (entry?.kind !== 'file' || entry.origin === null || entry.text !== '')
        return entry ? [[path, entry]] : [];
      const name = posix.basename(path);
      const isNeeded = started.read.has(entry.origin) || START_FILE.test(name) || script.includes(name);
      return [[path, isNeeded ? readFile(files, path) : entry]];
    } catch (error) {
      if (error instanceof FileError) return [];
      throw error;
    }
  };
}

/** The entries of a mount, breadth first, and whatever the first start wrote or read there. */
function mountedEntries(
  files: ContainerFiles,
  mount: Mount,
  read: (path: string) => FilesByPath,
): FilesByPath {
  const paths = [mount.target];
  for (let next = 0; next < paths.length && paths.length < MAX_ENTRIES; next++) {
    const folder = paths[next]!;
    if (read(folder)[0]?.[1].kind !== 'folder' || /\/(?:\.git|node_modules)$/.test(folder)) continue;
    paths.push(
      ...listNames(files, folder)
        .slice(0, MAX_ENTRIES)
        .map((name) => posix.join(folder, name)),
    );
  }
  const opened = [...files.read].flatMap((local) =>
    mount.source !== null && local.startsWith(mount.source)
      ? posix.join(mount.target, local.slice(mount.source.length))
      : [],
  );
  const all = new Set([...paths, ...opened, ...files.written.keys()]);
  return [...all].filter((path) => mountOf(files, path) === mount).flatMap(read);
}

/** Each container gets its own copy of a volume, as its node has its own disk. */
function volumeOf(
  container: string,
  mount: Mount,
  entries: FilesByPath,
): { volume: Volume; mount: VolumeMount } {
  const { target, readOnly, isInMemory, at } = mount;
  const isFile = entries.some(([path, { kind }]) => path === target && kind === 'file');
  const root = isFile ? posix.dirname(target) : target;
  const inside: FilesByPath = entries.flatMap(([path, entry]) =>
    path === root ? [] : [[posix.relative(root, path), entry]],
  );
  const name = `${container}:${target}`;
  return {
    volume: {
      name,
      kind: 'persistent',
      ...(isInMemory && { isInMemory }),
      files: storedFilesOf(inside),
      folders: storedFoldersOf(inside),
      at,
    },
    mount: { volume: name, target, subPath: isFile ? posix.basename(target) : '', readOnly, at },
  };
}

/** `origins` has the nodes of one container. */
function setupOf(
  origins: ReadonlyMap<string, NodeOrigin>,
  script: string,
  draft: DeploymentDraft,
): ContainerSetup {
  const nodes = [...origins.keys()];
  const { container, server, image, instance } = origins.get(nodes.at(-1)!)!;
  // The projects of several machines may use the same service names.
  const name = instance.machine === undefined ? instance.name : nodes[0]!;
  const { files } = server;
  const read = entryReader(files, script);
  const mounts = files.mounts.filter(
    ({ content, target }) => content === null && !KERNEL_FOLDER.test(target),
  );
  const volumes = mounts.map((mount) => volumeOf(name, mount, mountedEntries(files, mount, read)));
  const base = buildImage(imageFromName(image.name)).layer;
  const isAdded = ([path, entry]: readonly [string, FileEntry]) => !isEqual(entry, base.get(path));
  // Docker copies an inline file into the container. `firstStart` has a script's edits of it, except in a volume.
  const inline = files.mounts.filter(({ content }) => content !== null).map(({ target }) => target);
  const readUnedited = entryReader({ ...files, written: new Map() }, script);
  const readImage = entryReader({ ...files, mounts: [], written: new Map() }, script);
  const added = [
    ...[...files.image].filter(isAdded).flatMap(([path]) => readImage(path)),
    ...inline.flatMap((path) => (mountOf({ ...files, mounts }, path) ? read(path) : readUnedited(path))),
  ];
  const simulated = new Set([...draft.aliases.keys(), ...draft.wiring.shared.keys()]);
  for (const each of [...draft.redis, ...draft.sentinels]) simulated.add(each.node.name);
  const hosts = [...container.hosts.keys(), ...instance.service.extraHosts.keys()];
  const { words, environment, folder, isRoot } = container.call;
  const { firstStart } = firstStartOf(
    new Map([...origins].map(([node, origin]) => [node, origin.server])),
    mounts.map(({ target }) => target),
  );
  const readBefore = entryReader(container.files, '');
  const created = [...files.written].flatMap(([path, { kind }]) =>
    kind === 'file' && mountOf(files, path) && readBefore(path).length === 0 ? path : [],
  );
  const definition: ContainerDefinition = {
    name,
    machine: machineOf(nodes[0]!, draft.wiring),
    hostname: container.hostname,
    image: image.name,
    files: storedFilesOf(added),
    folders: storedFoldersOf(added),
    installed: container.installed,
    command: isTrue(child(instance.service.yaml, 'init')) ? ['tini', '--', ...words] : words,
    environment: Object.fromEntries(environment),
    workingFolder: folder,
    isRoot,
    mounts: volumes.map(({ mount }) => mount),
    nodes,
    otherHosts: hosts.filter((host) => !simulated.has(host)),
    ...(container.placement.isRestarted && { isRestarted: true }),
    ...(firstStart && { firstStart: { ...firstStart, ...(created.length > 0 && { created }) } }),
    at: instance.service.at,
  };
  return { containers: [definition], volumes: volumes.map(({ volume }) => volume) };
}

/**
 * Undefined if no container has a start script. A container with several nodes is left out, because a timeline
 * stops and starts them one by one.
 */
export function scriptedContainersOf(
  origins: ReadonlyMap<string, NodeOrigin>,
  draft: DeploymentDraft,
): ContainerSetup | undefined {
  const all = [...origins.values()];
  const setups = [...draft.redis, ...draft.sentinels].flatMap(({ node: { name } }) => {
    const origin = origins.get(name);
    if (origin === undefined || all.some((other) => other !== origin && other.container === origin.container))
      return [];
    const script = scriptOf(origin.container, origin.server);
    return script === null ? [] : [setupOf(new Map([[name, origin]]), script, draft)];
  });
  if (setups.length === 0) return undefined;
  return {
    containers: setups.flatMap(({ containers }) => containers),
    volumes: setups.flatMap(({ volumes }) => volumes),
  };
}

/** Defines the container of nodes that `scriptedContainersOf` leaves out, for its files and `exec`. */
export function directContainerOf(
  origins: ReadonlyMap<string, NodeOrigin>,
  draft: DeploymentDraft,
): ContainerSetup {
  const { containers, volumes } = setupOf(origins, '', draft);
  return { containers: containers.map((each) => ({ ...each, startsNodesDirectly: true })), volumes };
}
