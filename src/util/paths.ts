/** Compares paths of this computer. */

import { realpathSync } from 'node:fs';
import { resolve, sep } from 'node:path';
import { recorded } from './recordedReads.ts';

/** Also true of the folder itself. Symbolic links are not followed. */
export function isWithin(path: string, folder: string): boolean {
  const root = resolve(folder);
  return `${resolve(path)}${sep}`.startsWith(root.endsWith(sep) ? root : `${root}${sep}`);
}

/** A path that does not exist is returned as it is. */
export const realPathOf = recorded('real-path', (path: string): string => {
  try {
    // Node's JavaScript version makes a system call for each parent folder.
    return realpathSync.native(path);
  } catch {
    return path;
  }
});
