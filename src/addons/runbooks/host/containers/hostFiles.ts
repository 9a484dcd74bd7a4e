/** The files of the simulated host. Nothing is ever written to the real disk. */
import { posix } from 'node:path';
import {
  type ContainerFiles,
  entryOf,
  makeFolder,
  makeLink,
} from '../../../../platforms/containers/containerFiles.ts';
import { fileStart } from '../../../../util/parsing/problems.ts';

/** Creates the host's files: the project folder and a few empty standard folders. */
export function createHostFiles(folder: string): ContainerFiles {
  const files: ContainerFiles = {
    image: new Map(),
    mounts: [{ target: folder, source: folder, content: null, readOnly: false, at: fileStart('') }],
    written: new Map(),
    read: new Set(),
  };
  for (const path of ['/tmp', '/root', '/etc', '/var/log', '/backup', '/dev']) makeFolder(files, path, true);
  return files;
}

/** Makes `path` a symbolic link to the project folder, unless `path` exists. */
export function linkToProjectFolder(files: ContainerFiles, path: string, folder: string): void {
  if (entryOf(files, path) !== null) return;
  makeFolder(files, posix.dirname(path), true);
  makeLink(files, folder, path);
}
