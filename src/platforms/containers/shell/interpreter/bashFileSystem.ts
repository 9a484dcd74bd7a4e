/** Adapts a container's files to the file system interface of just-bash's tools. */

import { posix } from 'node:path';
import type { FsStat, IFileSystem } from 'just-bash/browser';
import { encodeVerbatim } from '../../../../util/text/rawBytes.ts';
import {
  type ContainerFiles,
  checkReplaceable,
  copyPath,
  entryOf,
  FileError,
  listNames,
  makeFolder,
  makeLink,
  readFile,
  realPath,
  removePath,
  setExecutable,
  writeFile,
} from '../../containerFiles.ts';

/** All files have this fixed timestamp, so that a run depends only on their contents. */
const EPOCH = new Date(0);

/** Reads a file's text. Null if the file is binary or too large. */
function readText(files: ContainerFiles, path: string): string | null {
  try {
    return readFile(files, path).text;
  } catch (error) {
    if (error instanceof FileError && error.unreadable !== null) return null;
    throw error;
  }
}

function statOf(files: ContainerFiles, path: string, keepLast: boolean): FsStat {
  const entry = entryOf(files, path, keepLast);
  if (entry === null || entry.kind === 'gone') throw new FileError('ENOENT', path);
  const isFile = entry.kind === 'file';
  return {
    isFile,
    isDirectory: entry.kind === 'folder',
    isSymbolicLink: entry.kind === 'link',
    mode: isFile && !entry.executable ? 0o644 : 0o755,
    size: isFile ? (readText(files, path)?.length ?? 1) : 0,
    mtime: EPOCH,
    // The shell's `cp` refuses to overwrite a file that has no `identity`, so the real path serves as one.
    identity: realPath(files, path, keepLast),
  };
}

export const PROGRAM_STAT: FsStat = {
  isFile: true,
  isDirectory: false,
  isSymbolicLink: false,
  mode: 0o755,
  size: 0,
  mtime: EPOCH,
};

/** The folder in which the in-memory shell looks for its own commands. */
const SHELL_BIN = '/usr/bin';
const BIN_FOLDERS = [
  SHELL_BIN,
  '/usr/local/bin',
  '/usr/sbin',
  '/bin',
  '/sbin',
  '/opt/bitnami/redis/bin',
  '/opt/bitnami/valkey/bin',
  '/opt/bitnami/redis-sentinel/bin',
  '/opt/bitnami/valkey-sentinel/bin',
];

function isProgram(files: ContainerFiles, path: string): boolean {
  return BIN_FOLDERS.includes(posix.dirname(path)) && entryOf(files, path) === null;
}

/**
 * A stub script for a program file: it calls the shell command of the same name, or fails with `command not
 * found` for an unknown program.
 */
function stubScript(name: string, isKnown: boolean): string {
  return isKnown
    ? `#!/bin/sh\n${SHELL_BIN}/${name} "$@"\n`
    : `#!/bin/sh\necho '${name}: command not found' >&2\nexit 127\n`;
}

/**
 * Reads a file. A binary file whose name has no extension counts as a program and is replaced by a stub
 * script.
 */
function readTextOrStub(files: ContainerFiles, path: string, hasProgram: (name: string) => boolean): string {
  const name = posix.basename(path);
  const text = readText(files, path);
  const isProgram = /^[\w-]+$/.test(name) && (text === null || text.startsWith('\x7fELF'));
  return isProgram ? stubScript(name, hasProgram(name)) : readFile(files, path).text;
}

/** Creates the shell's file system. `hasProgram` recognises the shell's commands, which have no files. `withFiles` runs each operation. */
export function createBashFileSystem(
  files: ContainerFiles,
  hasProgram: (name: string) => boolean,
  withFiles: <Result>(use: () => Result) => Promise<Result>,
): IFileSystem {
  const operation =
    <Args extends unknown[], Result>(run: (...args: Args) => Result) =>
    (...args: Args) =>
      withFiles(() => run(...args));
  const isKnown = (path: string) => isProgram(files, path) && hasProgram(posix.basename(path));
  const stat = (path: string, keepLast: boolean) =>
    isKnown(path) ? PROGRAM_STAT : statOf(files, path, keepLast);
  return {
    // A shell command called by another path, such as `/bin/cat`, reads as a stub script that calls it in
    // /usr/bin.
    readFile: operation((path) =>
      isKnown(path) ? stubScript(posix.basename(path), true) : readTextOrStub(files, path, hasProgram),
    ),
    readFileBuffer: operation((path) => encodeVerbatim(readFile(files, path).text)),
    writeFile: operation((path, content) => writeFile(files, path, String(content))),
    appendFile: operation((path, content) => {
      const before = entryOf(files, path)?.kind === 'file' ? readFile(files, path).text : '';
      writeFile(files, path, before + String(content));
    }),
    exists: operation((path) => entryOf(files, path) !== null || isKnown(path)),
    stat: operation((path) => stat(path, false)),
    lstat: operation((path) => stat(path, true)),
    mkdir: operation((path, options) => makeFolder(files, path, options?.recursive)),
    readdir: operation((path) => [...listNames(files, path)]),
    rm: operation((path, options) => {
      const entry = entryOf(files, path, true);
      if (entry === null && options?.force) return;
      if (entry?.kind === 'folder' && !options?.recursive && listNames(files, path).length > 0) {
        throw new FileError('ENOTEMPTY', path);
      }
      removePath(files, path);
    }),
    cp: operation((from, to) => copyPath(files, from, files, to)),
    mv: operation((from, to) => {
      checkReplaceable(files, from);
      if (entryOf(files, to) !== null) checkReplaceable(files, to);
      copyPath(files, from, files, to);
      removePath(files, from);
    }),
    resolvePath: (base, path) => posix.resolve(base, path),
    // No list of all paths is needed: the shell then expands globs by reading one folder at a time.
    getAllPaths: () => [],
    chmod: operation((path, mode) => setExecutable(files, path, (mode & 0o111) !== 0)),
    symlink: operation((to, path) => makeLink(files, to, path)),
    link: operation((from, to) => copyPath(files, from, files, to)),
    readlink: operation((path) => {
      const entry = entryOf(files, path, true);
      if (entry?.kind !== 'link') throw new FileError('ENOENT', path);
      return entry.to;
    }),
    realpath: operation((path) => {
      if (entryOf(files, path) === null) throw new FileError('ENOENT', path);
      return realPath(files, path);
    }),
    utimes: operation((path) => {
      if (entryOf(files, path) === null) writeFile(files, path, '');
    }),
  };
}
