/** Browser shim for the part of node:path that the deployment loaders use. Supports POSIX paths only. */

export const sep = '/';

function normalize(path: string): string {
  const isRooted = path.startsWith('/');
  const parts: string[] = [];
  for (const part of path.split('/')) {
    if (part === '' || part === '.') continue;
    if (part === '..' && parts.length > 0 && parts.at(-1) !== '..') parts.pop();
    else if (part !== '..' || !isRooted) parts.push(part);
  }
  const text = parts.join('/');
  if (isRooted) return `/${text}`;
  return text === '' ? '.' : text;
}

export const isAbsolute = (path: string) => path.startsWith('/');
export const join = (...paths: string[]) => normalize(paths.filter((path) => path !== '').join('/'));

export function resolve(...paths: string[]): string {
  const start = paths.findLastIndex(isAbsolute);
  const text = paths.slice(Math.max(0, start)).join('/');
  return normalize(start < 0 ? `/${text}` : text);
}

export function dirname(path: string): string {
  const at = path.replace(/\/+$/, '').lastIndexOf('/');
  if (at < 0) return isAbsolute(path) ? '/' : '.';
  return at === 0 ? '/' : path.slice(0, at);
}

export function basename(path: string, suffix = ''): string {
  const name = path.replace(/\/+$/, '').split('/').at(-1) ?? '';
  return suffix !== '' && name !== suffix && name.endsWith(suffix) ? name.slice(0, -suffix.length) : name;
}

export function extname(path: string): string {
  const name = basename(path);
  const at = name.lastIndexOf('.');
  return at <= 0 ? '' : name.slice(at);
}

export function relative(from: string, to: string): string {
  const [start, end] = [from, to].map((path) => resolve(path).split('/').filter(Boolean)) as [
    string[],
    string[],
  ];
  let shared = 0;
  while (shared < start.length && start[shared] === end[shared]) shared++;
  return [...start.slice(shared).map(() => '..'), ...end.slice(shared)].join('/');
}

export const posix = { sep, normalize, isAbsolute, join, resolve, dirname, basename, extname, relative };
