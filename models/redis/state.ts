/** Everything a running Redis server knows, as plain data. */

import type { User } from '../acl/user.ts';
import type { Message, Request, Snapshot, StreamItem } from '../commands.ts';
import type { Session } from '../connection/session.ts';
import type { ConnectionTable } from '../connectionTable.ts';
import type { Machine } from '../machine.ts';
import type { ConnectionId } from '../process.ts';
import type { RandomStream } from '../random.ts';
import type { CommandNames } from '../renaming.ts';
import type { Script } from '../scriptEngine.ts';
import type { ServerTraits } from '../serverTraits.ts';
import type { RedisConfig } from './config/config.ts';
import type { Counts, SlowCommand } from './counts.ts';
import type { RdbTransfer, StreamFlow } from './flowState.ts';
import type { Keyspace } from './keyspace.ts';
import type { Child, ForegroundSave, Load, Persistence } from './persistence/persistenceState.ts';
import type { Backlog } from './replication/backlog.ts';
import type { SecondConnection, SecondConnectionOffer } from './replication/secondConnection.ts';
import type { ConfigFile, RedisDisk, ServerLimits } from './spec.ts';

export const NO_REPLID = '0000000000000000000000000000000000000000';

/** The state of a replica's link to its master (R-RSM-1), without the transient states. */
export type LinkPhase =
  | 'none'
  | 'connect'
  | 'connecting'
  | 'ping-reply'
  | 'batch-replies'
  | 'psync-reply'
  | 'transfer'
  | 'connected';

/** The replica side: this server's link to its master. */
export interface MasterLink {
  phase: LinkPhase;
  connection: ConnectionId | null;
  /** `repl_transfer_lastio`: whole seconds of wall clock. */
  ioSec: number;
  /** Replies of the pipelined batch that are still to come (R-RSM-2). */
  repliesAwaited: number;
  /** True if the next of those replies is the one to AUTH. */
  authAwaited: boolean;
  /** PSYNC was not understood and SYNC was sent (R-RSM-5). */
  syncSent: boolean;
  authMissing: boolean;
  /** The replication ID in the +FULLRESYNC reply. */
  replId: string;
  offset: number;
  eofMarked: boolean;
  /** Where the last stream stopped (R-CACHE-1), or null. */
  cached: { replId: string; offset: number } | null;
  /** Last input from the master, whole seconds. */
  lastInputSec: number;
  /** `repl_down_since`; 0: never lost (R-CACHE-2). */
  downSinceSec: number;
  /** An RDB that is on disk and waits for replicationCron (R-FULL-11), or null. */
  receivedRdb: Snapshot | null;
  /** Input that waits until a received RDB is loaded: in the socket, or in the replica's buffer (R-DUAL-2). */
  unread: Message[];
  lostWhileLoading: boolean;
  /**
   * The time of the last +CONTINUE, and how many times in a row the connection closed at that same instant.
   */
  continuedUs?: number;
  immediateLosses?: number;
  /** FAILOVER's PSYNC asks the new master to promote itself (R-FO-1). */
  psyncFailover: boolean;
}

/**
 * The state of a replica on its master (R-FULL-1). Only Valkey has `wait-load`, from the end of the RDB to
 * the first ACK (R-DUAL-4).
 */
export type ReplicaPhase = 'wait-start' | 'wait-end' | 'send-bulk' | 'wait-load' | 'online';

/** The master side: one connected replica. */
export interface Replica extends BufferedOutput {
  connection: ConnectionId;
  ip: string;
  port: number;
  phase: ReplicaPhase;
  /** `repl_ack_time`, whole seconds. */
  ackSec: number;
  ackOffset: number;
  /** Last input of any kind, whole seconds (R-FULL-3). */
  lastInputSec: number;
  /** Online, but nothing is streamed before its first ACK (R-FULL-9). */
  heldUntilAck: boolean;
  /** The second connection of the full resync in progress. Null if it uses one connection. */
  secondConnection: SecondConnection | null;
  /** How much more of the stream it takes before it has loaded the RDB (R-DUAL-3). */
  roomBytes: number;
  /** The stream that has not been sent: since the fork, or because the connection is full. */
  buffer: StreamItem[];
  /** Offset of the +FULLRESYNC. */
  syncOffset: number;
  /** The next step in the transfer of a disk-based RDB; Infinity: not sending. */
  bulkEndUs: number;
  /** The RDB being sent from disk. */
  bulk: Snapshot | null;
  transfer: RdbTransfer | undefined;
  flow: StreamFlow | undefined;
}

