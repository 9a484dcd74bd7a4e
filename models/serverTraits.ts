/** What the models need to know about the version of a server or Sentinel. */

export interface RdbSupport {
  /** The oldest format that the server can send in a full resync. */
  readonly sends: number;
  readonly loads: readonly number[];
  /** It checks the format before it discards its own data. */
  readonly checksBeforeFlush: boolean;
}

/** The format of the files that a server saves. */
export const savedRdbFormat = ({ rdb }: ServerTraits): number | undefined => rdb?.loads.at(-1);

/** An unknown side is assumed to fit. */
export function canLoadRdb(replica: RdbSupport | undefined, format: number | undefined): boolean {
  return replica === undefined || format === undefined || replica.loads.includes(format);
}

export interface ServerTraits {
  readonly product: 'redis' | 'valkey';
  /** The release that the server reports, such as `9.1.0`. */
  readonly release: string;
  readonly rdb?: RdbSupport | undefined;
  /** Sentinel also accepts `primary` in place of `master` in subcommands and options. */
  readonly primaryNames: boolean;
  /** INFO says `server_mode` instead of `redis_mode`. */
  readonly infoServerMode: boolean;
  /** Each replica line of INFO ends in `type=…`. */
  readonly infoReplicaType: boolean;
  /** Each replica line of INFO ends in `io-thread=…`. */
  readonly infoReplicaIoThread: boolean;
  /** A full resync uses a second connection, unless `repl-rdb-channel` is `no`. */
  readonly rdbChannel: boolean;
  /** A full resync uses a second connection if `dual-channel-replication-enabled` is `yes`. */
  readonly dualChannel: boolean;
  /** A thread saves the RDB of a full resync, and the load begins with the next replicationCron. */
  readonly savesRdbInThread: boolean;
  /** There is CLIENT SETINFO, and CLIENT LIST shows its values. */
  readonly clientSetInfo: boolean;
  /** The server has FAILOVER, and reports its progress in INFO. */
  readonly failoverCommand: boolean;
  /** Sentinel has `SENTINEL FAILOVER name COORDINATED`, and aborts a stuck FAILOVER before it changes a role. */
  readonly coordinatedFailover: boolean;
  /** Sentinel sends FAILOVER ABORT with every change of role, not only to a server that is in a FAILOVER. */
  readonly alwaysAbortsFailover: boolean;
  /** Sentinel lets the reports of its peers expire only while it marks the master as down itself. */
  readonly keepsOldDownReports: boolean;
  /** A hello through a server cannot move Sentinel from a healthy master, nor to a server that it has not seen promoted. */
  readonly limitsRelayedHellos: boolean;
  /** A replica that has had no link since its start reports -1 as the link's downtime, instead of the Unix time. */
  readonly reportsMissingLink: boolean;
  /** A Sentinel whose address is taken by a new ID stays a voter, with port 0. */
  readonly keepsReplacedSentinels: boolean;
  /** Sentinel does not resolve a hostname again when it reconnects. */
  readonly keepsResolvedAddresses: boolean;
  /** `SENTINEL SET auth-pass` and `auth-user` leave open connections as they are. */
  readonly keepsConnectionsOnNewAuth: boolean;
  /** ACL LOAD keeps the connections of the users that still exist. */
  readonly keepsConnectionsOnAclLoad: boolean;
  /** Each replica has its own copy of the stream, so output buffers and backlog are independent. */
  readonly copiesStreamPerReplica: boolean;
  /** A soft output limit below the size of the backlog counts as that size. */
  readonly raisesSoftLimit: boolean;
  /** A master does not take the replication ID from its RDB. */
  readonly forgetsHistoryOnRestart: boolean;
  /** A replica gives up its history when a full resync begins, and with `swapdb` serves nothing while it loads. */
  readonly forgetsHistoryBeforeSync: boolean;
  /** A replica applies the stream although it cannot save. */
  readonly ignoresReplicaDiskErrors: boolean;
  /** Above `maxmemory`, MULTI still queues the commands that add no data. */
  readonly queuesWhenFull: boolean;
  /** A child does not release the pages of the values that it has saved. */
  readonly keepsSavedPages: boolean;
}

/** The traits of a process whose version is not given. */
export const DEFAULT_TRAITS: ServerTraits = {
  product: 'redis',
  release: '7.0.15',
  rdb: undefined,
  primaryNames: false,
  infoServerMode: false,
  infoReplicaType: false,
  infoReplicaIoThread: false,
  rdbChannel: false,
  dualChannel: false,
  savesRdbInThread: false,
  clientSetInfo: false,
  failoverCommand: true,
  coordinatedFailover: false,
  alwaysAbortsFailover: false,
  keepsOldDownReports: false,
  limitsRelayedHellos: false,
  reportsMissingLink: true,
  keepsConnectionsOnAclLoad: false,
  raisesSoftLimit: false,
  keepsReplacedSentinels: false,
  keepsResolvedAddresses: false,
  keepsConnectionsOnNewAuth: false,
  copiesStreamPerReplica: false,
  forgetsHistoryOnRestart: false,
  forgetsHistoryBeforeSync: false,
  ignoresReplicaDiskErrors: false,
  queuesWhenFull: false,
  keepsSavedPages: false,
};

export const productName = ({ product }: Pick<ServerTraits, 'product'>) =>
  product === 'redis' ? 'Redis' : 'Valkey';

type ReplyField = readonly [name: string, value: string];

/** Valkey reports the Redis version that it was forked from. */
export const redisVersionOf = ({ product, release }: ServerTraits) =>
  product === 'redis' ? release : '7.2.4';

/** The first fields of INFO (R-INFO-3). */
export function versionFields(traits: ServerTraits): readonly ReplyField[] {
  const { product, release } = traits;
  if (product === 'redis') return [['redis_version', release]];
  return [
    ['redis_version', redisVersionOf(traits)],
    ['server_name', 'valkey'],
    ['valkey_version', release],
  ];
}

export const modeFieldName = ({ infoServerMode }: ServerTraits) =>
  infoServerMode ? 'server_mode' : 'redis_mode';
