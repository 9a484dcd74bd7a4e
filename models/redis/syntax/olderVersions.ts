/** The commands and options of Redis 7.0 that earlier versions lack. Every version of Valkey has them all. */
import { errorReply, type Reply } from '../../commands.ts';
import { SYNTAX } from '../../replies.ts';
import type { ServerTraits } from '../../serverTraits.ts';
import { hasSince, isAtLeast, newerCommandSince } from './newerCommands.ts';

/** By the series that introduced them. A subcommand is not listed if it is as old as its command. */
const COMMANDS_BY_SERIES: Readonly<Record<string, string>> = {
  '3.0': 'asking cluster readonly readwrite restore-asking wait client|pause',
  '3.2': `bitfield geoadd geodist geohash geopos georadius georadius_ro georadiusbymember georadiusbymember_ro hstrlen
    touch client|reply script|debug sentinel|info-cache sentinel|simulate-failure`,
  '4.0': 'memory module swapdb unlink object|freq',
  '5.0': `bzpopmax bzpopmin lolwut replicaof xack xadd xclaim xdel xgroup xinfo xlen xpending xrange xread xreadgroup
    xrevrange xsetid xtrim zpopmax zpopmin client|id client|unblock sentinel|replicas`,
  '6.0': 'acl bitfield_ro hello lpos client|caching client|getredir client|tracking',
  '6.2': `blmove copy failover geosearch geosearchstore getdel getex hrandfield lmove reset smismember xautoclaim zdiff
    zdiffstore zinter zmscore zrandmember zrangestore zunion client|info client|trackinginfo client|unpause
    sentinel|config sentinel|myid xgroup|createconsumer`,
  '7.0': `blmpop bzmpop eval_ro evalsha_ro expiretime fcall fcall_ro function lcs lmpop pexpiretime sintercard sort_ro
    spublish ssubscribe sunsubscribe zintercard zmpop acl|dryrun client|no-evict command|docs command|getkeysandflags
    command|list latency|histogram module|loadex pubsub|shardchannels pubsub|shardnumsub sentinel|debug`,
};

const SERIES_BY_COMMAND: ReadonlyMap<string, string> = new Map(
  Object.entries(COMMANDS_BY_SERIES).flatMap(([series, names]) =>
    names.split(/\s+/).map((name) => [name, series] as const),
  ),
);

/** @param series At most 7.0. */
export function isOlderThan(traits: ServerTraits, series: string): boolean {
  return traits.product === 'redis' && !isAtLeast(traits, series);
}

/** @param name `lmpop`, or `client|info` */
export function predatesCommand(traits: ServerTraits, name: string): boolean {
  const since = newerCommandSince(name);
  if (since !== undefined) return !hasSince(traits, since);
  if (!isOlderThan(traits, '7.0')) return false;
  const series = SERIES_BY_COMMAND.get(name) ?? SERIES_BY_COMMAND.get(name.split('|')[0]!);
  return series !== undefined && isOlderThan(traits, series);
}

/** `args` follow the command and its subcommand, in upper case. */
type HasOption = (args: readonly string[]) => boolean;

/** `arity`: the server refuses the number of words, before it queues or runs the command. */
type VersionRefusal = Reply | 'arity';

const moreThan =
  (count: number): HasOption =>
  (args) =>
    args.length > count;

/** A matching word between two positions, so that a key or a value is not taken for an option. */
const word =
  (pattern: RegExp, from: number, to?: number): HasOption =>
  (args) =>
    args.slice(from, to).some((arg) => pattern.test(arg));

/** A matching word among the pairs of options and values from a position on. */
const pair =
  (pattern: RegExp, from: number): HasOption =>
  (args) =>
    args.slice(from).some((arg, at) => at % 2 === 0 && pattern.test(arg));

/** A matching word in the run of flags after the key. */
const flag =
  (pattern: RegExp): HasOption =>
  (args) =>
    word(
      pattern,
      1,
      args.findIndex((arg, at) => at > 0 && !/^(NX|XX|GT|LT|CH|INCR)$/.test(arg)),
    )(args);

/** A matching word among the options and the id of XADD, which end before its fields. */
const beforeFields =
  (pattern: RegExp): HasOption =>
  (args) => {
    let at = 1;
    while (/^(NOMKSTREAM|MAXLEN|MINID|LIMIT)$/.test(args[at] ?? ''))
      at += args[at] === 'NOMKSTREAM' ? 1 : /^[~=]$/.test(args[at + 1] ?? '') ? 3 : 2;
    return word(pattern, 1, at + 1)(args);
  };

