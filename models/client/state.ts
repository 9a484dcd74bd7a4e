/**
 * The configuration and state of the generic client, which sends one write at a time at a fixed interval and
 * records every acknowledgement.
 */

import type { Request } from '../commands.ts';
import { objectList } from '../objectList.ts';
import type { ConnectionId, Host } from '../process.ts';
import { drawFrom, type RandomStream } from '../random.ts';
import { TIMER_LATENESS_US } from './calibration.ts';
import type { Refusals } from './refusals.ts';
import { createReceived, type Received, receivedKindOf, type Task } from './tasks.ts';

/** A Sentinel's address and credentials, as configured in a client. */
export interface SentinelAddress {
  readonly host: string;
  readonly port: number;
  /** Null if no user name is configured. */
  readonly user: string | null;
  readonly password: string | null;
}

export interface ClientSpec {
  readonly name: string;
  readonly masterName: string;
  /**
   * The Sentinels, in the order in which they are asked. Empty for a client that uses a fixed node
   * (`direct`).
   */
  readonly sentinels: readonly SentinelAddress[];
  /**
   * The fixed node of a client that does not use Sentinel. Null for a client that asks the Sentinels for the
   * master.
   */
  readonly direct: { readonly host: string; readonly port: number } | null;
  readonly rediscover: 'on-error' | 'always';
  /** The command that the client sends every `writeUs`. */
  readonly task: Task;
  /** The interval between the starts of two writes. Null if the client does not write. */
  readonly writeUs: number | null;
  /** The reply timeout. Null if the client waits forever. */
  readonly timeoutUs: number | null;
  /** A write counts only if WAIT reports this many replicas. Default: 0, which sends no WAIT. */
  readonly waitReplicas?: number;
  readonly subscribe: boolean;
  readonly user: string | null;
  readonly password: string | null;
  /** The delay before the first write, random within one interval so that clients do not write in step. */
  readonly firstWriteUs: number;
  /**
   * The interval between the starts of two reads, and the delay before the first. Null if the client does not
   * read.
   */
  readonly reads: { readonly everyUs: number; readonly firstUs: number } | null;
}

/** A running search for the master. */
export interface Discovery {
  /** The index of the queried Sentinel. */
  sentinel: number;
  step: 'asking' | 'checking';
  connection: ConnectionId;
  /** The `address:port` of the node whose role is being checked. */
  address: string;
  /** The number of AUTH replies still to skip on the node's connection. */
  skipReplies: number;
  deadlineUs: number;
}

/** An address that a Sentinel has reported. */
export interface Candidate {
  readonly host: string;
  readonly port: number;
}

/** A running search for a replica to read from. */
export interface ReplicaSearch {
  /** The index of the queried Sentinel. */
  sentinel: number;
  step: 'asking' | 'connecting';
  connection: ConnectionId;
  /** The number of AUTH replies still to skip. */
  skipReplies: number;
  /** The usable replicas that the Sentinel has reported. */
  readonly replicas: Candidate[];
  /** The nodes still to try, in order. */
  candidates: Candidate[];
  deadlineUs: number;
}

/** The part of a client's state that a replica search uses. */
export interface Searcher {
  readonly masterName: string;
  readonly sentinels: readonly SentinelAddress[];
  readonly timer: RandomStream;
  readonly choice: RandomStream;
  search: ReplicaSearch | null;
}

/** The state of a client's reads, which run alongside its writes. */
export interface Reader extends Searcher {
  readonly readUs: number;
  readonly timerLatenessUs: number;
  /** The read connection; 0 if there is none. */
  connection: ConnectionId;
  /** The number of AUTH replies still to skip on the read connection. */
  skipReplies: number;
  /** True during a read or a replica search. */
  busy: boolean;
  replyDeadlineUs: number;
  nextReadUs: number;
}

/** The record of commands and their results that both the generic client and the library models keep. */
export interface WriteRecord {
  readonly name: string;
  readonly task: Task;
  /** The interval between writes. Null if the client does not write. */
  readonly writeUs: number | null;
  /** The `address:port` of the node on the data connection. */
  connectedTo: string;
  /** The sequence number of the current write, or of the next one. */
  sequence: number;
  readonly ackedSequences: number[];
  readonly ackedAtUs: number[];
  /** The value of {@link connectedTo} at each acknowledgement. */
  readonly ackedBy: string[];
  readonly refused: Refusals[];
  /** The values received through GET, BLPOP or SUBSCRIBE. Null if the client only writes. */
  readonly received: Received | null;
}

