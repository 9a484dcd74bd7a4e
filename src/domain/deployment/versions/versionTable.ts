/**
 * What differs between versions of Redis and Valkey in behaviour, defaults and start-up. The directives and ACL
 * commands that each version knows are in versionSupport.ts.
 */
import { DEFAULT_KEY_LAYOUT, type KeyLayout } from '../../../../models/redis/memory/keyMemory.ts';

/**
 * The first Redis and Valkey versions that have a feature; empty if the product never has it. In a list such as
 * `8.0.14, 9.0.5`, all but the last are backports, which count only for their series.
 */
export interface FirstVersions {
  readonly redis: string;
  readonly valkey: string;
}

export interface Feature extends FirstVersions {
  /** The first version that no longer has the feature, or a list of them. */
  readonly until?: string;
  /** The protocol property that does not hold on the versions that have the feature. */
  readonly violates?: string;
  /** The feature in one sentence, for docs/reference/versions.md. */
  readonly text: string;
}

export const FIRST_VALKEY_VERSION = '7.2';

const sinceRedis = (redis: string, text: string): Feature => ({ redis, valkey: FIRST_VALKEY_VERSION, text });
const onlyRedis = (redis: string, text: string): Feature => ({ redis, valkey: '', text });
const onlyValkey = (valkey: string, text: string): Feature => ({ redis: '', valkey, text });

export const FEATURES = {
  partialResyncAfterFailover: sinceRedis(
    '4.0',
    'Replicas can continue from a new master without a full resync',
  ),
  replicaNames: sinceRedis('5.0', 'Directives say `replica` as well as `slave`'),
  rewritesByRename: sinceRedis(
    '6.0.9',
    'A config file is rewritten by a rename, which fails on a single-file mount',
  ),
  sentinelHostnames: sinceRedis(
    '6.2',
    'Sentinel needs `resolve-hostnames yes` for a hostname; older ones resolve it once, at start-up',
  ),
  reportsMissingLink: sinceRedis(
    '6.2.2',
    'A replica that has had no link since its start can be promoted; older ones report it as down since 1970',
  ),
  resolvesOnReconnect: sinceRedis('6.2.7', 'Sentinel resolves a hostname again when it reconnects'),
  forgetsReplacedSentinels: sinceRedis(
    '7.0',
    'Sentinel forgets a peer whose address a new ID has taken; older ones count it towards the majority',
  ),
  reconnectsOnNewAuth: sinceRedis('7.0', '`SENTINEL SET auth-pass` and `auth-user` reconnect to the servers'),
  failoverCommand: sinceRedis('6.2', 'Servers have the `FAILOVER` command'),
  infoClientLimits: sinceRedis('6.2', 'INFO has `maxclients`, `cluster_connections` and error counts'),
  infoSaveCount: sinceRedis('7.0', 'INFO has `rdb_saves`'),
  redis7Defaults: sinceRedis(
    '7.0',
    'Defaults: `repl-diskless-sync yes`, `shutdown-timeout 10`, `acl-pubsub-default resetchannels`, `DEBUG` refused',
  ),
  sharedReplicationBuffer: sinceRedis(
    '7.0',
    'Replicas and backlog share one buffer, and a hard output limit below `repl-backlog-size` counts as that size',
  ),
  masterRestoresHistory: sinceRedis('7.0', 'A master that restarts from its RDB accepts partial resyncs'),
  keepsHistoryDuringSync: sinceRedis(
    '7.0',
    'A replica keeps its offset until it replaces its data, and with `swapdb` serves reads while it loads',
  ),
  replicaExitsOnDiskError: sinceRedis('7.0', 'A replica that cannot save exits at the next write'),
  protectedModeDespiteBind: sinceRedis('7.0', 'A `bind` line does not turn protected mode off'),
  dottedModuleDirectives: sinceRedis('7.0', 'An unknown directive with a dot is left to modules'),
  releasesSavedPages: onlyRedis(
    '7.0',
    'A fork releases large values once it has saved them, which lowers copy-on-write',
  ),
  clientSetInfo: sinceRedis('7.2', 'Servers and Sentinels have `CLIENT SETINFO`'),
  cliScanCount: sinceRedis('7.2', 'redis-cli has `--count`'),
  cliConnectOptions: { redis: '7.4', valkey: '8.0', text: 'redis-cli has `-t`, `-4` and `-6`' },
  queuesWhenFull: {
    redis: '7.4',
    valkey: '8.0',
    text: 'Above `maxmemory`, `MULTI` refuses only commands that add data, so Sentinel can demote a full master',
  },
  keepsConnectionsOnAclLoad: {
    redis: '7.4',
    valkey: '8.0',
    text: '`ACL LOAD` keeps the connections of users that still exist; older ones close all but those of `default`',
  },
  anyModuleDirectives: onlyRedis('8.0', 'Any unknown directive is left to modules'),
  rdbChannel: onlyRedis('8.0', 'A full resync uses a second connection, unless `repl-rdb-channel no` is set'),
  infoReplicaIoThread: onlyRedis('8.6', 'The replica lines of INFO have `io-thread`'),
  dualChannel: onlyValkey(
    '8.0',
    'A full resync uses a second connection with `dual-channel-replication-enabled yes`',
  ),
  dualChannelOmitsAnnouncedIp: {
    ...onlyValkey(
      '8.0',
      'That second connection omits `replica-announce-ip`, which is reported but not simulated',
    ),
    until: '8.0.14, 8.1.13, 9.0.5',
  },
  valkey8Defaults: onlyValkey('8.0', 'Defaults: `repl-backlog-size 10mb`, `replica-lazy-flush yes`'),
  primaryNames: onlyValkey('8.0', 'Commands and directives say `primary` as well as `master`'),
  quotesSavedValues: {
    redis: '8.6.4',
    valkey: '7.2.14, 8.0.10, 8.1.8, 9.0.5, 9.1.1',
    text: 'Sentinel quotes the passwords that it saves',
  },
  infoServerMode: onlyValkey(
    '8.0',
    'INFO has `server_mode` instead of `redis_mode`, unless `extended-redis-compatibility` is on',
  ),
  infoReplicaType: onlyValkey('8.0', 'The replica lines of INFO have `type`'),
  savesRdbInThread: onlyValkey('9.0', 'A replica begins to load a received RDB up to a second later'),
  negotiatesRdbFormat: onlyValkey(
    '9.1',
    'A master sends RDB format 11 to an older replica, and a replica that rejects an RDB keeps its data',
  ),
  raisesSoftLimit: {
    redis: '8.12',
    valkey: '9.1',
    text: 'A soft output limit below `repl-backlog-size` counts as that size too',
  },
  coordinatedFailover: onlyValkey('9.0', '`SENTINEL FAILOVER name COORDINATED`'),
  alwaysAbortsFailover: {
    ...onlyValkey('9.0', "Every failover needs `+failover` in the Sentinels' ACL user"),
    until: '9.0.1',
  },
  keepsOldDownReports: {
    ...onlyValkey('9.1', 'Reports from an earlier outage still count towards the quorum'),
    until: '9.1.4',
    violates: 'odown-needs-quorum',
  },
  limitsRelayedHellos: onlyValkey(
    '7.2.17, 8.0.14, 8.1.13, 9.0.9, 9.1.5, 9.2.2',
    'A hello through a server switches only from an unhealthy master, and only to a replica that reports the master role',
  ),
  needsWritableFolder: onlyValkey(
    '9.2',
    'Sentinel exits if it cannot write to the folder of its config file',
  ),
  checksCertificateNames: onlyRedis(
    '8.12',
    'Sentinel checks the [names in a certificate](#names-in-certificates)',
  ),
} as const satisfies Record<string, Feature>;

