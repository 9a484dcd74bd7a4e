/** The stores that are kept in the files of the Docker host. */
import { posix } from 'node:path';
import {
  entryOf,
  type FileEntry,
  listNames,
  makeFolder,
  readFile,
  realPath,
  removePath,
  unlessFileError,
} from '../containers/containerFiles.ts';
import type { FileLocation, HostFiles } from './runtimeState.ts';

/** Null if the store is not on the host. */
export function hostPathOf(host: HostFiles | null, { store, path }: FileLocation): string | null {
  const root = host?.roots.get(store);
  return root === undefined ? null : posix.join(root.path, posix.relative(`/${root.subPath}`, `/${path}`));
}

/** A local file that is binary or too large is empty. */
export function readOnHost({ files }: HostFiles, path: string): FileEntry | null {
  const entry = unlessFileError(() => entryOf(files, path, true), null);
  if (entry?.kind !== 'file' || entry.origin === null) return entry;
  return { ...unlessFileError(() => readFile(files, path), entry), origin: null };
}

export function listOnHost({ files }: HostFiles, path: string): string[] {
  return unlessFileError(() => [...listNames(files, path)], []);
}

/** Does nothing if a file is in the way of the path. */
export function writeOnHost({ files, fromContainers }: HostFiles, path: string, entry: FileEntry): void {
  unlessFileError(() => {
    if (entry.kind === 'gone') return removePath(files, path);
    makeFolder(files, entry.kind === 'folder' ? path : posix.dirname(path), true);
    if (entry.kind === 'folder') return;
    const real = realPath(files, path, true);
    files.written.set(real, entry);
    fromContainers.set(real, entry);
  }, undefined);
}
