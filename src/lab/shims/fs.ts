/**
 * Browser shim for the part of node:fs that the deployment loaders use. Serves the dropped files from memory.
 */
import { resolve } from './path.ts';

/** A global, because the shell's bundle has its own copy of this module. */
const shared = globalThis as {
  sentinelsimDropped?: ReadonlyMap<string, Uint8Array>;
  sentinelsimMissing?: Set<string>;
};
const files = () => shared.sentinelsimDropped ?? new Map<string, Uint8Array>();

/** Replaces all files with the given contents, keyed by path. Folders are implied by the paths. */
export function mount(all: ReadonlyMap<string, Uint8Array>): void {
  shared.sentinelsimDropped = new Map([...all].map(([path, bytes]) => [resolve(path), bytes]));
  shared.sentinelsimMissing = new Set();
}

/** The paths that a reader has looked for in vain since then. */
export const missingPaths = (): string[] => [...(shared.sentinelsimMissing ?? [])];

const withTrailingSlash = (path: string) => (path === '/' ? '/' : `${path}/`);
const isFolder = (path: string) =>
  [...files().keys()].some((file) => file.startsWith(withTrailingSlash(path)));

function notFoundError(path: string): Error {
  shared.sentinelsimMissing?.add(resolve(path));
  return Object.assign(new Error(`no such file: ${path}`), { code: 'ENOENT' });
}

export function existsSync(path: string): boolean {
  const absolute = resolve(path);
  return files().has(absolute) || isFolder(absolute);
}

export function statSync(path: string) {
  const absolute = resolve(path);
  const bytes = files().get(absolute);
  if (bytes === undefined && !isFolder(absolute)) throw notFoundError(path);
  return {
    isFile: () => bytes !== undefined,
    isDirectory: () => bytes === undefined,
    size: bytes?.length ?? 0,
    mode: 0o755,
  };
}

export function readFileSync(path: string): Uint8Array {
  const bytes = files().get(resolve(path));
  if (bytes === undefined) throw notFoundError(path);
  return bytes;
}

export function readdirSync(path: string): string[] {
  const prefix = withTrailingSlash(resolve(path));
  const names = [...files().keys()].flatMap((file) =>
    file.startsWith(prefix) ? [file.slice(prefix.length).split('/')[0]!] : [],
  );
  if (names.length === 0) throw notFoundError(path);
  return [...new Set(names)];
}

export const realpathSync = { native: (path: string) => resolve(path) };
