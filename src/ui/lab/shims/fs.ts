/** node:fs as far as the readers of deployments use it, for the page: files that were dropped there, in memory. */
import { resolve } from './path.ts';

let files: ReadonlyMap<string, Uint8Array> = new Map();

/** Path → content; folders are what paths have above them. */
export function mount(all: ReadonlyMap<string, Uint8Array>): void {
  files = new Map([...all].map(([path, bytes]) => [resolve(path), bytes]));
}

const above = (path: string) => (path === '/' ? '/' : `${path}/`);
const isFolder = (path: string) => [...files.keys()].some((file) => file.startsWith(above(path)));

function missing(path: string): Error {
  return Object.assign(new Error(`no such file: ${path}`), { code: 'ENOENT' });
}

export function existsSync(path: string): boolean {
  const whole = resolve(path);
  return files.has(whole) || isFolder(whole);
}

export function statSync(path: string) {
  const whole = resolve(path);
  const bytes = files.get(whole);
  if (bytes === undefined && !isFolder(whole)) throw missing(path);
  return {
    isFile: () => bytes !== undefined,
    isDirectory: () => bytes === undefined,
    size: bytes?.length ?? 0,
    mode: 0o755,
  };
}

export function readFileSync(path: string): Uint8Array {
  const bytes = files.get(resolve(path));
  if (bytes === undefined) throw missing(path);
  return bytes;
}

export function readdirSync(path: string): string[] {
  const start = above(resolve(path));
  const names = [...files.keys()].flatMap((file) =>
    file.startsWith(start) ? [file.slice(start.length).split('/')[0]!] : [],
  );
  if (names.length === 0) throw missing(path);
  return [...new Set(names)];
}

export const realpathSync = { native: (path: string) => resolve(path) };