/** The messages that a subscriber has not taken yet. */
export interface OutputBuffer extends BufferedOutput {
  /** The number and time of the command that published the first of the messages. */
  readonly command: number;
  readonly atUs: number;
  /** The bytes that the kernels hold. They are not part of `bufferBytes` or `messages`. */
  socketBytes: number;
  messages: number;
}

/** A connection to the server's port. */
export interface Client extends Session {
  ip: string;
  database: number;
  sinceSec: number;
  /** True if the connection is to be closed after the reply. */
  leaving: boolean;
  /** Commands queued since MULTI, or null. */
  queued: Request[] | null;
  /** A command was refused while queueing (R-ROLE-2). */
  queueRefused: boolean;
  /** WATCH: the keys, by their names in the keyspace. */
  watched: readonly string[];
  hasWatchedKeyChanged: boolean;
  /** Offset right after its last command (R-WAIT-2). */
  writeOffset: number;
  lastInputSec: number;
  blocked: 'no' | 'wait' | 'pause' | 'shutdown' | 'save';
  /**
   * The requests that wait while the client is blocked. Under a pause, the held command itself comes first.
   */
  pending: Request[];
  wait: Waiting | null;
  /** What REPLCONF said (R-RSM-2). */
  announcedIp: string;
  announcedPort: number;
  offer: SecondConnectionOffer | null;
  /** Set once it has sent PSYNC. */
  replica: Replica | null;
}

/** What a key must hold to serve a blocked client; `group`: a stream with its consumer group. */
export type BlockedType = 'list' | 'zset' | 'stream' | 'group';

export interface KeyWait {
  readonly for: 'keys';
  readonly type: BlockedType;
  /** By their names in the keyspace. */
  readonly names: readonly string[];
  /** For each key, the command to run once it has changed. */
  readonly retries: readonly (readonly string[])[];
}

/** What a blocked client waits for: replicas to acknowledge (WAIT), or data in one of some keys. */
export type Waiting = { readonly deadlineUs: number } & (
  | { readonly for: 'replicas'; readonly target: number; readonly replicas: number }
  | KeyWait
);

/** Ticks of serverCron: number `loops` is due at `nextUs`, and each later one a period after it (R-CLK-2). */
export interface Cron {
  nextUs: number;
  periodUs: number;
  loops: number;
  loopsPerSecond: number;
  /** Calls of replicationCron, for the PING period (R-TMO-3). */
  replicationLoops: number;
  /** The number of the tick for which a wake-up is scheduled. */
  dueLoops: number;
  /**
   * The number of the last tick that a pause or a long operation delayed. It is never skipped, because it may
   * run before input of the same instant (S-TIMER-6).
   */
  resumedLoops: number;
}

export interface Shutdown {
  phase: 'none' | 'requested' | 'waiting';
  save: boolean | null;
  now: boolean;
  force: boolean;
  deadlineWallUs: number;
  /** The clients that sent SHUTDOWN. */
  clients: ConnectionId[];
}

/** End times of write pauses by purpose, in microseconds; 0: none. */
export interface Pauses {
  clientUs: number;
  /** CLIENT PAUSE ... ALL. */
  clientAll: boolean;
  shutdownUs: number;
  failoverUs: number;
}

/** The FAILOVER command (R-FO-1). */
export interface ManualFailover {
  phase: 'none' | 'waiting-for-sync' | 'in-progress';
  host: string | null;
  port: number;
  force: boolean;
  /** Infinity: no TIMEOUT was given. */
  deadlineUs: number;
}

export interface CachedScript extends Script {
  /** Those of its shebang line. Null if it has none. */
  readonly flags: readonly string[] | null;
}