export interface ClientState extends WriteRecord {
  readonly sentinels: readonly SentinelAddress[];
  readonly direct: { readonly host: string; readonly port: number } | null;
  readonly rediscover: 'on-error' | 'always';
  readonly timeoutUs: number | null;
  readonly user: string | null;
  readonly password: string | null;
  /** The data connection; 0 if there is none. */
  connection: ConnectionId;
  /** The number of AUTH replies still to skip on the data connection. */
  skipReplies: number;
  discovery: Discovery | null;
  /** One connection per Sentinel, kept open between discoveries; 0 if not connected. */
  readonly sentinelConnections: ConnectionId[];
  /** The number of outstanding AUTH replies on each Sentinel connection. */
  readonly sentinelGreetings: number[];
  /** The GET-MASTER-ADDR-BY-NAME request sent to Sentinels. */
  readonly question: Request;
  /** The start time of the current write; -1 if there is none. */
  startedUs: number;
  /** True after the write is sent and until its reply arrives. */
  awaitingReply: boolean;
  /** Absent for a client that sends no WAIT. */
  readonly wait?: { readonly replicas: number; isPending: boolean };
  replyDeadlineUs: number;
  nextWriteUs: number;
  /** One +switch-master subscription per Sentinel; 0 if not connected. */
  readonly subscriptions: ConnectionId[];
  resubscribeUs: number;
  readonly timer: RandomStream;
  /** The maximum delay with which this client's timers fire. */
  readonly timerLatenessUs: number;
  /** Null for a client that does not read. */
  readonly reader: Reader | null;
}

/** What a client keeps if it is stopped and started during a run. */
export interface ClientDisk {
  /** That of its latest start, which the next one continues. */
  record: WriteRecord | null;
  /** The server that it connects to at its start, without asking the Sentinels. */
  server: Candidate | null;
  /** If true, the run result includes the record even though the process has ended. */
  isCountedWhileDown?: boolean;
}

/** Lets a client that has restarted go on with the record of its previous start. */
export function continueRecord(disk: ClientDisk, record: WriteRecord): void {
  if (disk.record !== null) {
    const { sequence, ackedSequences, ackedAtUs, ackedBy, refused, received } = disk.record;
    Object.assign(record, { sequence, ackedSequences, ackedAtUs, ackedBy, refused, received });
  }
  disk.record = record;
}

export function createClientState(spec: ClientSpec, host: Host, reader: Reader | null): ClientState {
  const { nowUs } = host;
  const timer = host.stream('timer');
  return {
    name: spec.name,
    task: spec.task,
    sentinels: spec.sentinels,
    direct: spec.direct,
    rediscover: spec.rediscover,
    writeUs: spec.writeUs,
    timeoutUs: spec.timeoutUs,
    user: spec.user,
    password: spec.password,
    connection: 0,
    connectedTo: '',
    skipReplies: 0,
    discovery: null,
    sentinelConnections: spec.sentinels.map(() => 0),
    sentinelGreetings: spec.sentinels.map(() => 0),
    question: { kind: 'SENTINEL', words: ['GET-MASTER-ADDR-BY-NAME', spec.masterName] },
    startedUs: -1,
    awaitingReply: false,
    ...(spec.waitReplicas ? { wait: { replicas: spec.waitReplicas, isPending: false } } : {}),
    replyDeadlineUs: Number.POSITIVE_INFINITY,
    nextWriteUs: spec.writeUs === null ? Number.POSITIVE_INFINITY : nowUs + spec.firstWriteUs,
    sequence: 0,
    ackedSequences: [],
    ackedAtUs: [],
    ackedBy: objectList(),
    refused: objectList(),
    received: createReceived(spec.reads === null ? receivedKindOf(spec.task) : 'read'),
    subscriptions: spec.subscribe ? spec.sentinels.map(() => 0) : [],
    timer,
    timerLatenessUs: drawFrom(timer, TIMER_LATENESS_US),
    resubscribeUs: spec.subscribe ? nowUs : Number.POSITIVE_INFINITY,
    reader,
  };
}

/**
 * A cache of write keys by client name. Runs reuse the same keys, and V8 then hashes each string only once.
 */
const keyCache = new Map<string, string[]>();
/** The cache limit per client, so that long runs do not exhaust memory. */
const MAX_CACHED_KEYS = 10_000;

let lastLookup = { client: '', keys: [] as string[] };

/** Returns a client's cached keys, with a fast path for the client of the previous call. */
function cachedKeysOf(client: string): string[] {
  if (lastLookup.client === client) return lastLookup.keys;
  const keys = keyCache.get(client) ?? [];
  keyCache.set(client, keys);
  lastLookup = { client, keys };
  return keys;
}

/**
 * Returns the key of a client's write. Every write has its own key, so that it can be checked for loss at the
 * end.
 */
export function writeKey(client: string, sequence: number): string {
  const cached = cachedKeysOf(client);
  const key = cached[sequence] ?? `${client}:${sequence}`;
  if (sequence < MAX_CACHED_KEYS) cached[sequence] = key;
  return key;
}