export type FeatureName = keyof typeof FEATURES;

/** A known release of each series, oldest first. An image without a version stands for the last one. */
export const KNOWN_RELEASES = {
  redis: '2.8.0 3.2.0 4.0.0 5.0.0 6.2.0 7.0.15 7.4.1 8.6.10 8.8.0 8.10.5 8.12.2'.split(' '),
  valkey: '7.2.17 8.0.14 8.1.13 9.0.9 9.1.5 9.2.2'.split(' '),
} as const;

/** The series whose directives were all read from a binary or from the source. Any other may have more. */
export const SERIES_WITH_KNOWN_DIRECTIVES = {
  redis: '2.8 3.0 3.2 4.0 5.0 6.0 6.2 7.0 7.2 7.4 8.6 8.8 8.10 8.12'.split(' '),
  valkey: '7.2 8.0 9.0 9.1 9.2'.split(' '),
} as const;

/** The first versions that write each RDB format, oldest first. A version loads the formats that it has reached. */
export const RDB_FORMATS: readonly (FirstVersions & { readonly format: number })[] = [
  { format: 6, redis: '2.6', valkey: FIRST_VALKEY_VERSION },
  { format: 7, redis: '3.2', valkey: FIRST_VALKEY_VERSION },
  { format: 8, redis: '4.0', valkey: FIRST_VALKEY_VERSION },
  { format: 9, redis: '5.0', valkey: FIRST_VALKEY_VERSION },
  { format: 10, redis: '7.0', valkey: FIRST_VALKEY_VERSION },
  { format: 11, redis: '7.2', valkey: FIRST_VALKEY_VERSION },
  { format: 12, redis: '7.4', valkey: '' },
  { format: 13, redis: '8.6', valkey: '' },
  { format: 14, redis: '8.8', valkey: '' },
  { format: 15, redis: '8.10', valkey: '' },
  { format: 17, redis: '8.12', valkey: '' },
  { format: 80, redis: '', valkey: '9.0' },
  { format: 81, redis: '', valkey: '9.2' },
];

/** The first versions with each cost of a key, oldest first. An expiry adds `expiryBytes`. */
export const KEY_LAYOUTS: readonly (FirstVersions & {
  readonly layout: KeyLayout;
  readonly expiryBytes: number;
})[] = [
  { redis: '2.6', valkey: '', layout: { keyBytes: 67 }, expiryBytes: 35 },
  { redis: '7.0', valkey: '', layout: DEFAULT_KEY_LAYOUT, expiryBytes: 43 },
  { redis: '7.2', valkey: FIRST_VALKEY_VERSION, layout: { keyBytes: 67 }, expiryBytes: 35 },
  { redis: '8.2', valkey: '', layout: { keyBytes: 47 }, expiryBytes: 24 },
  { redis: '', valkey: '8.1', layout: { keyBytes: 46 }, expiryBytes: 22 },
  { redis: '', valkey: '9.1', layout: { keyBytes: 46, maxEmbeddedBytes: 128 }, expiryBytes: 22 },
];
