/** The folder for saved runs. The user has not asked for the default one, so it must never be in the way. */

import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { EnvironmentError, isSystemError } from '../../util/environmentError.ts';
import { assertWritableFolder, makeFolder } from '../../util/files/folders.ts';
import { writeFile } from '../../util/files/writeFiles.ts';
import { pathKind } from '../../util/parsing/readFiles.ts';

export const DEFAULT_RUN_FOLDER = 'found';

/** Git ignores the default folder if we create it. One that exists may hold files of the user. */
export function makeRunFolder(folder: string, option?: string): void {
  const isOurs = folder === DEFAULT_RUN_FOLDER && pathKind(folder) === 'missing';
  makeFolder(folder, option);
  if (isOurs) writeFile(join(folder, '.gitignore'), '*\n');
}

/**
 * A temporary folder stands in for a default one that cannot be written. Null if there is none either.
 * @throws EnvironmentError if any other folder cannot be written.
 */
export function writableRunFolder(folder: string): string | null {
  try {
    assertWritableFolder(folder, '--out');
    return folder;
  } catch (error) {
    if (folder !== DEFAULT_RUN_FOLDER || !(error instanceof EnvironmentError)) throw error;
  }
  try {
    return mkdtempSync(join(tmpdir(), 'sentinelsim-'));
  } catch (error) {
    if (isSystemError(error)) return null;
    throw error;
  }
}
