/**
 * A container's layered file system: written files over mounts over the image. It is plain data plus
 * functions, so that it can be passed between threads. Nothing is ever written to the local machine.
 */

import { join, posix } from 'node:path';
import { expandGlob } from '../../util/fileGlobs.ts';
import type { Position } from '../../util/parsing/diagnostic.ts';
import { type FileReadResult, listFolder, pathKind, readVerbatim } from '../../util/parsing/readFiles.ts';
import { isWithin as isWithinFolder, realPathOf } from '../../util/paths.ts';

/** A bind mount, volume or inline file that is visible in a container at `target`. */
export interface Mount {
  readonly target: string;
  /** A path on the local machine. Null for an initially empty volume or for inline `content`. */
  readonly source: string | null;
  /** Inline text that is used instead of a source file. */
  readonly content: string | null;
  readonly readOnly: boolean;
  /** Set for a volume that Docker creates, which root owns unless the image has the target folder. */
  readonly isRootOwned?: true;
  /** Set for a tmpfs. */
  readonly isInMemory?: true;
  readonly sizeBytes?: number;
  /** Where the Compose file declares the mount. */
  readonly at: Position;
}

/** A file system entry. `gone` is a whiteout: it hides the path in lower layers. */
export type FileEntry =
  | {
      readonly kind: 'file';
      readonly text: string;
      readonly executable: boolean;
      readonly origin: string | null;
    }
  | { readonly kind: 'folder'; readonly isNew: boolean }
  | { readonly kind: 'link'; readonly to: string }
  | { readonly kind: 'gone' };

export type FileLayer = Map<string, FileEntry>;

export interface ContainerFiles {
  readonly image: ReadonlyMap<string, FileEntry>;
  readonly mounts: readonly Mount[];
  readonly written: FileLayer;
  /** Paths of the local files that the container has read. */
  readonly read: Set<string>;
  /** In a running simulation: the names that it holds in a folder. `written` then loads entries on demand. */
  readonly storedNames?: (folder: string) => readonly string[];
}

/** POSIX error codes. */
export type FileErrorCode =
  | 'ENOENT'
  | 'ENOTDIR'
  | 'EISDIR'
  | 'EEXIST'
  | 'EROFS'
  | 'EBUSY'
  | 'ELOOP'
  | 'ENOTEMPTY'
  | 'ECONNREFUSED'
  | 'EFBIG';

const ERROR_TEXTS: Readonly<Record<FileErrorCode, string>> = {
  ENOENT: 'no such file or directory',
  ENOTDIR: 'not a directory',
  EISDIR: 'illegal operation on a directory',
  EEXIST: 'file already exists',
  EROFS: 'read-only file system',
  EBUSY: 'device or resource busy',
  ELOOP: 'too many levels of symbolic links',
  ENOTEMPTY: 'directory not empty',
  ECONNREFUSED: 'connection refused',
  EFBIG: 'file too large',
};

/** Why a local file cannot be read, with a hint for fixing it. */
type Unreadable = Extract<FileReadResult, { error: string }>;

export class FileError extends Error {
  readonly code: FileErrorCode;
  readonly path: string;
  /** The message without the code. */
  readonly problem: string;
  readonly unreadable: Unreadable | null;
  constructor(code: FileErrorCode, path: string, unreadable: Unreadable | null = null) {
    const problem = `${ERROR_TEXTS[code]}, '${path}'`;
    super(`${code}: ${problem}`);
    this.problem = problem;
    this.code = code;
    this.path = path;
    this.unreadable = unreadable;
  }
}

export function unlessFileError<Value>(use: () => Value, fallback: Value): Value {
  try {
    return use();
  } catch (error) {
    if (error instanceof FileError) return fallback;
    throw error;
  }
}

/**
 * Matches executables of the official images, whose contents are not modelled. A file written over one stays
 * executable.
 */
const IMAGE_EXECUTABLE = /^\/usr\/local\/bin\/(?:docker-entrypoint\.sh|gosu|(?:redis|valkey)-\w+)$/;

const MAX_SYMLINKS = 40;
const FOLDER: FileEntry = { kind: 'folder', isNew: false };

export function isInside(path: string, folder: string): boolean {
  return folder === '/' || path === folder || (path[folder.length] === '/' && path.startsWith(folder));
}

/** The innermost mount that contains the path. */
export function mountOf({ mounts }: ContainerFiles, path: string): Mount | undefined {
  let best: Mount | undefined;
  for (const mount of mounts) {
    if (isInside(path, mount.target) && (best === undefined || mount.target.length >= best.target.length)) {
      best = mount;
    }
  }
  return best;
}

/**
 * Whether `path` is inside `root` after resolving symlinks. A link that leaves a mounted folder is dangling
 * in the container.
 */
export function isWithin(root: string, path: string): boolean {
  return pathKind(path) !== 'missing' && isWithinFolder(realPathOf(path), realPathOf(root));
}

