/** The state of one Sentinel process, as plain data. Times are wall-clock microseconds unless a field says otherwise. */

import type { AclDisk, User } from '../acl/user.ts';
import type { NodeInfo, Request } from '../commands.ts';
import type { Session } from '../connection/session.ts';
import type { ConnectionTable } from '../connectionTable.ts';
import type { Machine } from '../machine.ts';
import type { ConnectionId } from '../process.ts';
import type { RandomStream } from '../random.ts';
import type { ServerTraits } from '../serverTraits.ts';
import type { TlsSettings } from '../tls.ts';
import type { KnownReplica, MonitoredMaster, SentinelConfig } from './config.ts';
import type { Periods } from './periods.ts';

/** What a Sentinel is started with. */
export interface SentinelSpec {
  readonly config: SentinelConfig;
  /** Whether the configuration file can be rewritten. */
  readonly configFile: 'writable' | 'not-replaceable' | 'read-only' | 'none';
  readonly machine: Machine;
  /** Left out for Redis 7.0.15. */
  readonly traits?: ServerTraits;
  /** True: every tick is executed; false: ticks that are proven no-ops are skipped. */
  readonly literalTicks: boolean;
}

/** The content of the config file after Sentinel has rewritten it. Null before the first rewrite. */
export interface SentinelDisk extends AclDisk {
  saved: SentinelConfig | null;
}

/** The parts of the latest rewrite of the configuration file, which the next one reuses. */
export interface LastFlush {
  /** What was written. It differs from `disk.saved` if the file has been edited since. */
  config: SentinelConfig | null;
  /** By master name. */
  readonly aliasLines: ReadonlyMap<string, readonly KnownReplica[]>;
  /** By master id, for the masters that have not changed since. */
  readonly masters: Map<number, MonitoredMaster>;
}

export const NO_CONNECTION: ConnectionId = -1;
export const NO_INSTANCE = -1;

/**
 * The connections to one instance, with their timers. If several masters have the same other Sentinel, their entries
 * for it share one link (S-LINK-15, S-LINK-16). The field names follow sentinel.c.
 */
export interface Link {
  readonly id: number;
  refcount: number;
  /** True while a needed connection is missing (S-LINK-2). */
  disconnected: boolean;
  pendingCommands: number;
  /** The connection for commands. */
  cc: ConnectionId;
  /** The Pub/Sub connection, on which hello messages arrive. */
  pc: ConnectionId;
  ccConnUs: number;
  pcConnUs: number;
  pcLastActivityUs: number;
  /** When the oldest unanswered PING was sent, or 0 if there is none. */
  actPingUs: number;
  lastPingUs: number;
  /** When the last valid reply to a PING arrived. */
  lastAvailUs: number;
  /** When the last reply to a PING arrived, even an error. */
  lastPongUs: number;
  lastReconnUs: number;
}

/** A hostname as it was given, and its IP address, which is empty if the name did not resolve. */
export interface Address {
  readonly hostname: string;
  readonly ip: string;
  readonly port: number;
}

/** What this Sentinel knows about one master, replica or other Sentinel. */
export interface Instance {
  readonly id: number;
  /** The id of the master that it belongs to. For a master, its own id. */
  readonly masterId: number;
  readonly name: string;
  /** Its random position in Sentinel's hash tables, which decides the order in which instances are visited. */
  readonly place: number;
  flags: number;
  /** Empty until it is known. */
  runId: string;
  address: Address;
  linkId: number;
  /** The earliest time at which a tick could do anything for this instance (tick folding). */
  dueUs: number;
  configEpoch: number;
  lastPubUs: number;
  lastHelloUs: number;
  lastMasterDownReplyUs: number;
  /** When the latest SDOWN and ODOWN began. They are not cleared when the instance is up again (S-ROLE-9). */
  sDownSinceUs: number;
  oDownSinceUs: number;
  downAfterMs: number;
  masterRebootDownAfterMs: number;
  masterRebootSinceUs: number;
  /** When the last INFO reply was parsed, or 0 if none was. */
  infoRefreshUs: number;
  info: NodeInfo | null;
  /** What INFO last said of a FAILOVER command on the server, and since when. Only Valkey 9 reads it (S-COORD-7). */
  handover: 'unsupported' | 'none' | 'running';
  handoverChangeUs: number;
  /** MASTER, SLAVE, or 0 on a sentinel entry. */
  roleReported: number;
  roleReportedUs: number;
  slaveConfChangeUs: number;
  masterLinkDownMs: number;
  slavePriority: number;
  replicaAnnounced: boolean;
  slaveReconfSentUs: number;
  /** The master that a replica reports in INFO. Empty until it is known. */
  slaveMasterHost: string;
  slaveMasterPort: number;
  slaveMasterLinkUp: boolean;
  slaveReplOffset: number;
  quorum: number;
  parallelSyncs: number;
  /** On a master, this Sentinel's vote. On a peer, the vote that it reported. Empty if there is none. */
  leader: string;
  leaderEpoch: number;
  failoverEpoch: number;
  failoverState: number;
  failoverStateChangeUs: number;
  /** When the last failover attempt began, plus a random delay of up to 999 ms. 0 if there was none. */
  failoverStartUs: number;
  failoverTimeoutMs: number;
  failoverDelayLoggedUs: number;
  promotedSlaveId: number;
  notificationScript: string;
  clientReconfigScript: string;
  authUser: string;
  authPass: string;
  /** Maps a command in upper case to the name to send. Null if nothing is renamed. */
  renamedCommands: Record<string, string> | null;
  /** A master's replicas and other Sentinels, ordered by `place`. */
  replicaIds: number[];
  sentinelIds: number[];
  /** The last hello about this master, reused while its content is current. */
  hello: Extract<Request, { kind: 'PUBLISH' }> | null;
}

