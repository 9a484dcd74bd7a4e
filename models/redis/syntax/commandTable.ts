/** What Redis's command table says about each command: the flags that the dispatch looks at. */
import type { Request } from '../../commands.ts';

export type RequestKind = Request['kind'];

export interface CommandFlags {
  readonly unknown: boolean;
  readonly write: boolean;
  /** Refused when `maxmemory` is reached. */
  readonly denyOom: boolean;
  /** May reach the replicas without being a write: held by a pause (R-SHUT-7). */
  readonly mayReplicate: boolean;
  /** Allowed with a broken link and `replica-serve-stale-data no`. */
  readonly stale: boolean;
  readonly loading: boolean;
  /** Refused even while `swapdb` serves the old data. */
  readonly noAsyncLoading: boolean;
  readonly noAuth: boolean;
  /** Allowed for a subscriber. */
  readonly pubsub: boolean;
  readonly noMulti: boolean;
  /** A typed request with a form that older versions refuse. */
  readonly versioned: boolean;
}

function flags(...set: readonly (keyof CommandFlags)[]): CommandFlags {
  return {
    unknown: set.includes('unknown'),
    write: set.includes('write'),
    denyOom: set.includes('denyOom'),
    mayReplicate: set.includes('mayReplicate'),
    stale: set.includes('stale'),
    loading: set.includes('loading'),
    noAsyncLoading: set.includes('noAsyncLoading'),
    noAuth: set.includes('noAuth'),
    pubsub: set.includes('pubsub'),
    noMulti: set.includes('noMulti'),
    versioned: set.includes('versioned'),
  };
}

const NOTHING = flags();
const WRITE = flags('write');
const ADDS = flags('write', 'denyOom');
const ALWAYS = flags('stale', 'loading');
const ALWAYS_VERSIONED = flags('stale', 'loading', 'versioned');
const UNKNOWN = flags('unknown');

const TABLE: Readonly<Record<RequestKind, CommandFlags>> = {
  // PING is refused with stale data, and while loading (R-ROLE-3).
  PING: flags('pubsub'),
  AUTH: flags('noAuth', 'stale', 'loading', 'versioned'),
  INFO: ALWAYS_VERSIONED,
  ROLE: ALWAYS,
  GET: NOTHING,
  SET: ADDS,
  DEL: WRITE,
  RPUSH: ADDS,
  LPOP: WRITE,
  BLPOP: flags('write', 'versioned'),
  DBSIZE: NOTHING,
  FLUSHALL: WRITE,
  WAIT: flags('versioned'),
  PUBLISH: flags('stale', 'loading', 'mayReplicate'),
  SUBSCRIBE: flags('stale', 'loading', 'pubsub'),
  PSUBSCRIBE: flags('stale', 'loading', 'pubsub'),
  MULTI: ALWAYS,
  EXEC: ALWAYS,
  DISCARD: ALWAYS,
  // REPLICAOF is refused while loading (R-PROMOTE-2).
  REPLICAOF: flags('noAsyncLoading', 'stale', 'versioned'),
  'CONFIG GET': ALWAYS_VERSIONED,
  'CONFIG SET': ALWAYS_VERSIONED,
  'CONFIG REWRITE': ALWAYS,
  'CLIENT KILL': ALWAYS,
  'CLIENT SETNAME': ALWAYS,
  'CLIENT PAUSE': ALWAYS_VERSIONED,
  'CLIENT UNPAUSE': ALWAYS_VERSIONED,
  'SCRIPT KILL': NOTHING,
  SAVE: flags('noAsyncLoading', 'noMulti'),
  BGSAVE: flags('noAsyncLoading'),
  BGREWRITEAOF: flags('noAsyncLoading'),
  'DEBUG SLEEP': ALWAYS,
  'DEBUG POPULATE': ALWAYS,
  SHUTDOWN: flags('stale', 'loading', 'noMulti', 'versioned'),
  FAILOVER: flags('stale'),
  REPLCONF: ALWAYS,
  PSYNC: flags('noAsyncLoading', 'noMulti'),
  SYNC: flags('noAsyncLoading', 'noMulti'),
  'IS-MASTER-DOWN-BY-ADDR': UNKNOWN,
  SENTINEL: UNKNOWN,
  UNKNOWN,
  RENAMED: UNKNOWN,
};

/** With this many names, a lookup in a Map is faster than one in an object. */
const FLAGS: ReadonlyMap<string, CommandFlags> = new Map(Object.entries(TABLE));
const { PING, PUBLISH } = TABLE;

/** Runs for every command, so the most frequent kinds skip the lookup. */
export function flagsOfKind(kind: RequestKind): CommandFlags {
  if (kind === 'PING') return PING;
  if (kind === 'PUBLISH') return PUBLISH;
  return kind === 'SET' ? ADDS : FLAGS.get(kind)!;
}