/** The local path of a path inside a mount. Null if there is none. */
export function hostPath(mount: Mount, path: string): string | null {
  if (mount.source === null) return null;
  if (path === mount.target) return mount.source;
  const host = join(mount.source, posix.relative(mount.target, path));
  return isWithin(mount.source, host) ? host : null;
}

function mountedEntry(mount: Mount, path: string): FileEntry | null {
  if (mount.content !== null) {
    return path === mount.target
      ? { kind: 'file', text: mount.content, executable: false, origin: null }
      : null;
  }
  const host = hostPath(mount, path);
  const kind = host === null ? 'missing' : pathKind(host);
  // Docker creates an empty folder for a mount source that does not exist.
  if (kind === 'missing') return path === mount.target ? FOLDER : null;
  // A copy of a script may have lost its execute bit, which `script-not-executable` reports.
  return kind === 'folder'
    ? FOLDER
    : { kind: 'file', text: '', executable: !host?.endsWith('.conf'), origin: host };
}

function lowerLayerEntry(files: ContainerFiles, path: string): FileEntry | null {
  const mount = mountOf(files, path);
  // An empty volume is initialised with the image's files at that path.
  const isVolume = mount !== undefined && mount.source === null && mount.content === null;
  if (mount !== undefined && !isVolume) return mountedEntry(mount, path);
  const entry = files.image.get(path);
  if (entry !== undefined) return entry.kind === 'gone' ? null : entry;
  const isMountPath = files.mounts.some(({ target }) => isInside(target, path));
  return isMountPath || path === '/' ? FOLDER : null;
}

/** The entry at a path whose parent folders contain no symlinks. */
function entryAt(files: ContainerFiles, path: string): FileEntry | null {
  const writtenEntry = files.written.get(path);
  if (writtenEntry !== undefined) return writtenEntry.kind === 'gone' ? null : writtenEntry;
  for (let end = path.lastIndexOf('/'); end > 0; end = path.lastIndexOf('/', end - 1)) {
    const entry = files.written.get(path.slice(0, end));
    if (entry?.kind === 'gone' || (entry?.kind === 'folder' && entry.isNew)) return null;
  }
  return lowerLayerEntry(files, path);
}

/**
 * Resolves all symlinks in a path, except in the last component if `keepLast` is set. The path need not
 * exist.
 */
export function realPath(files: ContainerFiles, path: string, keepLast = false): string {
  let rest = posix.join('/', path).split('/').filter(Boolean);
  let resolved = '/';
  for (let links = 0; rest.length > 0; ) {
    const next = `${resolved === '/' ? '' : resolved}/${rest[0]}`;
    rest = rest.slice(1);
    const entry = rest.length === 0 && keepLast ? null : entryAt(files, next);
    if (entry?.kind !== 'link') resolved = next;
    else if (++links > MAX_SYMLINKS) throw new FileError('ELOOP', path);
    else rest = [...posix.resolve(resolved, entry.to).split('/').filter(Boolean), ...rest];
    if (entry?.kind === 'link') resolved = '/';
  }
  return resolved;
}

/**
 * The entry at a path, or null. Follows a final symlink unless `keepLast` is set. Does not read the text of a
 * mounted file.
 */
export function entryOf(files: ContainerFiles, path: string, keepLast = false): FileEntry | null {
  return entryAt(files, realPath(files, path, keepLast));
}

/** Reads a file as a process in the container would. */
export function readFile(files: ContainerFiles, path: string): Extract<FileEntry, { kind: 'file' }> {
  const entry = entryOf(files, path);
  if (entry === null) throw new FileError('ENOENT', path);
  if (entry.kind !== 'file') throw new FileError('EISDIR', path);
  if (entry.origin === null) return entry;
  files.read.add(entry.origin);
  if (entry.text !== '') return entry;
  const opened = readVerbatim(entry.origin);
  if ('error' in opened) throw new FileError('EFBIG', path, opened);
  return { ...entry, text: opened.text };
}

/** Lists the names in a folder, in byte order. */
export function listNames(files: ContainerFiles, path: string): readonly string[] {
  const folder = realPath(files, path);
  const entry = entryAt(files, folder);
  if (entry === null) throw new FileError('ENOENT', path);
  if (entry.kind !== 'folder') throw new FileError('ENOTDIR', path);
  const names = new Set(files.storedNames?.(folder));
  const add = (known: string) => {
    if (known !== folder && isInside(known, folder)) {
      names.add(known.slice(folder === '/' ? 1 : folder.length + 1).split('/')[0]!);
    }
  };
  for (const known of [...files.written.keys(), ...files.image.keys()]) add(known);
  for (const { target } of files.mounts) add(target);
  const mount = mountOf(files, folder);
  const host = mount === undefined ? null : hostPath(mount, folder);
  for (const name of host === null ? [] : listFolder(host)) names.add(name);
  return [...names].filter((name) => entryAt(files, posix.join(folder, name)) !== null).sort();
}

