/** Collects the content of a file, to put it in place later. */
import { closeSync, openSync, readSync, unlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname } from 'node:path';
import { withExampleNames } from '../text/exampleNames.ts';
import { createTemporaryFile, type TemporaryFile, writeAll } from './descriptors.ts';
import { destinationOf, labelOf, writing } from './destination.ts';
import { writeFile, writeToDescriptor } from './writeFiles.ts';

export interface PendingFile {
  write(text: string): void;
  /** Puts the content in place. Until then a regular file is unchanged. */
  commit(): void;
  /** Must always be called. Without `commit` it drops the content. */
  close(): void;
}

const PIECE_BYTES = 1_048_576;

function* piecesOf(descriptor: number): Generator<Uint8Array> {
  const buffer = new Uint8Array(PIECE_BYTES);
  for (let position = 0; ; ) {
    const length = readSync(descriptor, buffer, 0, PIECE_BYTES, position);
    if (length === 0) return;
    position += length;
    yield buffer.subarray(0, length);
  }
}

/** Opens a file without a name, so that nothing is left behind even if the process is killed. */
function openUnnamedFile(preferredFolder: string): number {
  let file: TemporaryFile;
  try {
    file = createTemporaryFile(preferredFolder, 0o600);
  } catch {
    file = createTemporaryFile(tmpdir(), 0o600);
  }
  unlinkSync(file.path);
  return file.descriptor;
}

/** A device or pipe gets each piece at once. `option` is the command-line option that named the file. */
export function openPendingFile(path: string, option?: string): PendingFile {
  const label = labelOf(path, option);
  const destination = destinationOf(path, label);
  if (destination.kind === 'descriptor') {
    const write = (text: string) =>
      writing(label, () => writeToDescriptor(destination.descriptor, withExampleNames(text)));
    return { write, commit: () => {}, close: () => {} };
  }
  const isFile = destination.kind === 'file';
  const descriptor = writing(label, () =>
    isFile ? openUnnamedFile(dirname(destination.path)) : openSync(destination.path, 'w'),
  );
  return {
    write: (text) => writing(label, () => writeAll(descriptor, withExampleNames(text))),
    commit() {
      if (isFile) writeFile(path, piecesOf(descriptor), option);
    },
    close: () => closeSync(descriptor),
  };
}