/** An outgoing connection. The queue has the requests without a reply, oldest at `head` (outbox.ts). */
export interface Outgoing {
  readonly pubsub: boolean;
  /** True if SUBSCRIBE was sent without renaming, because only then does hiredis expect messages (S-LINK-19). */
  subscribed: boolean;
  readonly linkId: number;
  readonly asked: number[];
  head: number;
  tail: number;
}

/** A connection that was made to this Sentinel. */
export interface SentinelClient extends Session {
  readonly sinceUs: number;
  /** When it sent its last command. */
  lastUs: number;
}

/** The times of the next ticks, on the monotonic clock (ticks.ts). */
export interface TickCursor {
  readonly stream: RandomStream;
  /** A ring buffer, with the next tick at `head`. */
  readonly timesUs: number[];
  head: number;
  /** The tick for which a wake was requested; it is executed, never skipped. */
  wakeUs: number;
  /** The due time from which `wakeUs` was computed. */
  dueUs: number;
  /** End of the last tick, executed or skipped. */
  lastEndUs: number;
}

export interface SentinelState {
  readonly spec: SentinelSpec;
  readonly traits: ServerTraits;
  readonly disk: SentinelDisk;
  /** The cache of the last rewrite. Null if any line may have changed since. */
  lastFlush: LastFlush | null;
  readonly bootedAtUs: number;
  /** Id of this process, as INFO shows it. */
  readonly processRunId: string;
  port: number;
  readonly tls?: TlsSettings | undefined;
  requirepass: string;
  users: readonly User[];
  myId: string;
  /** Greatest epoch seen, shared by all masters. */
  currentEpoch: number;
  announceIp: string | null;
  announcePort: number;
  resolveHostnames: boolean;
  announceHostnames: boolean;
  denyScriptsReconfig: boolean;
  sentinelUser: string;
  sentinelPass: string;
  readonly periods: Periods;
  /** CRASH_AFTER_ELECTION, CRASH_AFTER_PROMOTION (S-SIM-1). */
  simFailureFlags: number;
  tilt: boolean;
  tiltStartUs: number;
  /** Wall time of the last tick (S-TILT-1). */
  previousTimeUs: number;
  /** The monitored masters, ordered by `place`. */
  masterIds: number[];
  readonly mastersByName: Map<string, Instance>;
  /** By port, then by IP address and by hostname (masterIndex.ts). */
  readonly masterIdsByAddress: Map<number, Map<string, number[]>>;
  /** Indexed by id. A removed instance leaves null. */
  readonly instances: (Instance | null)[];
  readonly links: (Link | null)[];
  readonly outgoing: ConnectionTable<Outgoing>;
  readonly clients: ConnectionTable<SentinelClient>;
  /** Clients with at least one subscription. */
  subscribers: number;
  /** The number of client commands since the start. */
  commands: number;
  readonly ticks: TickCursor;
  /** Wall clock minus monotonic clock, as last seen. */
  clockOffsetUs: number;
  /** True if the due time of any instance may be out of date. */
  dueStale: boolean;
  /** True if a due time has changed since the wake-up was scheduled. */
  dueTouched: boolean;
  /** The earliest due time of all instances. Valid unless `dueStale` or `dueTouched` is set. */
  earliestDueUs: number;
  /** The next tick must be executed whatever the due times say. */
  tickForced: boolean;
  /** False until the first tick has announced the masters. */
  started: boolean;
  shutdownAsked: boolean;
  exited: boolean;
  /** The seed for the order of hash tables. */
  readonly order: number;
  readonly diskStream: RandomStream;
  readonly desync: RandomStream;
}

export function linkOf(state: SentinelState, instance: Instance): Link {
  return state.links[instance.linkId]!;
}

/** Returns the master that a replica or Sentinel belongs to, or the master itself. */
export function masterOf(state: SentinelState, instance: Instance): Instance {
  return state.instances[instance.masterId]!;
}

/** Call this after any change to the lines that the configuration file has about an instance. */
export function markUnsaved(state: SentinelState, instance: Instance): void {
  state.lastFlush?.masters.delete(instance.masterId);
}

/** The master record of this name (case sensitive), or null. */
export function masterByName(state: SentinelState, name: string): Instance | null {
  return state.mastersByName.get(name) ?? null;
}
