/** Decides what `docker compose up -d` does to a container whose files have changed, and what it keeps. */

import { posix, relative, resolve, sep } from 'node:path';
import type { RedisNode, SentinelNode } from '../../../../domain/deployment/deployment.ts';
import type { Replacement } from '../../../../domain/scenario/nextVersion.ts';
import type { NodeOrigin } from '../../../../input/compose/containerNodes.ts';
import { configPathOf } from '../../../../input/compose/lifecycles.ts';
import { dataPathOf } from '../../../../input/compose/serverToNode.ts';
import { isInside, mountOf } from '../../../../platforms/containers/containerFiles.ts';
import { readText } from '../../../../util/parsing/readFiles.ts';
import { toPlain } from '../../../../util/parsing/yamlTree.ts';

export interface ComposeNode {
  readonly node: RedisNode | SentinelNode;
  readonly origin: NodeOrigin;
  /** That of the project. */
  readonly folder: string;
}

/** Compose leaves these keys out of the hash by which it finds the changed services. */
const UNHASHED_KEY = /^(?:build|depends_on|env_file|profiles|pull_policy|scale|x-.*)$/;
const WRITTEN_BY_DOCKER = ['/etc/hostname', '/etc/hosts'];
const IMAGE_VOLUME = '/data';

function textOf(file: string): string | null {
  const opened = readText(file);
  return 'text' in opened ? opened.text : null;
}

/** Differs if the container is re-created. An image is taken to be built again. */
function definitionOf({ origin: { instance, image, container, server }, folder }: ComposeNode): string {
  const { yaml, environment, mounts } = instance.service;
  const keys = [...yaml.entries]
    .filter(([key]) => !UNHASHED_KEY.test(key))
    .sort(([a], [b]) => (a < b ? -1 : 1));
  const imageFiles = [...server.files.image]
    .filter(([path]) => !WRITTEN_BY_DOCKER.includes(path))
    .map(([path, entry]) =>
      entry.kind === 'file' && entry.origin !== null
        ? [path, server.files.read.has(entry.origin) && textOf(entry.origin)]
        : [path, entry],
    );
  return JSON.stringify([
    keys.map(([key, { value }]) => [key, toPlain(value)]),
    [...environment].sort(),
    mounts.map(({ content }) => content),
    [image.name, container.installed, container.call.words, imageFiles],
  ]).replaceAll(JSON.stringify(resolve(folder)).slice(1, -1), '');
}

const imageVolumesOf = ({ image, server }: NodeOrigin): string[] =>
  image.vendor === 'official' && !mountOf(server.files, IMAGE_VOLUME) ? [IMAGE_VOLUME] : [];

/** Names the place of a path. Null if that is gone with the container. `up -d` keeps anonymous volumes. */
function storageOf({ origin, folder }: ComposeNode, path: string): string | null {
  const mount = mountOf(origin.server.files, path);
  if (mount === undefined) return imageVolumesOf(origin).some((each) => isInside(path, each)) ? path : null;
  if (mount.isInMemory || mount.content !== null) return null;
  const rest = posix.relative(mount.target, path);
  if (mount.source !== null) return `bind ${relative(folder, resolve(mount.source, rest))}`;
  const volume = origin.instance.service.volumes.get(mount.target);
  return volume === undefined ? path : `volume ${volume}/${rest}`;
}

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
  return mount?.source ? textOf(resolve(mount.source, posix.relative(mount.target, path))) : null;
}

/** The file that a server with the persistence of `writer` loads. */
function dataFileOf({ node, origin }: ComposeNode, writer: ComposeNode['node']): string | null {
  if (node.kind === 'sentinel') return null;
  const { dbfilename = 'dump.rdb', appendfilename = 'appendonly.aof' } = node.config.unmodelled;
  const isAof = writer.kind === 'redis' && writer.config.appendonly;
  return posix.join(dataPathOf(origin, node.config), isAof ? appendfilename : dbfilename);
}

/** `edited` are the paths of the mounted files that differ. */
export function replacementOf(
  old: ComposeNode,
  next: ComposeNode,
  isRecreated: boolean,
  edited: readonly string[] = [],
): Replacement {
  const moves = (before: string | null, after: string | null): boolean => {
    if (before === null || after === null || !isRecreated) return before !== after;
    return storageOf(old, before) === null || storageOf(old, before) !== storageOf(next, after);
  };
  const newMounts = next.origin.server.files.mounts.flatMap(({ target }) =>
    moves(target, target) ? target : [],
  );
  const newPaths = [...newMounts, ...edited];
  const keptFolders = imageVolumesOf(next.origin);
  const losesConfig =
    next.node.lifecycle?.losesConfig === 'to-job' ||
    moves(configPathOf(old.origin), configPathOf(next.origin));
  return {
    ...(!isRecreated && { keepsContainer: true }),
    ...(isRecreated && keptFolders.length > 0 && { keptFolders }),
    ...(newPaths.length > 0 && { newPaths }),
    ...(losesConfig && { losesConfig }),
    ...(moves(dataFileOf(old, old.node), dataFileOf(next, old.node)) && { losesData: true }),
  };
}

/** `storedPaths` are further mounted files that a start script may read. Null if no file of the node has changed. */
export function composeReplacementOf(
  old: ComposeNode,
  next: ComposeNode,
  storedPaths: readonly string[],
): Replacement | null {
  const isRecreated = definitionOf(old) !== definitionOf(next);
  const isEdited = (path: string): boolean => mountedTextOf(old, path) !== mountedTextOf(next, path);
  const read = [...mountedFilesOf(old), ...mountedFilesOf(next)];
  if (!isRecreated && !read.some(isEdited)) return null;
  return replacementOf(old, next, isRecreated, [...new Set([...read, ...storedPaths])].filter(isEdited));
}
