/** Reads standard input or another pipe to its end. */
import { readSync } from 'node:fs';
import { LIMITS } from '../util/limits.ts';
import { decodeText } from '../util/parsing/decodeText.ts';
import { UsageError } from './usageError.ts';

const CHUNK_BYTES = 65_536;
const RETRY_MS = 20;

export function readStream(
  descriptor: number,
  emptyHint = 'Pipe or paste logs into it.',
): { readonly path: string; readonly text: string } {
  const path = descriptor === 0 ? 'stdin' : `pipe-${descriptor}`;
  const chunks: Buffer[] = [];
  const buffer = Buffer.alloc(CHUNK_BYTES);
  let total = 0;
  for (let length = readChunk(descriptor, buffer); length > 0; length = readChunk(descriptor, buffer)) {
    total += length;
    if (total > LIMITS.logBytes)
      throw new UsageError(
        `error: ${path} is larger than ${LIMITS.logBytes / 1_048_576} MiB. Pass only the time of the incident.`,
      );
    chunks.push(Buffer.from(buffer.subarray(0, length)));
  }
  const text = decodeText(Buffer.concat(chunks));
  if (text.trim() === '') throw new UsageError(`error: ${path} is empty. ${emptyHint}`);
  return { path, text };
}

/** Waits for input, also if the pipe or terminal is in non-blocking mode. 0 at the end. */
function readChunk(descriptor: number, buffer: Buffer): number {
  for (;;) {
    try {
      return readSync(descriptor, buffer);
    } catch (error) {
      const { code, message } = error as NodeJS.ErrnoException;
      if (code === 'EOF') return 0;
      if (code !== 'EAGAIN') throw new UsageError(`error: cannot read the input: ${message}`);
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, RETRY_MS);
    }
  }
}
