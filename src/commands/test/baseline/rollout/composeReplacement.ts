/** Decides what `docker compose up -d` does to a container whose files have changed, and what it keeps. */

import { basename, dirname, posix, relative, resolve, sep } from 'node:path';
import type { RedisNode, SentinelNode } from '../../../../domain/deployment/deployment.ts';
import { isVersionAtLeast } from '../../../../domain/deployment/versions/versions.ts';
import type { Replacement } from '../../../../domain/scenario/nextVersion.ts';
import type { ComposeProject, ComposeService } from '../../../../input/compose/composeProject.ts';
import type { NodeOrigin } from '../../../../input/compose/containerNodes.ts';
import { configPathOf } from '../../../../input/compose/lifecycles.ts';
import { dataPathOf } from '../../../../input/compose/serverToNode.ts';
import { scalarsAt } from '../../../../input/kubernetes/fields.ts';
import { isInside, mountOf } from '../../../../platforms/containers/containerFiles.ts';
import { imageVolumesOf } from '../../../../platforms/containers/images/image.ts';
import { folderOf, textOrNull } from '../../../../util/parsing/readFiles.ts';
import { toPlain } from '../../../../util/parsing/yamlTree.ts';
import { filesOf } from '../../../../verdict/filesOf.ts';
import type { Version } from './versions.ts';

interface ComposeNode {
  readonly node: RedisNode | SentinelNode;
  readonly origin: NodeOrigin;
  readonly project: ComposeProject;
  /** The folder that stands for the same place in both versions. */
  readonly folder: string;
}

export function composeNodesOf(prepared: Version): Map<string, ComposeNode> {
  const compose = filesOf(prepared)?.compose;
  const { redis, sentinels } = prepared.scenario.deployment;
  return new Map(
    [...redis, ...sentinels].flatMap((node) => {
      const origin = compose?.origins.get(node.name);
      const folder = prepared.root ?? folderOf(prepared.path);
      return origin === undefined ? [] : [[node.name, { node, origin, project: compose!.project, folder }]];
    }),
  );
}

const lettersOf = (name: string): string => name.toLowerCase().replace(/[^a-z\d]/g, '');

const isNamedAfterFolder = ({ project, origin: { instance } }: ComposeNode): boolean =>
  lettersOf(project.name) ===
  lettersOf(
    basename(
      resolve(
        instance.machine === undefined ? dirname(instance.service.definitions.at.file) : project.folder,
      ),
    ),
  );

export function isRenamedProject(old: Version, next: Version): boolean {
  const firsts = [old, next].flatMap((version) => [...composeNodesOf(version).values()].slice(0, 1));
  return (
    new Set(firsts.map(({ project }) => project.name)).size > 1 &&
    (next.root !== undefined || !firsts.every(isNamedAfterFolder))
  );
}

/** These keys re-create no container, or are compared by what they lead to. */
const IGNORED_KEY = /^(?:build|depends_on|env_file|profiles|pull_policy|scale|volumes|x-.*)$/;
const WRITTEN_BY_DOCKER = ['/etc/hostname', '/etc/hosts'];

/** Compose hashes a service as it has parsed it, and without the number of its containers. */
export function hashedValueOf(key: string, value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value;
  const entries = Object.entries(value);
  if (/^(?:environment|labels|sysctls)$/.test(key))
    return entries.map(([name, each]) => (Array.isArray(value) ? each : `${name}=${each}`)).sort();
  return entries
    .filter(([name]) => key !== 'deploy' || name !== 'replicas')
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([name, each]) => [name, hashedValueOf(name, each)]);
}

/** The text of an inline config or secret is no part of it. */
function serviceJsonOf({ yaml, environment, mounts, volumes }: ComposeService): string {
  const keys = [...yaml.entries]
    .filter(([key]) => !IGNORED_KEY.test(key))
    .sort(([a], [b]) => (a < b ? -1 : 1));
  return JSON.stringify([
    keys.map(([key, { value }]) => [key, hashedValueOf(key, toPlain(value))]),
    [...environment].sort(),
    mounts.map(({ target, readOnly, isInMemory, source }) => [
      target,
      readOnly,
      isInMemory,
      !source && !volumes.has(target),
    ]),
  ]);
}

