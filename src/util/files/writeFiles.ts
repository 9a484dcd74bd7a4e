/**
 * Writes every file that sentinelsim produces. A file is replaced by renaming a complete temporary file, so a
 * failure or an interruption leaves the old one. Every error is an EnvironmentError that names the path.
 */

import {
  closeSync,
  fchmodSync,
  fchownSync,
  fstatSync,
  readFileSync,
  renameSync,
  rmSync,
  type Stats,
} from 'node:fs';
import { dirname } from 'node:path';
import { EnvironmentError, isSystemError } from '../environmentError.ts';
import { firstReadOf } from '../firstReads.ts';
import { withExampleNames } from '../text/exampleNames.ts';
import { type Content, createTemporaryFile, writeAll, writeToPath } from './descriptors.ts';
import { destinationOf, labelOf, type OutputDestination, writing } from './destination.ts';

/** A write that is prepared, but has not yet changed its destination. */
interface StagedWrite {
  commit(): void;
  /** Removes the temporary file, if one is left. */
  discard(): void;
}

const hasCode = (error: unknown, ...codes: string[]) => isSystemError(error) && codes.includes(error.code!);
const isDenied = (error: unknown) => hasCode(error, 'EACCES', 'EPERM', 'EROFS', 'EINVAL', 'ENOTSUP');

/** Writes to a descriptor. A reader of stdout or stderr may leave early, as `head` does. */
export function writeToDescriptor(descriptor: number, content: Content): void {
  try {
    writeAll(descriptor, content);
  } catch (error) {
    if (descriptor > 2 || !hasCode(error, 'EPIPE', 'ECONNRESET')) throw error;
  }
}

function copyOwnerAndMode(descriptor: number, { uid, gid, mode }: Stats): void {
  const own = fstatSync(descriptor);
  if (own.uid !== uid || own.gid !== gid) fchownSync(descriptor, uid, gid);
  if (own.mode !== mode) fchmodSync(descriptor, mode & 0o7777);
}

/** Null if the folder takes no new file, or if a new file could not have the owner of the existing one. */
function createReplacement(path: string, existing: Stats | null) {
  if (existing === null) return createTemporaryFile(dirname(path));
  // Renaming would separate the file from its other hard links.
  if (existing.nlink > 1) return null;
  let temporary = null;
  try {
    temporary = createTemporaryFile(dirname(path), 0o600);
    copyOwnerAndMode(temporary.descriptor, existing);
    return temporary;
  } catch (error) {
    if (temporary !== null) {
      closeSync(temporary.descriptor);
      rmSync(temporary.path);
    }
    if (isDenied(error)) return null;
    throw error;
  }
}

/** Overwrites a file that cannot be replaced, and puts its old content back if that fails. */
function overwrite(path: string, content: Content): void {
  const before = readIfAllowed(path);
  try {
    writeToPath(path, 'w', content);
  } catch (error) {
    if (before !== null) writeToPath(path, 'w', before);
    throw error;
  }
}

function readIfAllowed(path: string): Uint8Array | null {
  try {
    return readFileSync(path);
  } catch {
    return null;
  }
}

function stage(destination: OutputDestination, content: Content): StagedWrite {
  const direct = (commit: () => void) => ({ commit, discard: () => {} });
  if (destination.kind === 'descriptor')
    return direct(() => writeToDescriptor(destination.descriptor, content));
  const { path } = destination;
  if (destination.kind === 'stream') return direct(() => writeToPath(path, 'w', content));
  const temporary = createReplacement(path, destination.existing);
  if (temporary === null) return direct(() => overwrite(path, content));
  const discard = () => rmSync(temporary.path, { force: true });
  try {
    try {
      writeAll(temporary.descriptor, content);
    } finally {
      closeSync(temporary.descriptor);
    }
  } catch (error) {
    discard();
    throw error;
  }
  const commit = () => {
    try {
      renameSync(temporary.path, path);
    } catch (error) {
      // A file that is mounted into a container cannot be replaced.
      if (destination.existing === null || !hasCode(error, 'EBUSY', 'EXDEV', 'EPERM')) throw error;
      overwrite(path, readFileSync(temporary.path));
    }
  };
  return { commit, discard };
}

/** Writes one file whose name is ours; one that the user names goes through `outputFiles.ts`. `option` is for messages. */
export function writeFile(path: string, content: Content, option?: string): void {
  const label = labelOf(path, option);
  const portable = typeof content === 'string' ? withExampleNames(content) : content;
  const staged = writing(label, () => stage(destinationOf(path, label), portable));
  try {
    writing(label, staged.commit);
  } finally {
    staged.discard();
  }
}

function assertUnchanged(path: string): void {
  const first = firstReadOf(path);
  if (first !== undefined && !writing(path, () => readFileSync(path)).equals(first))
    throw new EnvironmentError(`${path} has changed since it was read\nFix: Run the command again.`);
}

/** Changes all of these existing files, or none. The error says which it was. */
export function replaceFiles(files: readonly { readonly path: string; readonly content: Content }[]): void {
  const staged: (StagedWrite & { readonly path: string; readonly before: Uint8Array })[] = [];
  let committed = 0;
  try {
    for (const { path, content } of files)
      writing(path, () => {
        const destination = destinationOf(path, path);
        staged.push({ path, before: readFileSync(path), ...stage(destination, content) });
      });
    for (const { path } of staged) assertUnchanged(path);
    for (const { path, commit } of staged) {
      writing(path, commit);
      committed++;
    }
  } catch (error) {
    // Discarding comes first, because it frees the space that restoring needs.
    for (const { discard } of staged) discard();
    const changed = staged.slice(0, committed).filter(({ path, before }) => !restore(path, before));
    if (!(error instanceof EnvironmentError)) throw error;
    const outcome =
      changed.length === 0
        ? 'No files were changed.'
        : `These files were changed and cannot be restored: ${changed.map(({ path }) => path).join(', ')}`;
    throw new EnvironmentError(`${error.message}\n${outcome}`, { cause: error.cause });
  }
  for (const { discard } of staged) discard();
}

function restore(path: string, content: Uint8Array): boolean {
  try {
    writeFile(path, content);
    return true;
  } catch {
    return false;
  }
}

/** Appends to a journal whose reader ignores an incomplete last line. */
export function appendToFile(path: string, text: string): void {
  writing(path, () => writeToPath(path, 'a', text));
}

/** Throws now what writing the file would throw after a long run. */
export function assertWritableFile(path: string, option?: string): void {
  const label = labelOf(path, option);
  const destination = destinationOf(path, label);
  if (destination.kind === 'file') writing(label, () => stage(destination, '\n').discard());
}
