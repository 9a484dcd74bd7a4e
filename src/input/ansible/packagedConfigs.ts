/** The config files of Linux packages, for tasks that edit one instead of writing it. */
import type { Position } from '../../util/parsing/diagnostic.ts';
import type { HostFile } from './hosts.ts';

/** The lines that tasks look for. The others repeat defaults, or name paths. */
const SERVER_LINES = [
  'bind 127.0.0.1 -::1',
  'protected-mode yes',
  'port 6379',
  '# replicaof <masterip> <masterport>',
  '# masterauth <master-password>',
  '# requirepass foobared',
  'appendonly no',
];
const SENTINEL_LINES = ['port 26379', 'sentinel monitor mymaster 127.0.0.1 6379 2'];

export const isPackagedPath = (path: string): boolean =>
  /^\/etc\/(?:(?:redis|valkey)\/)?(?:redis|valkey|(?:redis-)?sentinel)\.conf$/.test(path);

export const isDebianPath = (path: string): boolean =>
  /^\/etc\/(redis|valkey)\/(?:\1|sentinel)\.conf$/.test(path);

/** The file at a path that no task has written. */
export function existingFile(path: string, at: Position): HostFile {
  if (!isPackagedPath(path)) return { lines: [], at, isPartial: true };
  const lines = path.includes('sentinel') ? SENTINEL_LINES : SERVER_LINES;
  return { lines: lines.map((text) => ({ text, at, isAssumed: true })), at, isPackaged: true };
}
