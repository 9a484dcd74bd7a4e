/** The directives that have an effect here: name, aliases, type, range and the field that holds them (R-CONF-*). */
import type { RedisConfig } from './config.ts';
import { INT_MAX, LONG_MAX, UINT_MAX } from './directiveValues.ts';

/** The type of a directive's value: boolean, integer, memory size, string, enum, or a syntax of its own. */
export type DirectiveType =
  | { readonly type: 'boolean' }
  /** `clamp`: a value outside this range is accepted, and replaced by the nearest bound. */
  | {
      readonly type: 'integer';
      readonly min: number;
      readonly max: number;
      readonly clamp?: readonly [number, number];
    }
  | { readonly type: 'memory'; readonly min: number; readonly max: number }
  | { readonly type: 'string' }
  /** A name without a directory. */
  | { readonly type: 'file name'; readonly noun: 'filename' | 'dirname' }
  | { readonly type: 'enum'; readonly words: readonly string[] }
  /** One or more words of a set. */
  | { readonly type: 'flags'; readonly words: readonly string[] }
  | { readonly type: 'octal' }
  | { readonly type: 'memory or percent' }
  /** Any number of decimal numbers. */
  | { readonly type: 'numbers'; readonly min: number; readonly max: number }
  /** Read by a function of its own in directiveSpecials. */
  | { readonly type: 'special' };

export interface Directive {
  readonly name: string;
  readonly aliases: readonly string[];
  readonly value: DirectiveType;
  /** The field of the configuration. Null if the value is kept as text, without effect. */
  readonly field: keyof RedisConfig | null;
  /** What CONFIG GET shows while the directive is not set; only used without a field. */
  readonly initial: string;
  /** Whether CONFIG SET may change it: always, never, or only with `enable-protected-configs`. */
  readonly change: 'free' | 'immutable' | 'protected';
  /** CONFIG GET shows it only when asked for by its full name. */
  readonly hidden: boolean;
  /** Only servers with this trait know the directive. */
  readonly trait?: 'rdbChannel' | 'dualChannel';
}

export const BOOLEAN: DirectiveType = { type: 'boolean' };
export const STRING: DirectiveType = { type: 'string' };
const SPECIAL: DirectiveType = { type: 'special' };
const COUNT: DirectiveType = { type: 'integer', min: 0, max: INT_MAX };
const POSITIVE: DirectiveType = { type: 'integer', min: 1, max: INT_MAX };
const PORT: DirectiveType = { type: 'integer', min: 0, max: 65_535 };
const SHUTDOWN_FLAGS: DirectiveType = { type: 'flags', words: ['default', 'save', 'nosave', 'now', 'force'] };

const EVICTION_POLICIES = [
  'volatile-lru',
  'volatile-lfu',
  'volatile-random',
  'volatile-ttl',
  'allkeys-lru',
  'allkeys-lfu',
  'allkeys-random',
  'noeviction',
];

function modelled<Name extends string, Field extends keyof RedisConfig>(
  name: Name,
  field: Field,
  value: DirectiveType,
  aliases: readonly string[] = [],
): Directive & { readonly name: Name; readonly field: Field } {
  return { name, aliases, value, field, initial: '', change: 'free', hidden: false };
}

function special<Name extends string, Field extends keyof RedisConfig>(
  name: Name,
  field: Field,
  aliases: readonly string[] = [],
) {
  return modelled(name, field, SPECIAL, aliases);
}