/** The files that an absolute pattern matches. Redis reads nothing from a folder that it matches. */
export function filesMatching(files: ContainerFiles, pattern: string): string[] {
  const paths = expandGlob(pattern, (folder) => unlessFileError(() => listNames(files, folder), []));
  return paths.filter((path) => unlessFileError(() => entryOf(files, path)?.kind !== 'folder', true));
}

function checkWritable(files: ContainerFiles, path: string): void {
  if (mountOf(files, path)?.readOnly) throw new FileError('EROFS', path);
}

function checkFolder(files: ContainerFiles, path: string): void {
  const entry = entryAt(files, posix.dirname(path));
  if (entry === null) throw new FileError('ENOENT', path);
  if (entry.kind !== 'folder') throw new FileError('ENOTDIR', path);
}

/** Matches paths of kernel file systems; writes to them are discarded. */
export const KERNEL_PATH = /^\/(?:dev|proc|sys)\//;

/** Throws a {@link FileError} if no file can be written at the path. */
export function checkWrite(files: ContainerFiles, path: string): void {
  const real = realPath(files, path);
  checkWritable(files, real);
  if (KERNEL_PATH.test(real)) return;
  if (entryAt(files, real)?.kind === 'folder') throw new FileError('EISDIR', path);
  checkFolder(files, real);
}

/** Writes a file. `origin` is the local file that it is a copy of, if any. */
export function writeFile(
  files: ContainerFiles,
  path: string,
  text: string,
  origin: string | null = null,
): void {
  checkWrite(files, path);
  const real = realPath(files, path);
  if (KERNEL_PATH.test(real)) return;
  const before = entryAt(files, real);
  const executable = before?.kind === 'file' ? before.executable : IMAGE_EXECUTABLE.test(real);
  files.written.set(real, { kind: 'file', text, executable, origin });
}

/** Adds a copy of a local file, whose text is read lazily. */
export function addLocalFile(files: ContainerFiles, path: string, origin: string): void {
  files.written.set(realPath(files, path), { kind: 'file', text: '', executable: true, origin });
}

export function setExecutable(files: ContainerFiles, path: string, executable: boolean): void {
  const real = realPath(files, path);
  const entry = entryAt(files, real);
  if (entry === null) throw new FileError('ENOENT', path);
  checkWritable(files, real);
  if (entry.kind === 'file') files.written.set(real, { ...readFile(files, real), executable });
}

export function makeFolder(files: ContainerFiles, path: string, withParents = false): void {
  const real = realPath(files, path);
  const entry = entryAt(files, real);
  if (entry?.kind === 'folder' && withParents) return;
  if (entry !== null) throw new FileError('EEXIST', path);
  if (withParents) makeFolder(files, posix.dirname(real), true);
  checkFolder(files, real);
  checkWritable(files, real);
  files.written.set(real, { kind: 'folder', isNew: files.written.get(real)?.kind === 'gone' });
}

export function makeLink(files: ContainerFiles, to: string, path: string): void {
  const real = realPath(files, path, true);
  if (entryAt(files, real) !== null) throw new FileError('EEXIST', path);
  checkFolder(files, real);
  checkWritable(files, real);
  files.written.set(real, { kind: 'link', to });
}

/**
 * Throws if the path cannot be removed or replaced. A mount point can only be rewritten in place; inline
 * files are copies, not mounts.
 */
export function checkReplaceable(files: ContainerFiles, path: string): void {
  const real = realPath(files, path, true);
  if (files.mounts.some(({ target, content }) => target === real && content === null)) {
    throw new FileError('EBUSY', path);
  }
  checkWritable(files, real);
}

/** Removes a file, a link, or a folder with its contents. */
export function removePath(files: ContainerFiles, path: string): void {
  const real = realPath(files, path, true);
  if (real === '/') throw new FileError('EBUSY', path);
  if (entryAt(files, real) === null) throw new FileError('ENOENT', path);
  checkReplaceable(files, real);
  for (const known of files.written.keys()) {
    if (known !== real && isInside(known, real)) files.written.delete(known);
  }
  files.written.set(real, { kind: 'gone' });
}

/** Copies a file, or a folder with its contents. */
export function copyPath(source: ContainerFiles, from: string, target: ContainerFiles, to: string): void {
  if (entryOf(source, from)?.kind !== 'folder') {
    const { text, executable, origin } = readFile(source, from);
    writeFile(target, to, text, source === target ? origin : null);
    if (executable) setExecutable(target, to, true);
    return;
  }
  const names = listNames(source, from);
  makeFolder(target, to, true);
  for (const name of names) copyPath(source, posix.join(from, name), target, posix.join(to, name));
}
