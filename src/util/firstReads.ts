/** What has been read: no output may replace an input, and a command that edits files works on one state of them. */
import { resolve } from 'node:path';

export const readPaths = new Set<string>();
let bytesByPath: Map<string, Uint8Array> | null = null;

/** During `work`, a file is read from disk only once, and `replaceFiles` refuses one that has changed since. */
export async function withFirstReads<Result>(work: () => Promise<Result>): Promise<Result> {
  bytesByPath = new Map();
  try {
    return await work();
  } finally {
    bytesByPath = null;
  }
}

export const firstReadOf = (path: string): Uint8Array | undefined => bytesByPath?.get(resolve(path));

export function rememberRead(path: string, bytes: Uint8Array): Uint8Array {
  readPaths.add(resolve(path));
  bytesByPath?.set(resolve(path), bytes);
  return bytes;
}
