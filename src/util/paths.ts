/** Compares paths of this computer. */
import { realpathSync } from 'node:fs';
import { resolve, sep } from 'node:path';

/** Also true of the folder itself. Symbolic links are not followed. */
export function isWithin(path: string, folder: string): boolean {
  const root = resolve(folder);
  return `${resolve(path)}${sep}`.startsWith(root.endsWith(sep) ? root : `${root}${sep}`);
}

/** A path that does not exist is returned as it is. */
export function realPathOf(path: string): string {
  try {
    return realpathSync.native(path);
  } catch {
    return path;
  }
}
