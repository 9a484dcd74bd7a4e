/** Decides what `docker compose up -d` does to a container whose files have changed, and what it keeps. */

import { posix, relative, resolve, sep } from 'node:path';
import type { RedisNode, SentinelNode } from '../../../../domain/deployment/deployment.ts';
import type { Replacement } from '../../../../domain/scenario/nextVersion.ts';
import type { ComposeProject } from '../../../../input/compose/composeProject.ts';
import type { NodeOrigin } from '../../../../input/compose/containerNodes.ts';
import { configPathOf } from '../../../../input/compose/lifecycles.ts';
import { dataPathOf } from '../../../../input/compose/serverToNode.ts';
import { isInside, mountOf } from '../../../../platforms/containers/containerFiles.ts';
import { readText } from '../../../../util/parsing/readFiles.ts';
import { toPlain } from '../../../../util/parsing/yamlTree.ts';

export interface ComposeNode {
  readonly node: RedisNode | SentinelNode;
  readonly origin: NodeOrigin;
  readonly project: ComposeProject;
  /** That of the target. */
  readonly folder: string;
}

/** These keys re-create no container, or are compared by what they lead to. */
const IGNORED_KEY = /^(?:build|depends_on|env_file|profiles|pull_policy|scale|volumes|x-.*)$/;
const WRITTEN_BY_DOCKER = ['/etc/hostname', '/etc/hosts'];
const IMAGE_VOLUME = '/data';

function textOf(file: string): string | null {
  const opened = readText(file);
  return 'text' in opened ? opened.text : null;
}

/** Differs if the container is re-created. An image is taken to be built again. */
function definitionOf({ origin: { instance, image, container, server } }: ComposeNode): string {
  const { yaml, environment, mounts } = instance.service;
  const keys = [...yaml.entries]
    .filter(([key]) => !IGNORED_KEY.test(key))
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
    mounts.map(({ target, readOnly, isInMemory, content }) => [target, readOnly, isInMemory, content]),
    [image.name, container.installed, container.call.words, imageFiles],
  ]);
}

const imageVolumesOf = ({ image, server }: NodeOrigin): string[] =>
  image.vendor === 'official' && !mountOf(server.files, IMAGE_VOLUME) ? [IMAGE_VOLUME] : [];

/** Whether two paths are the same file or folder, which outlives the container. `up -d` keeps anonymous volumes. */
function isSameStorage(old: ComposeNode, before: string, next: ComposeNode, after: string): boolean {
  const namesOf = ({ origin, folder, project }: ComposeNode, path: string): string[] => {
    const mount = mountOf(origin.server.files, path);
    if (mount === undefined) return imageVolumesOf(origin).some((each) => isInside(path, each)) ? [path] : [];
    if (mount.isInMemory || mount.content !== null) return [];
    const rest = posix.relative(mount.target, path);
    // The two versions are in different folders, which relative sources and the names of volumes depend on.
    if (mount.source !== null)
      return [resolve(mount.source, rest), relative(folder, resolve(mount.source, rest))].map(
        (each) => `bind ${each}`,
      );
    const key = origin.instance.service.volumes.get(mount.target);
    if (key === undefined) return [path];
    const name = project.volumeNames.get(key) ?? key;
    return [`volume ${name}/${rest}`, ...(name === `${project.name}_${key}` ? [`key ${key}/${rest}`] : [])];
  };
  return namesOf(old, before).some((name) => namesOf(next, after).includes(name));
}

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
    return !isSameStorage(old, before, next, after);
  };
  const newPaths = [...(isRecreated ? newMountsOf(old, next) : []), ...edited];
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
  const moved = newMountsOf(old, next).filter((target) => isSameStorage(next, target, next, target));
  const isRecreated = definitionOf(old) !== definitionOf(next) || moved.length > 0;
  const isEdited = (path: string): boolean => mountedTextOf(old, path) !== mountedTextOf(next, path);
  const read = [...mountedFilesOf(old), ...mountedFilesOf(next)];
  if (!isRecreated && !read.some(isEdited)) return null;
  return replacementOf(old, next, isRecreated, [...new Set([...read, ...storedPaths])].filter(isEdited));
}
