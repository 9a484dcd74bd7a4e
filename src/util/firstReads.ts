/** What has been read: no output may replace an input, and a command that edits files works on one state of them. */
import { resolve } from 'node:path';

export const readPaths = new Set<string>();
let listener: ((path: string) => void) | null = null;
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

export function rememberBytes(path: string, bytes: Uint8Array): void {
  bytesByPath?.set(resolve(path), bytes);
}

export function onInputRead(check: typeof listener): void {
  listener = check;
}

/** Also for what another thread or process has read. Throws if an output option names the file. */
export function rememberInput(path: string): void {
  readPaths.add(resolve(path));
  listener?.(path);
}

/** What a worker has read since the last call, for the main thread. */
export function takeReadPaths(): string[] {
  const paths = [...readPaths];
  readPaths.clear();
  return paths;
}
