/** Paths as they are written in compose files. */
import { homedir } from 'node:os';
import { isAbsolute, join } from 'node:path';

const WINDOWS_DRIVE = /^[A-Za-z]:/;

/** `C:\data`, `\\server\share`. */
function isWindowsAbsolute(path: string): boolean {
  return WINDOWS_DRIVE.test(path) || path.startsWith('\\\\');
}

/** In the short form of a volume: a path on this machine, not the name of a volume. */
export function isPath(source: string): boolean {
  return /^[./~]/.test(source) || isWindowsAbsolute(source);
}

/** Where a path leads that is written relative to `folder`. */
export function pathFrom(folder: string, path: string): string {
  if (isWindowsAbsolute(path)) return path;
  const [from, rest] = /^~(?=$|[/\\])/.test(path) ? [homedir(), path.slice(1)] : [folder, path];
  const written = rest.replaceAll('\\', '/').replace(/\/+$/, '');
  return isAbsolute(path) ? written || '/' : join(from, written);
}

/** `https://...`, `git@...`, `docker-image://...`: nothing on this machine. */
export function isRemote(path: string): boolean {
  return /^(?:[a-z][a-z0-9+-]*:\/\/|git@|github\.com\/)/i.test(path);
}