export interface RedisState {
  traits: ServerTraits;
  machine: Machine;
  configFile: ConfigFile;
  literalCron: boolean;
  /** `replicaof` in here follows the present role. */
  config: RedisConfig;
  disk: RedisDisk;
  /** With an ACL file, the users that the deployment has put there. */
  deployedUsers?: readonly User[] | undefined;
  /** Slow commands, the latest first. */
  slowlog: SlowCommand[];
  counts: Counts;
  /** True at the server's first start, when there was no file to load. */
  isNew: boolean;
  runId: string;
  idRandom: RandomStream;
  diskRandom: RandomStream;
  startedUs: number;
  /** Null if no command is renamed or disabled. */
  commandNames: CommandNames | null;
  /** True once the process has asked to end. */
  exited: boolean;
  keyspace: Keyspace;
  /** For SPOP and the like; null until one is used. */
  keyRandom: RandomStream | null;
  /** A client has used WATCH, a blocking command other than BLPOP, or keyspace notifications. */
  areKeysObserved: boolean;
  limits?: ServerLimits | undefined;
  /** A lower bound on `maxmemory` minus the memory of the data. Negative if it must be recomputed. */
  roomBytes: number;
  /** Commands that take memory get -OOM. */
  isFull: boolean;
  /** The names of the evicted keys, without populated ones. */
  evicted: Set<string>;
  /** By connection. */
  clients: ConnectionTable<Client>;
  /** Channel and pattern subscribers, in the order they subscribed. */
  channels: Map<string, ConnectionId[]>;
  patterns: Map<string, ConnectionId[]>;
  shardChannels: Map<string, ConnectionId[]>;
  /** The buffers of subscribers that have fallen behind. */
  outputBuffers: Map<ConnectionId, OutputBuffer>;
  /** The script cache, by SHA-1. */
  scripts: Map<string, CachedScript>;
  /** The 48 bits of the generator behind Lua's `math.random`. */
  scriptRandom: number;
  link: MasterLink;
  replicas: Replica[];
  replId: string;
  replId2: string;
  /** -1: no second id. */
  secondOffset: number;
  /** `master_repl_offset`: produced by a master, applied by a replica. */
  offset: number;
  backlog: Backlog | null;
  /** The next write is preceded by SELECT. */
  selectNext: boolean;
  /** The database of the last command in the replication stream. */
  streamDatabase: number;
  /** `repl_no_slaves_since`. */
  noReplicasSinceSec: number;
  /** `repl_good_slaves_count`, refreshed at the points of R-MINREP-2 only. */
  goodReplicas: number;
  /** Writes get -NOREPLICAS. */
  fenced: boolean;
  syncFull: number;
  syncPartialOk: number;
  syncPartialErr: number;
  /** The number of child processes so far. */
  forks: number;
  child: Child | null;
  load: Load | null;
  save?: ForegroundSave | undefined;
  persistence: Persistence;
  cron: Cron;
  shutdown: Shutdown;
  pauses: Pauses;
  failover: ManualFailover;
  /** What the running EXEC or script propagates, or null outside of one. */
  batch: StreamItem[] | null;
  isInScript: boolean;
  /** Clients held by a pause, in order. */
  held: ConnectionId[];
  /** Clients blocked in WAIT or on keys, in order. */
  waiting: ConnectionId[];
  /** Keys that have changed while clients were blocked, until these have looked at them. */
  readyKeys: Set<string>;
  /** Clients that watch keys. */
  watching: ConnectionId[];
  /** Clients that are closed at the end of this pass, once they have their last reply. */
  dismissed: ConnectionId[];
  /** The clients that have been unblocked, and whose pending requests are still to be handled. */
  unblocked: ConnectionId[];
  /**
   * True if due times have changed, so that the wake-up must be scheduled again at the end of this stimulus.
   */
  rescheduleNeeded: boolean;
}

/**
 * False if a typed request on keys may take the fast path, which ignores other databases, expiry and
 * observers.
 */
export function needsGeneralPath(state: RedisState, client: Client): boolean {
  return client.database !== 0 || state.areKeysObserved || state.keyspace.expires.size > 0;
}

export function isReplica(state: RedisState): boolean {
  return state.config.replicaof !== null;
}

export interface BufferedOutput {
  bufferBytes: number;
  /** Since when the buffer is over its soft limit; 0: it is not. */
  overSoftSec: number;
}
