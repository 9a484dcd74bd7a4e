/** Finds out how a path can be written, without changing anything. */
import {
  accessSync,
  constants,
  fstatSync,
  lstatSync,
  readlinkSync,
  realpathSync,
  type Stats,
  statSync,
} from 'node:fs';
import { basename, dirname, isAbsolute, join, sep } from 'node:path';
import { isSystemError, writeError } from '../environmentError.ts';

export type OutputDestination =
  /** An open descriptor of this process, such as `/dev/stdout`. Opening it again would truncate its file. */
  | { readonly kind: 'descriptor'; readonly descriptor: number }
  /** A device or FIFO. */
  | { readonly kind: 'stream'; readonly path: string }
  /** A regular file, after following symbolic links. `existing` is null for a new one. */
  | { readonly kind: 'file'; readonly path: string; readonly existing: Stats | null };

const STANDARD_DESCRIPTORS: Readonly<Record<string, number>> = { '/dev/stdout': 1, '/dev/stderr': 2 };

export function outputDescriptorOf(path: string): number | undefined {
  const number = /^\/(?:dev|proc\/self)\/fd\/(\d{1,9})$/.exec(path)?.[1];
  if (number !== undefined) return Number(number);
  return Object.hasOwn(STANDARD_DESCRIPTORS, path) ? STANDARD_DESCRIPTORS[path] : undefined;
}

/** Names a path in a message, with the option that gave it. */
export function labelOf(path: string, option?: string): string {
  const shown = path === '' ? "''" : path;
  return option === undefined ? shown : `${option} ${shown}`;
}

/** Calls `act`, and turns a refusal of the file system into an EnvironmentError that names `label`. */
export function writing<Result>(label: string, act: () => Result): Result {
  try {
    return act();
  } catch (error) {
    throw isSystemError(error) ? writeError(label, error) : error;
  }
}

/** @throws EnvironmentError if the path is known to be unwritable. */
export function destinationOf(path: string, label: string): OutputDestination {
  if (path === '' || path.includes('\0')) throw writeError(label, 'it is not a file name');
  const descriptor = outputDescriptorOf(path);
  if (descriptor !== undefined) {
    writing(label, () => fstatSync(descriptor));
    return { kind: 'descriptor', descriptor };
  }
  return writing(label, () => {
    // This also throws for a loop of links, so the recursion below ends.
    const existing = statIfPresent(path);
    if (existing?.isDirectory() || path.endsWith(sep)) throw writeError(label, 'it is a folder');
    const folder = realpathSync.native(dirname(path));
    if (lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink()) {
      const target = readlinkSync(path);
      // The link of another process's descriptor has a target such as `pipe:[7]`, which is not a path.
      if (existing === null || existing.isFile() || outputDescriptorOf(target) !== undefined)
        return destinationOf(isAbsolute(target) ? target : `${folder}${sep}${target}`, label);
    }
    accessSync(existing === null ? folder : path, constants.W_OK);
    if (existing !== null && !existing.isFile()) return { kind: 'stream', path };
    return { kind: 'file', path: join(folder, basename(path)), existing };
  });
}

/** Null if nothing has this name. Unlike `throwIfNoEntry`, it throws if a part of the path is a file. */
export function statIfPresent(path: string): Stats | null {
  try {
    return statSync(path);
  } catch (error) {
    if (isSystemError(error) && error.code === 'ENOENT') return null;
    throw error;
  }
}
