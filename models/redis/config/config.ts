/** A Redis server's configuration as it is in force: typed, with Redis 7.0.15's defaults (R-CONF-*). */
import type { AclFile, User } from '../../acl/user.ts';
import { REDIS_PORT } from '../../network/ports.ts';
import type { Renaming } from '../../renaming.ts';

/** `save <seconds> <changes>`. */
export interface SavePoint {
  readonly seconds: number;
  readonly changes: number;
}

/** One class of `client-output-buffer-limit`, in bytes and seconds; 0 is "no limit". */
export interface OutputBufferLimit {
  readonly hardBytes: number;
  readonly softBytes: number;
  readonly softSeconds: number;
}

export interface RedisConfig {
  port: number;
  /** Null if this node is a master. */
  replicaof: { readonly host: string; readonly port: number } | null;
  masterauth: string;
  masteruser: string;
  requirepass: string;
  /** `user` lines, or the ACL file; a user `default` among them makes `requirepass` meaningless. */
  users: readonly User[];
  /** Set if the users stand in an ACL file. */
  aclFile?: AclFile;
  protectedMode: boolean;
  bind: readonly string[];
  replicaServeStaleData: boolean;
  replicaReadOnly: boolean;
  replicaPriority: number;
  replicaAnnounced: boolean;
  /** Empty: the peer address is used. */
  replicaAnnounceIp: string;
  /** 0: the port is used. */
  replicaAnnouncePort: number;
  replicaLazyFlush: boolean;
  replicaIgnoreDiskWriteErrors: boolean;
  replTimeoutSec: number;
  replPingReplicaPeriodSec: number;
  replBacklogSizeBytes: number;
  replBacklogTtlSec: number;
  replDisklessSync: boolean;
  replDisklessSyncDelaySec: number;
  replDisklessSyncMaxReplicas: number;
  replDisklessLoad: 'disabled' | 'on-empty-db' | 'swapdb';
  /** A hidden option of Redis 8: use a second connection for the RDB of a full resync. */
  replRdbChannel: boolean;
  /** Since Redis 8. With 0, the hard limit of a replica's output buffer applies. */
  replicaFullSyncBufferLimitBytes: number;
  /** Since Valkey 8: use a second connection for the RDB of a full resync. */
  dualChannelReplicationEnabled: boolean;
  minReplicasToWrite: number;
  minReplicasMaxLagSec: number;
  outputBufferLimits: {
    normal: OutputBufferLimit;
    replica: OutputBufferLimit;
    pubsub: OutputBufferLimit;
  };
  save: readonly SavePoint[];
  stopWritesOnBgsaveError: boolean;
  rdbDelSyncFiles: boolean;
  appendonly: boolean;
  appendfsync: 'always' | 'everysec' | 'no';
  noAppendfsyncOnRewrite: boolean;
  autoAofRewritePercentage: number;
  autoAofRewriteMinSizeBytes: number;
  /** 0: no limit. */
  maxmemoryBytes: number;
  maxmemoryPolicy: string;
  replicaIgnoreMaxmemory: boolean;
  maxclients: number;
  /** Idle time-out of normal clients; 0: never. */
  timeoutSec: number;
  shutdownTimeoutSec: number;
  shutdownOnSigterm: readonly string[];
  hz: number;
  slowlogMaxLen: number;
  /** The hidden option `key-load-delay`: slows a load down by this much for each key. */
  keyLoadDelayUs: number;
  /** Hidden option: bytes of RDB between two progress callbacks of a load (R-CLK-5). */
  loadingProcessEventsIntervalBytes: number;
  /** In the order of the file, in which they are carried out; an empty new name disables a command. */
  renamedCommands: Renaming[];
  /** Directives that are accepted and remembered for CONFIG GET, but have no effect here. */
  unmodelled: Record<string, string>;
}

export function defaultRedisConfig(): RedisConfig {
  return {
    port: REDIS_PORT,
    replicaof: null,
    masterauth: '',
    masteruser: '',
    requirepass: '',
    users: [],
    protectedMode: true,
    bind: ['*', '-::*'],
    replicaServeStaleData: true,
    replicaReadOnly: true,
    replicaPriority: 100,
    replicaAnnounced: true,
    replicaAnnounceIp: '',
    replicaAnnouncePort: 0,
    replicaLazyFlush: false,
    replicaIgnoreDiskWriteErrors: false,
    replTimeoutSec: 60,
    replPingReplicaPeriodSec: 10,
    replBacklogSizeBytes: 1_048_576,
    replBacklogTtlSec: 3600,
    replDisklessSync: true,
    replDisklessSyncDelaySec: 5,
    replDisklessSyncMaxReplicas: 0,
    replDisklessLoad: 'disabled',
    replRdbChannel: true,
    replicaFullSyncBufferLimitBytes: 0,
    dualChannelReplicationEnabled: false,
    // R-MINREP-4: the check is off by default.
    minReplicasToWrite: 0,
    minReplicasMaxLagSec: 10,
    outputBufferLimits: {
      normal: { hardBytes: 0, softBytes: 0, softSeconds: 0 },
      replica: { hardBytes: 268_435_456, softBytes: 67_108_864, softSeconds: 60 },
      pubsub: { hardBytes: 33_554_432, softBytes: 8_388_608, softSeconds: 60 },
    },
    save: [
      { seconds: 3600, changes: 1 },
      { seconds: 300, changes: 100 },
      { seconds: 60, changes: 10_000 },
    ],
    stopWritesOnBgsaveError: true,
    rdbDelSyncFiles: false,
    appendonly: false,
    appendfsync: 'everysec',
    noAppendfsyncOnRewrite: false,
    autoAofRewritePercentage: 100,
    autoAofRewriteMinSizeBytes: 67_108_864,
    maxmemoryBytes: 0,
    maxmemoryPolicy: 'noeviction',
    replicaIgnoreMaxmemory: true,
    maxclients: 10_000,
    timeoutSec: 0,
    shutdownTimeoutSec: 10,
    shutdownOnSigterm: ['default'],
    hz: 10,
    slowlogMaxLen: 128,
    keyLoadDelayUs: 0,
    loadingProcessEventsIntervalBytes: 2_097_152,
    renamedCommands: [],
    unmodelled: {},
  };
}

/** A configuration that can be changed without changing the original. */
export function cloneRedisConfig(config: RedisConfig): RedisConfig {
  // Unlike a spread, this gives all copies one hidden class in V8.
  return Object.assign(defaultRedisConfig(), config, {
    outputBufferLimits: { ...config.outputBufferLimits },
    renamedCommands: [...config.renamedCommands],
    unmodelled: { ...config.unmodelled },
  });
}
