/** Classifies and resolves the paths in compose files. */
import { homedir } from 'node:os';
import { isAbsolute, join } from 'node:path';

const WINDOWS_DRIVE = /^[A-Za-z]:/;

/** Whether a path is an absolute Windows path, such as `C:\data` or `\\server\share`. */
function isWindowsAbsolute(path: string): boolean {
  return WINDOWS_DRIVE.test(path) || path.startsWith('\\\\');
}

/** Whether the source of a short-syntax volume is a host path rather than a volume name. */
export function isHostPath(source: string): boolean {
  return /^[./~]/.test(source) || isWindowsAbsolute(source);
}

/** Resolves a path relative to `folder`, expanding `~`. */
export function resolveComposePath(folder: string, path: string): string {
  if (isWindowsAbsolute(path)) return path;
  const [from, rest] = /^~(?=$|[/\\])/.test(path) ? [homedir(), path.slice(1)] : [folder, path];
  const normalized = rest.replaceAll('\\', '/').replace(/\/+$/, '');
  return isAbsolute(path) ? normalized || '/' : join(from, normalized);
}

/** Whether a path is a remote reference, such as `https://...`, `git@...` or `docker-image://...`. */
export function isRemote(path: string): boolean {
  return /^(?:[a-z][a-z0-9+-]*:\/\/|git@|github\.com\/)/i.test(path);
}
