/** rename-command: under which names a server knows its commands (R-NAME-1). */
import type { Request } from './commands.ts';
import { parseRequest } from './parseRequest.ts';
import { requestWords } from './requestWords.ts';

/** A line of the configuration: the name so far, and the new one; empty: none. */
export type Renaming = readonly [from: string, to: string];

/** What a name in upper case stands for, where that is not the command of this name; null: nothing. */
export type CommandNames = Map<string, string | null>;

/** The commands of 7.0.15. */
const COMMANDS: ReadonlySet<string> = new Set(
  `
  ACL APPEND ASKING AUTH BGREWRITEAOF BGSAVE BITCOUNT BITFIELD BITFIELD_RO BITOP BITPOS BLMOVE BLMPOP BLPOP
  BRPOP BRPOPLPUSH BZMPOP BZPOPMAX BZPOPMIN CLIENT CLUSTER COMMAND CONFIG COPY DBSIZE DEBUG DECR DECRBY DEL
  DISCARD DUMP ECHO EVAL EVALSHA EVALSHA_RO EVAL_RO EXEC EXISTS EXPIRE EXPIREAT EXPIRETIME FAILOVER FCALL
  FCALL_RO FLUSHALL FLUSHDB FUNCTION GEOADD GEODIST GEOHASH GEOPOS GEORADIUS GEORADIUSBYMEMBER
  GEORADIUSBYMEMBER_RO GEORADIUS_RO GEOSEARCH GEOSEARCHSTORE GET GETBIT GETDEL GETEX GETRANGE GETSET HDEL
  HELLO HEXISTS HGET HGETALL HINCRBY HINCRBYFLOAT HKEYS HLEN HMGET HMSET HRANDFIELD HSCAN HSET HSETNX
  HSTRLEN HVALS INCR INCRBY INCRBYFLOAT INFO KEYS LASTSAVE LATENCY LCS LINDEX LINSERT LLEN LMOVE LMPOP
  LOLWUT LPOP LPOS LPUSH LPUSHX LRANGE LREM LSET LTRIM MEMORY MGET MIGRATE MODULE MONITOR MOVE MSET MSETNX
  MULTI OBJECT PERSIST PEXPIRE PEXPIREAT PEXPIRETIME PFADD PFCOUNT PFDEBUG PFMERGE PFSELFTEST PING PSETEX
  PSUBSCRIBE PSYNC PTTL PUBLISH PUBSUB PUNSUBSCRIBE QUIT RANDOMKEY READONLY READWRITE RENAME RENAMENX
  REPLCONF REPLICAOF RESET RESTORE RESTORE-ASKING ROLE RPOP RPOPLPUSH RPUSH RPUSHX SADD SAVE SCAN SCARD
  SCRIPT SDIFF SDIFFSTORE SELECT SET SETBIT SETEX SETNX SETRANGE SHUTDOWN SINTER SINTERCARD SINTERSTORE
  SISMEMBER SLAVEOF SLOWLOG SMEMBERS SMISMEMBER SMOVE SORT SORT_RO SPOP SPUBLISH SRANDMEMBER SREM SSCAN
  SSUBSCRIBE STRLEN SUBSCRIBE SUBSTR SUNION SUNIONSTORE SUNSUBSCRIBE SWAPDB SYNC TIME TOUCH TTL TYPE UNLINK
  UNSUBSCRIBE UNWATCH WAIT WATCH XACK XADD XAUTOCLAIM XCLAIM XDEL XGROUP XINFO XLEN XPENDING XRANGE XREAD
  XREADGROUP XREVRANGE XSETID XTRIM ZADD ZCARD ZCOUNT ZDIFF ZDIFFSTORE ZINCRBY ZINTER ZINTERCARD
  ZINTERSTORE ZLEXCOUNT ZMPOP ZMSCORE ZPOPMAX ZPOPMIN ZRANDMEMBER ZRANGE ZRANGEBYLEX ZRANGEBYSCORE
  ZRANGESTORE ZRANK ZREM ZREMRANGEBYLEX ZREMRANGEBYRANK ZREMRANGEBYSCORE ZREVRANGE ZREVRANGEBYLEX
  ZREVRANGEBYSCORE ZREVRANK ZSCAN ZSCORE ZUNION ZUNIONSTORE
`
    .trim()
    .split(/\s+/),
);

/** The command that a name stands for, in any case; null: the server knows none. */
export function commandOf(names: CommandNames, name: string): string | null {
  const word = name.toUpperCase();
  const command = names.get(word);
  if (command !== undefined) return command;
  return COMMANDS.has(word) ? word : null;
}

/** Carries one line out; gives Redis's error text, or null. */
function rename(names: CommandNames, [from, to]: Renaming): string | null {
  const command = commandOf(names, from);
  if (command === null) return 'No such command in rename-command';
  names.set(from.toUpperCase(), null);
  if (to === '') return null;
  if (commandOf(names, to) !== null) return 'Target command name already exists';
  names.set(to.toUpperCase(), command);
  return null;
}

/** The names after these lines, in this order. */
export function commandNames(lines: readonly Renaming[]): CommandNames {
  const names: CommandNames = new Map();
  for (const line of lines) rename(names, line);
  return names;
}

/** Why Redis refuses a line that follows these, or null. */
export function renamingError(lines: readonly Renaming[], next: Renaming): string | null {
  return rename(commandNames(lines), next);
}

/** The request that a server understands, by the name in its first word (R-NAME-1). */
export function requestByName(names: CommandNames, request: Request): Request {
  const words = requestWords(request);
  const command = names.get(words[0]!.toUpperCase());
  if (command === undefined) return request;
  return command === null ? { kind: 'RENAMED', words } : parseRequest([command, ...words.slice(1)]);
}
