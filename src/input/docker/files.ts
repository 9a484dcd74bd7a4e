/**
 * The files of a container as its processes see them: what was written there, over what is mounted, over what the image has.
 * Plain data and functions on it, so that a thread can hand it over. Nothing is ever written to this machine.
 */
import { realpathSync } from 'node:fs';
import { join, posix, sep } from 'node:path';
import type { Position } from '../../util/parsing/diagnostic.ts';
import { listFolder, type Opened, pathKind, readText } from '../../util/parsing/source.ts';

/** Something that is visible in a container at `target`. */
export interface Mount {
  readonly target: string;
  /** A path on this machine; null: a volume that starts empty, or `content`. */
  readonly source: string | null;
  /** Inline text in place of a file. */
  readonly content: string | null;
  readonly readOnly: boolean;
  /** A volume that Docker makes, for root where the image has no such folder. */
  readonly isRoots?: true;
  /** Where it is written. */
  readonly at: Position;
}

/** `gone` hides what lies below it in another layer. */
export type Entry =
  | {
      readonly kind: 'file';
      readonly text: string;
      readonly executable: boolean;
      readonly origin: string | null;
    }
  | { readonly kind: 'folder'; readonly isNew: boolean }
  | { readonly kind: 'link'; readonly to: string }
  | { readonly kind: 'gone' };

export type Layer = Map<string, Entry>;

export interface ContainerFiles {
  readonly image: ReadonlyMap<string, Entry>;
  readonly mounts: readonly Mount[];
  readonly written: Layer;
  /** Files of this machine that were read in the container. */
  readonly read: Set<string>;
}

/** As the C library names them. */
export type FileErrorCode =
  | 'ENOENT'
  | 'ENOTDIR'
  | 'EISDIR'
  | 'EEXIST'
  | 'EROFS'
  | 'EBUSY'
  | 'ELOOP'
  | 'ENOTEMPTY'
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
  EFBIG: 'file too large',
};

/** Why a file of this machine cannot be read, and a way out. */
type Unreadable = Extract<Opened, { error: string }>;

export class FileError extends Error {
  readonly code: FileErrorCode;
  readonly unreadable: Unreadable | null;
  constructor(code: FileErrorCode, path: string, unreadable: Unreadable | null = null) {
    super(`${code}: ${ERROR_TEXTS[code]}, '${path}'`);
    this.code = code;
    this.unreadable = unreadable;
  }
}

/** Programs of the images, which have no text here: who writes over one finds it executable. */
const PROGRAM = /^\/usr\/local\/bin\/(?:docker-entrypoint\.sh|gosu|(?:redis|valkey)-\w+)$/;

const LINKS_MAX = 40;
const FOLDER: Entry = { kind: 'folder', isNew: false };

function parentsOf(path: string): string[] {
  const parents: string[] = [];
  for (let at = posix.dirname(path); at !== '/'; at = posix.dirname(at)) parents.push(at);
  return parents;
}

function isInside(path: string, folder: string): boolean {
  return folder === '/' || path === folder || path.startsWith(`${folder}/`);
}

/** The innermost mount that the path lies in. */
export function mountOf({ mounts }: ContainerFiles, path: string): Mount | undefined {
  let best: Mount | undefined;
  for (const mount of mounts) {
    if (isInside(path, mount.target) && (best === undefined || mount.target.length >= best.target.length)) {
      best = mount;
    }
  }
  return best;
}

/** Links in a folder that lead out of it lead to nothing in a container. */
export function isWithin(root: string, path: string): boolean {
  try {
    // Node's own way asks for each folder above.
    const real = realpathSync.native(root);
    const found = realpathSync.native(path);
    return found === real || found.startsWith(real.endsWith(sep) ? real : real + sep);
  } catch {
    return false;
  }
}

/** Where the path lies on this machine, or null. */
export function hostPath(mount: Mount, path: string): string | null {
  if (mount.source === null) return null;
  if (path === mount.target) return mount.source;
  const host = join(mount.source, posix.relative(mount.target, path));
  return isWithin(mount.source, host) ? host : null;
}

function mounted(mount: Mount, path: string): Entry | null {
  if (mount.content !== null) {
    return path === mount.target
      ? { kind: 'file', text: mount.content, executable: false, origin: null }
      : null;
  }
  const host = hostPath(mount, path);
  const kind = host === null ? 'missing' : pathKind(host);
  // Docker makes an empty folder of a source that is not there.
  if (kind === 'missing') return path === mount.target ? FOLDER : null;
  return kind === 'folder' ? FOLDER : { kind: 'file', text: '', executable: true, origin: host };
}

function below(files: ContainerFiles, path: string): Entry | null {
  const mount = mountOf(files, path);
  // A volume that starts empty takes what the image has there.
  const isVolume = mount !== undefined && mount.source === null && mount.content === null;
  if (mount !== undefined && !isVolume) return mounted(mount, path);
  const entry = files.image.get(path);
  if (entry !== undefined) return entry.kind === 'gone' ? null : entry;
  const isPoint = files.mounts.some(({ target }) => isInside(target, path));
  return isPoint || path === '/' ? FOLDER : null;
}

