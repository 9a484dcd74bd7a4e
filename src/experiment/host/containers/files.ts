/** The files of the host and of its containers, as their shells see them. Nothing is ever written to this machine. */
import { posix } from 'node:path';
import { type FsStat, type IFileSystem, MountableFs } from 'just-bash/browser';
import { type ContainerFiles, entryOf, makeFolder, makeLink } from '../../../input/docker/files.ts';
import { bashFiles } from '../../../input/docker/shell/bashFiles.ts';
import type { RunningContainer } from './box.ts';

/** Where Docker keeps volumes, and what containers write elsewhere. */
export const VOLUMES = '/var/lib/docker/volumes';
export const LAYERS = '/var/lib/docker/overlay2';

const NOWHERE = { file: '', line: 0, column: 0 } as unknown as RunningContainer['service']['at'];

/** A host with nothing but the folder of the project, and what is written while the document is rehearsed. */
export function hostFiles(folder: string): ContainerFiles {
  const files: ContainerFiles = {
    image: new Map(),
    mounts: [{ target: folder, source: folder, content: null, readOnly: false, at: NOWHERE }],
    written: new Map(),
    read: new Set(),
  };
  for (const path of ['/tmp', '/root', '/etc', '/var/log', '/backup', '/dev', VOLUMES, LAYERS])
    makeFolder(files, path, true);
  return files;
}

/** Lets a folder that a document speaks of stand for that of the project. */
export function nameFolder(files: ContainerFiles, path: string, folder: string): void {
  if (entryOf(files, path) !== null) return;
  makeFolder(files, posix.dirname(path), true);
  makeLink(files, folder, path);
}

/** Volume → its name in Docker. */
export type VolumeNames = (volume: string) => string;

/** Where a path of a container lies on the host. */
export function hostPathOf({ service, id }: RunningContainer, path: string, nameOf: VolumeNames): string {
  const inside = (target: string) => path === target || path.startsWith(`${target}/`);
  const targets = [...service.mounts.map(({ target }) => target), ...service.volumes.keys()].filter(inside);
  const target = targets.sort((a, b) => b.length - a.length)[0];
  if (target === undefined) return posix.join(LAYERS, id, path);
  const rest = posix.relative(target, path);
  const source = service.mounts.find((mount) => mount.target === target)?.source;
  if (source != null) return posix.join(source, rest);
  const volume = service.volumes.get(target);
  return volume === undefined
    ? posix.join(LAYERS, id, path)
    : posix.join(VOLUMES, nameOf(volume), '_data', rest);
}

/** One folder, or one file, of a file system, as a file system of its own. */
export function partOf(whole: IFileSystem, root: string): IFileSystem {
  const at = (path: string) => (path === '/' ? root : posix.join(root, path));
  // A file of the container may have the same path.
  const ofHost = (stat: FsStat): FsStat => ({ ...stat, identity: `host:${stat.identity}` });
  return {
    ...whole,
    readFile: (path, options) => whole.readFile(at(path), options),
    readFileBuffer: (path) => whole.readFileBuffer(at(path)),
    writeFile: (path, content) => whole.writeFile(at(path), content),
    appendFile: (path, content) => whole.appendFile(at(path), content),
    exists: (path) => whole.exists(at(path)),
    stat: async (path) => ofHost(await whole.stat(at(path))),
    lstat: async (path) => ofHost(await whole.lstat(at(path))),
    mkdir: (path, options) => whole.mkdir(at(path), options),
    readdir: (path) => whole.readdir(at(path)),
    rm: (path, options) => whole.rm(at(path), options),
    cp: (from, to, options) => whole.cp(at(from), at(to), options),
    mv: (from, to) => whole.mv(at(from), at(to)),
    chmod: (path, mode) => whole.chmod(at(path), mode),
    symlink: (target, path) => whole.symlink(target, at(path)),
    link: (from, to) => whole.link(at(from), at(to)),
    readlink: (path) => whole.readlink(at(path)),
    realpath: async (path) => path,
    utimes: (path, atime, mtime) => whole.utimes(at(path), atime, mtime),
  };
}

/** What is mounted where in a container: its path → one of the host. */
export type Mounts = ReadonlyMap<string, string>;

export function mountsOf(box: RunningContainer, nameOf: VolumeNames): Mounts {
  const { mounts, volumes } = box.service;
  const targets = new Set([
    ...mounts.filter(({ source }) => source !== null).map(({ target }) => target),
    ...volumes.keys(),
  ]);
  return new Map([...targets].map((target) => [target, hostPathOf(box, target, nameOf)]));
}

/** The files of a container: those of its own, with parts of the host's mounted. */
export function containerFiles(
  own: ContainerFiles,
  host: IFileSystem,
  mounts: Mounts,
  hasProgram: (name: string) => boolean,
): IFileSystem {
  const fs = new MountableFs({ base: bashFiles(own, hasProgram) });
  for (const [target, path] of mounts) fs.mount(target, partOf(host, path));
  return fs;
}