const ROWS = [
  { ...special('replicaof', 'replicaof', ['slaveof']), change: 'immutable' },
  modelled('masterauth', 'masterauth', STRING),
  modelled('masteruser', 'masteruser', STRING),
  modelled('requirepass', 'requirepass', STRING),
  modelled('replica-serve-stale-data', 'replicaServeStaleData', BOOLEAN, ['slave-serve-stale-data']),
  modelled('replica-read-only', 'replicaReadOnly', BOOLEAN, ['slave-read-only']),
  modelled('replica-priority', 'replicaPriority', COUNT, ['slave-priority']),
  modelled('replica-announced', 'replicaAnnounced', BOOLEAN),
  modelled('replica-announce-ip', 'replicaAnnounceIp', STRING, ['slave-announce-ip']),
  modelled('replica-announce-port', 'replicaAnnouncePort', PORT, ['slave-announce-port']),
  modelled('replica-lazy-flush', 'replicaLazyFlush', BOOLEAN, ['slave-lazy-flush']),
  modelled('replica-ignore-disk-write-errors', 'replicaIgnoreDiskWriteErrors', BOOLEAN),
  modelled('repl-timeout', 'replTimeoutSec', POSITIVE),
  modelled('repl-ping-replica-period', 'replPingReplicaPeriodSec', POSITIVE, ['repl-ping-slave-period']),
  modelled('repl-backlog-size', 'replBacklogSizeBytes', { type: 'memory', min: 1, max: LONG_MAX }),
  modelled('repl-backlog-ttl', 'replBacklogTtlSec', { type: 'integer', min: 0, max: LONG_MAX }),
  modelled('repl-diskless-sync', 'replDisklessSync', BOOLEAN),
  modelled('repl-diskless-sync-delay', 'replDisklessSyncDelaySec', COUNT),
  modelled('repl-diskless-sync-max-replicas', 'replDisklessSyncMaxReplicas', COUNT),
  modelled('repl-diskless-load', 'replDisklessLoad', {
    type: 'enum',
    words: ['disabled', 'on-empty-db', 'swapdb'],
  }),
  { ...modelled('repl-rdb-channel', 'replRdbChannel', BOOLEAN), hidden: true, trait: 'rdbChannel' },
  {
    ...modelled('replica-full-sync-buffer-limit', 'replicaFullSyncBufferLimitBytes', {
      type: 'memory',
      min: 0,
      max: LONG_MAX,
    }),
    trait: 'rdbChannel',
  },
  {
    ...modelled('dual-channel-replication-enabled', 'dualChannelReplicationEnabled', BOOLEAN),
    trait: 'dualChannel',
  },
  modelled('min-replicas-to-write', 'minReplicasToWrite', COUNT, ['min-slaves-to-write']),
  modelled('min-replicas-max-lag', 'minReplicasMaxLagSec', COUNT, ['min-slaves-max-lag']),
  special('client-output-buffer-limit', 'outputBufferLimits'),
  special('save', 'save'),
  modelled('stop-writes-on-bgsave-error', 'stopWritesOnBgsaveError', BOOLEAN),
  modelled('rdb-del-sync-files', 'rdbDelSyncFiles', BOOLEAN),
  modelled('appendonly', 'appendonly', BOOLEAN),
  modelled('appendfsync', 'appendfsync', { type: 'enum', words: ['everysec', 'always', 'no'] }),
  modelled('no-appendfsync-on-rewrite', 'noAppendfsyncOnRewrite', BOOLEAN),
  modelled('auto-aof-rewrite-percentage', 'autoAofRewritePercentage', COUNT),
  modelled('auto-aof-rewrite-min-size', 'autoAofRewriteMinSizeBytes', {
    type: 'memory',
    min: 0,
    max: LONG_MAX,
  }),
  modelled('maxmemory', 'maxmemoryBytes', { type: 'memory', min: 0, max: LONG_MAX }),
  modelled('maxmemory-policy', 'maxmemoryPolicy', { type: 'enum', words: EVICTION_POLICIES }),
  modelled('replica-ignore-maxmemory', 'replicaIgnoreMaxmemory', BOOLEAN, ['slave-ignore-maxmemory']),
  modelled('maxclients', 'maxclients', { type: 'integer', min: 1, max: UINT_MAX }),
  modelled('port', 'port', PORT),
  special('bind', 'bind'),
  modelled('protected-mode', 'protectedMode', BOOLEAN),
  modelled('timeout', 'timeoutSec', COUNT),
  modelled('shutdown-timeout', 'shutdownTimeoutSec', COUNT),
  modelled('shutdown-on-sigterm', 'shutdownOnSigterm', SHUTDOWN_FLAGS),
  modelled('hz', 'hz', { type: 'integer', min: 0, max: INT_MAX, clamp: [1, 500] }),
  modelled('slowlog-max-len', 'slowlogMaxLen', { type: 'integer', min: 0, max: LONG_MAX }),
  {
    ...modelled('key-load-delay', 'keyLoadDelayUs', { type: 'integer', min: -INT_MAX - 1, max: INT_MAX }),
    hidden: true,
  },
  {
    ...modelled('loading-process-events-interval-bytes', 'loadingProcessEventsIntervalBytes', {
      type: 'integer',
      min: 1_024,
      max: INT_MAX,
    }),
    hidden: true,
  },
] satisfies Directive[];

export type ModelledName = (typeof ROWS)[number]['name'];

/** `user` and `rename-command` lines are read separately, and `unmodelled` holds the directives without effect. */
type FieldWithoutRow = Exclude<
  keyof RedisConfig,
  (typeof ROWS)[number]['field'] | 'users' | 'aclFile' | 'renamedCommands' | 'unmodelled'
>;

/** If this does not compile, the property that it asks for is a field of `RedisConfig` that needs a row. */
export const MODELLED: readonly Directive[] = ROWS satisfies Record<FieldWithoutRow, unknown>;
