/** What the arguments of a Redis command stand for, as far as a report needs it. */

import { isCategory } from '../../../models/acl/commands.ts';
import { directiveNames } from '../../../models/redis/config/directives.ts';
import { DIRECTIVES_BY_VERSION } from '../../../models/redis/config/versionedDirectives.ts';
import { commandSpecs } from '../../../models/redis/syntax/commandSpecs.ts';
import { MODULE_COMMAND, NEWER_COMMANDS } from '../../../models/redis/syntax/newerCommands.ts';
import { lazy } from '../../util/memoize.ts';
import { editDistance } from '../../util/text/editDistance.ts';
import { SENTINEL_SETTINGS } from './shownSetting.ts';

/**
 * The arguments by command or subcommand: first the positional ones, then each keyword with those that follow it.
 * `<names>`, `<rules>` and `<settings>` take all remaining words, and `<text>` is never shown. A command without a
 * row shows its keys, if it has any.
 */
export const COMMAND_SYNTAX: Readonly<Record<string, string>> = {
  'acl deluser': '<names>',
  'acl dryrun': '<name>',
  'acl getuser': '<name>',
  'acl log': '<number> reset',
  'acl setuser': '<name> <rules>',
  auth: '<name> <text>',
  bgsave: 'schedule',
  'client kill':
    'id <number> addr <name> laddr <name> user <name> maxage <number> type skipme yes no normal master replica slave pubsub',
  'client list': 'type normal master replica slave pubsub',
  'client no-evict': 'on off',
  'client pause': '<number> write all',
  'client setname': '<name>',
  'client unblock': '<number> timeout error',
  'config set': '<settings>',
  debug: 'reload nosave jmap segfault panic oom restart crash-and-recover change-repl-id loadaof',
  'debug populate': '<number> <name> <number>',
  'debug set-active-expire': '<number>',
  'debug sleep': '<number>',
  failover: 'to <name> <number> timeout <number> force abort',
  flushall: 'sync async',
  flushdb: 'sync async',
  hello: '<number> auth <name> <text> setname <name>',
  info: 'server clients memory persistence stats replication cpu commandstats latencystats errorstats keyspace sentinel modules all everything default',
  keys: '<name>',
  migrate:
    '<name> <number> <name> <number> <number> copy replace auth <text> auth2 <name> <text> keys <names>',
  psubscribe: '<names>',
  publish: '<name> <text>',
  replicaof: '<name> <number> no one',
  scan: '<number> match <name> count <number>',
  select: '<number>',
  sentinel: 'masters primaries myid flushconfig help pending-scripts debug',
  'sentinel ckquorum': '<name>',
  'sentinel config': 'get set <settings>',
  'sentinel failover': '<name> coordinated',
  'sentinel get-master-addr-by-name': '<name>',
  'sentinel get-primary-addr-by-name': '<name>',
  'sentinel info-cache': '<names>',
  'sentinel is-master-down-by-addr': '<name> <number> <number> <name>',
  'sentinel master': '<name>',
  'sentinel monitor': '<name> <name> <number> <number>',
  'sentinel primary': '<name>',
  'sentinel remove': '<name>',
  'sentinel replicas': '<name>',
  'sentinel reset': '<name>',
  'sentinel sentinels': '<name>',
  'sentinel set': '<name> <settings>',
  'sentinel simulate-failure': 'crash-after-election crash-after-promotion help',
  'sentinel slaves': '<name>',
  shutdown: 'save nosave now force abort',
  slaveof: '<name> <number> no one',
  'slowlog get': '<number>',
  subscribe: '<names>',
  swapdb: '<number> <number>',
  wait: '<number> <number>',
  waitaof: '<number> <number> <number>',
};

const ACL_WORDS = `on off nopass resetpass reset allkeys resetkeys allchannels resetchannels allcommands nocommands
  clearselectors sanitize-payload skip-sanitize-payload`;

const redisWords: () => ReadonlySet<string> = lazy(() => {
  const tables: string[] = [
    ...commandSpecs().keys(),
    ...NEWER_COMMANDS.map((row) => row.words),
    ...Object.entries(COMMAND_SYNTAX).flat(),
    ...directiveNames(),
    ...DIRECTIVES_BY_VERSION.map((row) => row.words),
    ...Object.keys(SENTINEL_SETTINGS),
    ACL_WORDS,
  ];
  return new Set(tables.flatMap((text) => text.split(/[\s|]+/)).filter((word) => !word.startsWith('<')));
});

/** Whether it is a command, a keyword, the name of a setting or an ACL category, in any case. */
export function isRedisWord(word: string): boolean {
  const lower: string = word.toLowerCase();
  if (MODULE_COMMAND.test(lower)) return /^\w+\.[a-z_]+$/.test(lower);
  return redisWords().has(lower) || (lower.startsWith('@') && isCategory(lower.slice(1)));
}

/** Most short words are near one of the many commands, so a short typo counts only in capitals. */
const MAY_BE_TYPO = /^(?:[A-Z]{3,5}|[A-Za-z-]{6,40})$/;

/** Whether it is one edit away from a word of Redis. */
export function isRedisTypo(word: string): boolean {
  const lower: string = word.toLowerCase();
  if (!MAY_BE_TYPO.test(word)) return false;
  return [...redisWords()].some(
    (each) => Math.abs(each.length - lower.length) <= 1 && editDistance(lower, each) === 1,
  );
}
