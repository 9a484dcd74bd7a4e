/** The ACL names of commands, and their categories in Redis 7.0.15. */

import type { Request } from '../commands.ts';
import { lookUp } from '../lookUp.ts';

/** Omits `@fast` and `@slow`. Every command that is not fast is slow. */
const CATEGORIES: Readonly<Record<string, string>> = {
  ping: 'fast connection',
  auth: 'fast connection',
  info: 'dangerous',
  role: 'admin fast dangerous',
  get: 'read string fast',
  set: 'write string',
  del: 'keyspace write',
  rpush: 'write list fast',
  lpop: 'write list fast',
  blpop: 'write list blocking',
  dbsize: 'keyspace read fast',
  flushall: 'keyspace write dangerous',
  wait: 'connection',
  publish: 'pubsub fast',
  subscribe: 'pubsub',
  psubscribe: 'pubsub',
  multi: 'fast transaction',
  exec: 'transaction',
  discard: 'fast transaction',
  client: 'admin dangerous connection',
  'client|setname': 'connection',
  script: 'scripting',
};

/** The categories of the other simulated commands, such as REPLICAOF, CONFIG and PSYNC. */
const ADMINISTRATION = 'admin dangerous';

const ALL_CATEGORIES: ReadonlySet<string> = new Set([
  ...['all', 'keyspace', 'read', 'write', 'set', 'sortedset', 'list', 'hash', 'string', 'bitmap'],
  ...['hyperloglog', 'geo', 'stream', 'pubsub', 'admin', 'fast', 'slow', 'blocking', 'dangerous'],
  ...['connection', 'transaction', 'scripting'],
]);

export function isCategory(word: string): boolean {
  return ALL_CATEGORIES.has(word);
}

/** The ACL name of a request, such as `config|rewrite` or `set`. */
export function commandName(request: Request): string {
  switch (request.kind) {
    case 'REPLICAOF':
      return request.word.toLowerCase();
    case 'DEBUG SLEEP':
    case 'DEBUG POPULATE':
      return 'debug';
    case 'IS-MASTER-DOWN-BY-ADDR':
      return 'sentinel|is-master-down-by-addr';
    case 'SENTINEL':
      return `sentinel|${(request.words[0] ?? '').toLowerCase()}`;
    default:
      return request.kind.toLowerCase().replace(' ', '|');
  }
}

/** The categories of a command that has a typed request. */
export function categoriesOf(name: string): string[] {
  return (lookUp(CATEGORIES, name) ?? lookUp(CATEGORIES, name.split('|')[0]!) ?? ADMINISTRATION).split(' ');
}

/** `target` is a category with its `@`, a command with all its subcommands, or one subcommand. */
export function isMeant(target: string, name: string, categories: readonly string[]): boolean {
  if (target === '@slow') return !categories.includes('fast');
  if (target.startsWith('@')) return target === '@all' || categories.includes(target.slice(1));
  return target === name || name.startsWith(`${target}|`);
}
