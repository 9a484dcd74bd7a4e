/** Opens and validates the output files and folders given in options. */
import { accessSync, constants, existsSync, openSync, statSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { UsageError } from './usageError.ts';

function throwWriteError(option: string, path: string, error: unknown): never {
  throw new UsageError(`error: cannot write ${option} ${path}: ${(error as Error).message}`);
}

/** Opens the file for writing and returns its descriptor. Null if no path was given. */
export function openOutputFile(option: string, path: string | undefined): number | null {
  try {
    return path === undefined ? null : openSync(path, 'w');
  } catch (error) {
    return throwWriteError(option, path!, error);
  }
}

/**
 * Throws a UsageError if the folder cannot be written, so that a long search does not fail at the very end.
 */
export function assertWritableFolder(option: string, folder: string): void {
  try {
    const exists = existsSync(folder);
    if (exists && !statSync(folder).isDirectory()) throw new Error('it is a file');
    accessSync(exists ? folder : dirname(resolve(folder)), constants.W_OK);
  } catch (error) {
    throwWriteError(option, folder, error);
  }
}