/** What is at a path whose folders are no links. */
function entryAt(files: ContainerFiles, path: string): Entry | null {
  const own = files.written.get(path);
  if (own !== undefined) return own.kind === 'gone' ? null : own;
  for (const parent of parentsOf(path)) {
    const entry = files.written.get(parent);
    if (entry?.kind === 'gone' || (entry?.kind === 'folder' && entry.isNew)) return null;
  }
  return below(files, path);
}

/** The path with all links followed; the last part too, unless `keepLast`. It need not exist. */
export function realPath(files: ContainerFiles, path: string, keepLast = false): string {
  let rest = posix
    .normalize(path)
    .split('/')
    .filter((part) => part !== '');
  let done = '/';
  for (let links = 0; rest.length > 0; ) {
    const next = posix.join(done, rest[0]!);
    rest = rest.slice(1);
    const entry = rest.length === 0 && keepLast ? null : entryAt(files, next);
    if (entry?.kind !== 'link') done = next;
    else if (++links > LINKS_MAX) throw new FileError('ELOOP', path);
    else rest = [...posix.resolve(done, entry.to).split('/').filter(Boolean), ...rest];
    if (entry?.kind === 'link') done = '/';
  }
  return done;
}

/** What is at a path, links followed unless `keepLast`; null: nothing. The text of a mounted file is not read yet. */
export function entryOf(files: ContainerFiles, path: string, keepLast = false): Entry | null {
  return entryAt(files, realPath(files, path, keepLast));
}

/** A file as the process reads it. */
export function readFile(files: ContainerFiles, path: string): Extract<Entry, { kind: 'file' }> {
  const entry = entryOf(files, path);
  if (entry === null) throw new FileError('ENOENT', path);
  if (entry.kind !== 'file') throw new FileError('EISDIR', path);
  if (entry.origin === null) return entry;
  files.read.add(entry.origin);
  if (entry.text !== '') return entry;
  const opened = readText(entry.origin);
  if ('error' in opened) throw new FileError('EFBIG', path, opened);
  return { ...entry, text: opened.text };
}

/** The names in a folder, in byte order. */
export function namesIn(files: ContainerFiles, path: string): readonly string[] {
  const folder = realPath(files, path);
  const entry = entryAt(files, folder);
  if (entry === null) throw new FileError('ENOENT', path);
  if (entry.kind !== 'folder') throw new FileError('ENOTDIR', path);
  const names = new Set<string>();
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

function checkWritable(files: ContainerFiles, path: string): void {
  if (mountOf(files, path)?.readOnly) throw new FileError('EROFS', path);
}

function checkFolder(files: ContainerFiles, path: string): void {
  const entry = entryAt(files, posix.dirname(path));
  if (entry === null) throw new FileError('ENOENT', path);
  if (entry.kind !== 'folder') throw new FileError('ENOTDIR', path);
}

/** What is written there goes to the kernel. */
const KERNEL = /^\/(?:dev|proc|sys)\//;

/** Throws where no file can be written. */
export function checkWrite(files: ContainerFiles, path: string): void {
  const real = realPath(files, path);
  checkWritable(files, real);
  if (KERNEL.test(real)) return;
  if (entryAt(files, real)?.kind === 'folder') throw new FileError('EISDIR', path);
  checkFolder(files, real);
}

/** Writes a file; `origin` tells which file of this machine it is a copy of. */
export function writeFile(
  files: ContainerFiles,
  path: string,
  text: string,
  origin: string | null = null,
): void {
  checkWrite(files, path);
  const real = realPath(files, path);
  if (KERNEL.test(real)) return;
  const before = entryAt(files, real);
  const executable = before?.kind === 'file' ? before.executable : PROGRAM.test(real);
  files.written.set(real, { kind: 'file', text, executable, origin });
}

/** A copy of a file of this machine, which is read when somebody asks for it. */
export function placeFile(files: ContainerFiles, path: string, origin: string): void {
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

/** What is mounted can be rewritten, but neither removed nor replaced; inline texts are copied, not mounted. */
export function checkReplaceable(files: ContainerFiles, path: string): void {
  const real = realPath(files, path, true);
  if (files.mounts.some(({ target, content }) => target === real && content === null)) {
    throw new FileError('EBUSY', path);
  }
  checkWritable(files, real);
}

/** Removes a file, a link, or a folder with all that is in it. */
export function remove(files: ContainerFiles, path: string): void {
  const real = realPath(files, path, true);
  if (real === '/') throw new FileError('EBUSY', path);
  if (entryAt(files, real) === null) throw new FileError('ENOENT', path);
  checkReplaceable(files, real);
  for (const known of files.written.keys()) {
    if (known !== real && isInside(known, real)) files.written.delete(known);
  }
  files.written.set(real, { kind: 'gone' });
}