/** Differs if the container is re-created. An image is taken to be built again. */
function definitionOf({ origin: { instance, image, container, server } }: ComposeNode): string {
  const imageFiles = [...server.files.image]
    .filter(([path]) => !WRITTEN_BY_DOCKER.includes(path))
    .map(([path, entry]) =>
      entry.kind === 'file' && entry.origin !== null
        ? [path, server.files.read.has(entry.origin) && textOrNull(entry.origin)]
        : [path, entry],
    );
  return JSON.stringify([
    serviceJsonOf(instance.service),
    [
      image.name,
      image.user,
      image.volumes,
      [...image.environment],
      container.installed,
      container.call.words,
      imageFiles,
    ],
  ]);
}

/** Those of the image, and those of the service. */
function anonymousVolumesOf({
  origin: {
    image,
    instance: { service },
  },
}: ComposeNode): string[] {
  const own = service.mounts.filter(
    ({ source, content, isInMemory, target }) =>
      source === null && content === null && !isInMemory && !service.volumes.has(target),
  );
  return [...imageVolumesOf(image, service.mounts), ...own.map(({ target }) => target)];
}

/** In place of an anonymous volume, `up -d` mounts whatever the former container had at that path. */
const inheritedFoldersOf = (old: ComposeNode, next: ComposeNode): string[] =>
  anonymousVolumesOf(next).filter(
    (folder) =>
      anonymousVolumesOf(old).includes(folder) ||
      old.origin.server.files.mounts.some(({ target, isInMemory }) => target === folder && !isInMemory),
  );

/** The names of a file or folder that outlives the container. */
export function storageNamesOf(node: ComposeNode, path: string, isRenamed = false): string[] {
  const { origin, folder, project } = node;
  const anonymous = [`anonymous ${isRenamed ? project.name : ''} ${origin.instance.service.name} ${path}`];
  const mount = mountOf(origin.server.files, path);
  if (mount === undefined)
    return anonymousVolumesOf(node).some((each) => isInside(path, each)) ? anonymous : [];
  if (mount.isInMemory || mount.content !== null) return [];
  const rest = posix.relative(mount.target, path);
  // The two versions are in different folders, which relative sources and the names of volumes depend on.
  if (mount.source !== null)
    return [resolve(mount.source, rest), relative(folder, resolve(mount.source, rest))].map(
      (each) => `bind ${each}`,
    );
  const key = origin.instance.service.volumes.get(mount.target);
  if (key === undefined) return anonymous;
  const name = project.volumeNames.get(key) ?? key;
  return [
    `volume ${name}/${rest}`,
    ...(!isRenamed && name === `${project.name}_${key}` ? [`key ${key}/${rest}`] : []),
  ];
}

function isSameStorage(old: ComposeNode, before: string, next: ComposeNode, after: string): boolean {
  const isIn = (folder: string): boolean =>
    isInside(after, folder) &&
    [old, next].every(({ origin }) =>
      isInside(folder, mountOf(origin.server.files, after)?.target ?? folder),
    );
  const owner = inheritedFoldersOf(old, next).some(isIn) ? old : next;
  return storageNamesOf(old, before).some((name) => storageNamesOf(owner, after).includes(name));
}

export const findsItsData = (old: ComposeNode, next: ComposeNode): boolean =>
  isSameStorage(old, dataFileOf(old, old.node)!, next, dataFileOf(next, old.node)!);

/** `up` and `start` copy these into each container that they start, and `restart` does not. */
export const inlineFilesOf = ({ origin: { server } }: ComposeNode): string[] =>
  server.files.mounts.flatMap(({ content, target }) => (content === null ? [] : target));

/** The targets of the mounts that lead elsewhere than before, or to nothing that lasts. */
const newMountsOf = (old: ComposeNode, next: ComposeNode): string[] =>
  next.origin.instance.service.mounts.flatMap(({ target }) =>
    isSameStorage(old, target, next, target) ? [] : target,
  );

/** The mounted local files that the first start has read, by their paths in the container. */
function mountedFilesOf({ origin: { server } }: ComposeNode): string[] {
  return server.files.mounts.flatMap(({ source, target }) =>
    [...server.files.read].flatMap((file) =>
      source !== null && (file === source || file.startsWith(source + sep))
        ? posix.join(target, relative(source, file).split(sep).join('/'))
        : [],
    ),
  );
}

function mountedTextOf({ origin: { server } }: ComposeNode, path: string): string | null {
  const mount = mountOf(server.files, path);
  return mount?.source
    ? textOrNull(resolve(mount.source, posix.relative(mount.target, path)))
    : (mount?.content ?? null);
}

