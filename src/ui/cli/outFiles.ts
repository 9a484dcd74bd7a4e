/** Where options say that something is to be written. */
import { accessSync, constants, existsSync, openSync, statSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { UsageError } from './usageError.ts';

function refuse(option: string, path: string, error: unknown): never {
  throw new UsageError(`error: cannot write ${option} ${path}: ${(error as Error).message}`);
}

/** Opens the file; null without a path. */
export function openFile(option: string, path: string | undefined): number | null {
  try {
    return path === undefined ? null : openSync(path, 'w');
  } catch (error) {
    return refuse(option, path!, error);
  }
}

/** Complains now rather than after a long search about a folder that cannot be written. */
export function checkFolder(option: string, folder: string): void {
  try {
    const isThere = existsSync(folder);
    if (isThere && !statSync(folder).isDirectory()) throw new Error('it is a file');
    accessSync(isThere ? folder : dirname(resolve(folder)), constants.W_OK);
  } catch (error) {
    refuse(option, folder, error);
  }
}