const BAD_ID = errorReply('ERR Invalid stream ID specified as stream command argument');
const BAD_TIMEOUT = errorReply('ERR timeout is not an integer or out of range');
const BAD_SCRIPT = errorReply(
  "ERR Error compiling script (new function): user_script:1: unexpected symbol near '#'",
);

// biome-ignore format: a table
const OPTIONS: readonly (readonly [series: string, commands: string, has: HasOption, refusal: VersionRefusal])[] = [
  ['3.0', 'exists', moreThan(1), 'arity'],
  ['3.0', 'zadd', flag(/./), SYNTAX],
  ['3.2', 'spop', moreThan(1), 'arity'],
  ['4.0', 'hset', moreThan(3), 'arity'],
  ['4.0', 'lpushx rpushx', moreThan(2), 'arity'],
  ['4.0', 'flushdb', moreThan(0), 'arity'],
  ['5.0', 'client|list', moreThan(0), SYNTAX],
  ['6.0', 'auth', moreThan(1), 'arity'],
  ['6.0', 'set', word(/^KEEPTTL$/, 2), SYNTAX],
  ['6.0', 'scan', pair(/^TYPE$/, 1), SYNTAX],
  ['6.0', 'blpop brpop brpoplpush bzpopmax bzpopmin', word(/[.E]/, -1), BAD_TIMEOUT],
  ['6.0', 'client|kill', pair(/^USER$/, 0), SYNTAX],
  ['6.0', 'xinfo|stream', moreThan(1), SYNTAX],
  ['6.2', 'hello', (args) => args.length === 0, 'arity'],
  ['6.2', 'lpop rpop', moreThan(1), 'arity'],
  ['6.2', 'set', word(/^(GET|EXAT|PXAT)$/, 2), SYNTAX],
  ['6.2', 'zadd', flag(/^(GT|LT)$/), SYNTAX],
  ['6.2', 'zrange', word(/^(REV|BYSCORE|BYLEX|LIMIT)$/, 3), SYNTAX],
  ['6.2', 'xadd', beforeFields(/^(NOMKSTREAM|MINID|LIMIT)$/), BAD_ID],
  ['6.2', 'xtrim', word(/^(MINID|LIMIT)$/, 1), SYNTAX],
  ['6.2', 'xrange xrevrange', word(/^\(/, 1, 3), BAD_ID],
  ['6.2', 'xpending', word(/^IDLE$/, 2, 3), SYNTAX],
  ['6.2', 'xpending', word(/^\(/, 2, 4), BAD_ID],
  ['6.2', 'flushdb', word(/^SYNC$/, 0), SYNTAX],
  ['6.2', 'script|flush', moreThan(0), SYNTAX],
  ['6.2', 'client|pause', word(/^WRITE$/, 1), SYNTAX],
  ['6.2', 'client|kill', pair(/^LADDR$/, 0), SYNTAX],
  ['6.2', 'client|list', word(/^ID$/, 0, 1), SYNTAX],
  ['7.0', 'expire expireat pexpire pexpireat xsetid', moreThan(2), 'arity'],
  ['7.0', 'set', (args) => word(/^NX$/, 2)(args) && word(/^GET$/, 2)(args), SYNTAX],
  ['7.0', 'bitcount', moreThan(3), SYNTAX],
  ['7.0', 'bitpos', moreThan(4), SYNTAX],
  ['7.0', 'xadd', beforeFields(/-\*$/), BAD_ID],
  ['7.0', 'xgroup|create xgroup|setid', word(/^ENTRIESREAD$/, 3), SYNTAX],
  ['7.0', 'config|get info', moreThan(1), SYNTAX],
  ['7.0', 'config|set', moreThan(2), SYNTAX],
  ['7.0', 'shutdown', word(/^(NOW|FORCE|ABORT)$/, 0), SYNTAX],
  ['7.0', 'eval script|load', word(/^#!/, 0, 1), BAD_SCRIPT],
];

/**
 * How the server refuses an option that it predates. Null if the words have none.
 * @param name `set`, or `client|kill`
 */
export function refusalOfLaterOption(
  traits: ServerTraits,
  name: string,
  words: readonly string[],
): VersionRefusal | null {
  if (!isOlderThan(traits, '7.0')) return null;
  const rows = OPTIONS.filter(
    ([series, commands]) => commands.split(' ').includes(name) && isOlderThan(traits, series),
  );
  if (rows.length === 0) return null;
  const args = words.slice(name.split('|').length).map((each) => each.toUpperCase());
  for (const [, , has, refusal] of rows) if (has(args)) return refusal;
  return null;
}