/** The file in its data folder that a server with the persistence of `writer` loads. */
export function dataFileNameOf({ config }: RedisNode, writer: RedisNode): string {
  const {
    dbfilename = 'dump.rdb',
    appendfilename = 'appendonly.aof',
    appenddirname = 'appendonlydir',
  } = config.unmodelled;
  if (!writer.config.appendonly) return dbfilename;
  return isVersionAtLeast(writer.server, '7.0') ? posix.join(appenddirname, appendfilename) : appendfilename;
}

export function dataFileOf({ node, origin }: ComposeNode, writer: ComposeNode['node']): string | null {
  if (node.kind === 'sentinel' || writer.kind === 'sentinel') return null;
  return posix.join(dataPathOf(origin, node.config), dataFileNameOf(node, writer));
}

/** `edited` are the paths of the mounted files that differ, and of the inline files that are copied again. */
export function replacementOf(
  old: ComposeNode,
  next: ComposeNode,
  isRecreated: boolean,
  edited: readonly string[] = [],
): Replacement {
  const moves = (before: string | null, after: string | null): boolean => {
    if (before === null || after === null || !isRecreated) return before !== after;
    return !isSameStorage(old, before, next, after);
  };
  const newPaths = [...new Set([...(isRecreated ? newMountsOf(old, next) : []), ...edited])];
  const keptFolders = inheritedFoldersOf(old, next);
  const losesConfig =
    next.node.lifecycle?.losesConfig === 'to-job' ||
    inlineFilesOf(next).some((path) => path === configPathOf(next.origin) && edited.includes(path)) ||
    moves(configPathOf(old.origin), configPathOf(next.origin));
  return {
    ...(!isRecreated && { keepsContainer: true }),
    ...(isRecreated && keptFolders.length > 0 && { keptFolders }),
    ...(newPaths.length > 0 && { newPaths }),
    ...(losesConfig && { losesConfig }),
    ...(moves(dataFileOf(old, old.node), dataFileOf(next, old.node)) && { losesData: true }),
  };
}

/** `storedPaths` are further mounted files that a start script may read. Null if the node can keep running. */
export function composeReplacementOf(
  old: ComposeNode,
  next: ComposeNode,
  storedPaths: readonly string[],
  { isRecreated, isRestarted }: { readonly isRecreated: boolean; readonly isRestarted: boolean },
): Replacement | null {
  const isEdited = (path: string): boolean => mountedTextOf(old, path) !== mountedTextOf(next, path);
  const read = [...mountedFilesOf(old), ...mountedFilesOf(next)];
  const copied = isRestarted || inlineFilesOf(next).some(isEdited) ? inlineFilesOf(next) : [];
  if (!isRecreated && !read.some(isEdited) && copied.length === 0) return null;
  return replacementOf(old, next, isRecreated, [...[...read, ...storedPaths].filter(isEdited), ...copied]);
}

/** The services whose network, processes or volumes a service shares. */
function parentsOf({ yaml }: ComposeService): string[] {
  return [
    ...['network_mode', 'pid', 'ipc']
      .flatMap((key) => scalarsAt(yaml, key))
      .flatMap(({ text }) => /^service:(.*)/.exec(text)?.[1] ?? []),
    ...scalarsAt(yaml, 'volumes_from').map(({ text }) => text.split(':')[0]!),
  ];
}

/** Those that have changed, and those that share something with a re-created one. */
export function recreatedServicesOf(old: Version, next: Version): Set<string> {
  const [olds = [], services = []] = [old, next].map(
    (version) => filesOf(version)?.compose?.project.services,
  );
  const recreated = new Set<string>();
  for (const service of services)
    if (olds.some((each) => each.name === service.name && serviceJsonOf(each) !== serviceJsonOf(service)))
      recreated.add(service.name);
  const formers = composeNodesOf(old);
  for (const [name, node] of composeNodesOf(next)) {
    const former = formers.get(name);
    if (former === undefined) continue;
    const hasMoved = newMountsOf(former, node).some((target) => isSameStorage(node, target, node, target));
    if (hasMoved || definitionOf(former) !== definitionOf(node))
      recreated.add(node.origin.instance.service.name);
  }
  for (const parent of recreated)
    for (const service of services) if (parentsOf(service).includes(parent)) recreated.add(service.name);
  return recreated;
}
