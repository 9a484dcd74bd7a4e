/**
 * The model of an application that sends one command at a time through a client library, and the helpers that
 * all library models share: write bookkeeping, timers, CPU contention and connections.
 */
import type { Message, Reply } from '../../commands.ts';
import type { HostPort } from '../../network/address.ts';
import type { ConnectionId, Host, KeepAlive } from '../../process.ts';
import { drawBelow, drawFrom, drawUint32, type RandomStream } from '../../random.ts';
import { authenticate } from '../authenticate.ts';
import {
  BUSY_SHARES,
  TIME_SLICE_US,
  TIMER_LATENESS_US,
  TIMER_SLACK,
  WAKEUP_SLICE_US,
} from '../calibration.ts';
import { type ClientErrorKind, countRefusal, errorKind } from '../refusals.ts';
import { type SentinelAddress, type WriteRecord, writeKey } from '../state.ts';
import {
  createReceived,
  receivedKindOf,
  recordReceived,
  requestOf,
  type Task,
  type TaskCommand,
} from '../tasks.ts';
import type { ClientCredentials } from './credentials.ts';
import type { OptionTable } from './options.ts';

export const NEVER = Number.POSITIVE_INFINITY;

export interface ApplicationSpec {
  readonly name: string;
  readonly masterName: string;
  readonly sentinels: readonly SentinelAddress[];
  /** The command that the application sends every `writeUs`. */
  readonly task: Task;
  readonly writeUs: number;
  readonly firstWriteUs: number;
  readonly user: string | null;
  readonly password: string | null;
  readonly library: string;
  /** A key of {@link Library.versions}. */
  readonly version: string;
  /** The framework that creates the client. Only the recorder needs it, to run the real one. */
  readonly framework?: string;
  /** The library options as written in the scenario, without defaults. */
  readonly options: unknown;
  /**
   * The range from which {@link Application.busy} is drawn. Null if the scenario does not specify the CPU
   * load.
   */
  readonly busy: CpuLoadRange | null;
}

/** A range of CPU load, as fractions of time from 0 to 1. */
export interface CpuLoadRange {
  readonly least: number;
  readonly most: number;
}

/** The state of an application process. `LibraryState` is the library model's private state. */
export interface Application<LibraryState = unknown> extends WriteRecord {
  readonly spec: ApplicationSpec;
  readonly state: LibraryState;
  /** True while a write has been handed to the library and has not completed. */
  isWriting: boolean;
  nextWriteUs: number;
  /** The last message received, and the connection it arrived on. */
  lastMessage: Message | null;
  lastMessageConnection: ConnectionId;
  /** The connection that carries the application's subscription; 0 if it has none. */
  subscription: ConnectionId;
  /** The firing time of each library timer in microseconds, indexed like {@link Library.timers}. */
  readonly timers: number[];
  readonly rng: RandomStream;
  readonly timerLatenessUs: number;
  /** The fraction of time in which other programs occupy the application's CPU core. */
  readonly busy: number;
  readonly schedulerRng: RandomStream;
}

type ApplicationHandler<LibraryState> = (application: Application<LibraryState>, host: Host) => void;

/** The model of one client library: its options and its event handlers. */
export interface Library<LibraryState> {
  /** The option table of each modelled version. A key is `major` or `major.minor`; the highest is the current release. */
  readonly versions: Readonly<Record<string, OptionTable>>;
  /** The version that the bare name means in a scenario. It never changes, so stored scenarios keep their meaning. */
  readonly bareVersion: string;
  /**
   * Returns the credentials that the library sends. `options` are as written, without defaults. `given` has
   * those from the client's other keys or from its deployment, which apply where the options name none.
   */
  credentials?(options: unknown, given: ClientCredentials, version: string): ClientCredentials;
  /** The subcommands of SENTINEL without which it finds no master. Only GET-MASTER-ADDR-BY-NAME, if absent. */
  sentinelQueries?(options: unknown): readonly string[];
  /** The commands that an application can repeat with this model. All of them, if absent. */
  readonly commands?: readonly TaskCommand[];
  /** Creates the library's initial state. */
  create(spec: ApplicationSpec): LibraryState;
  /** Called when the application creates its client object. */
  start: ApplicationHandler<LibraryState>;
  /** Called for each write. The library completes the write with {@link acknowledge} or {@link reject}. */
  write: ApplicationHandler<LibraryState>;
  connected(application: Application<LibraryState>, host: Host, connection: ConnectionId): void;
  /** Called when a connection closes or a connection attempt fails. */
  lost(
    application: Application<LibraryState>,
    host: Host,
    connection: ConnectionId,
    reason: ClientErrorKind,
  ): void;
  receive(
    application: Application<LibraryState>,
    host: Host,
    connection: ConnectionId,
    message: Message,
  ): void;
  /** Set if `receive` handles WRONGPASS. Otherwise that reply closes the connection, and `lost` is called. */
  readonly receivesRefusedLogin?: true;
  /** The handler of each timer, indexed like {@link Application.timers}. */
  readonly timers: readonly ApplicationHandler<LibraryState>[];
  /** Called after each message on the subscription's connection. */
  subscriptionMessage?: ApplicationHandler<LibraryState>;
  /** True if the running timers only fail commands, and none will close the connection to a silent master. */
  keepsSilentConnection?(application: Application<LibraryState>): boolean;
  /** The library writes to an old master that comes back, until it is demoted. No option prevents that. */
  readonly returnsToOldMaster?: true;
  /** True while some writes go to the new master and others still time out on the old one, which will end. */
  isLeavingOldMaster?(application: Application<LibraryState>): boolean;
}

export function createApplication<LibraryState>(
  spec: ApplicationSpec,
  library: Library<LibraryState>,
  host: Host,
): Application<LibraryState> {
  const rng = host.stream('library');
  const schedulerRng = host.stream('queue');
  return {
    name: spec.name,
    task: spec.task,
    writeUs: spec.writeUs,
    connectedTo: '',
    sequence: 0,
    ackedSequences: [],
    ackedAtUs: [],
    ackedBy: [],
    refused: [],
    received: createReceived(receivedKindOf(spec.task)),
    spec,
    state: library.create(spec),
    isWriting: false,
    nextWriteUs: host.nowUs + spec.firstWriteUs,
    lastMessage: null,
    lastMessageConnection: 0,
    subscription: 0,
    timers: library.timers.map(() => NEVER),
    rng,
    timerLatenessUs: drawFrom(rng, TIMER_LATENESS_US),
    busy: drawCpuLoad(schedulerRng, spec.busy === null ? BUSY_SHARES : [spec.busy]),
    schedulerRng,
  };
}

// --- Writes -----------------------------------------------------------------------------------------------------

export function beginWrite(application: Application, host: Host): void {
  application.isWriting = true;
  application.nextWriteUs = host.nowUs + application.writeUs! + drawWriteLatenessUs(application);
}

/**
 * Completes the current command successfully. A command that returns data takes the last received message as
 * its reply.
 */
export function acknowledge(application: Application, host: Host): void {
  if (application.received !== null) {
    completeRead(application, host);
    return;
  }
  application.ackedSequences.push(application.sequence);
  application.ackedAtUs.push(host.nowUs);
  application.ackedBy.push(application.connectedTo);
  endWrite(application, host);
}

/**
 * Completes a GET, BLPOP or SUBSCRIBE. A subscription stays open until its connection ends; after a BLPOP the
 * next one is sent immediately.
 */
function completeRead(application: Application, host: Host): void {
  const { task, received, lastMessage, lastMessageConnection } = application;
  recordReceived(task, received!, host, lastMessage!);
  if (task.command === 'SUBSCRIBE') {
    application.subscription = lastMessageConnection;
    return;
  }
  if (task.command === 'BLPOP') application.nextWriteUs = host.nowUs;
  endWrite(application, host);
}

/** Ends the subscription, so that the application subscribes again through the library. */
export function endSubscription(application: Application, host: Host): void {
  application.subscription = 0;
  if (application.isWriting) endWrite(application, host);
}

export function reject(application: Application, host: Host, kind: ClientErrorKind | string): void {
  countRefusal(application.refused, host, kind);
  endWrite(application, host);
}

function endWrite(application: Application, host: Host): void {
  application.isWriting = false;
  application.nextWriteUs = Math.max(application.nextWriteUs, host.nowUs);
  application.sequence++;
}

/**
 * Completes write number `sequence` with a reply or an error. Does nothing if the application has already
 * seen that write complete, for example by a timeout while the library still had it queued.
 */
export function settleWrite(
  application: Application,
  host: Host,
  sequence: number,
  reply: Reply | ClientErrorKind,
): void {
  if (!application.isWriting || sequence !== application.sequence) return;
  if (typeof reply === 'string') reject(application, host, reply);
  else if (reply.kind === 'error') reject(application, host, errorKind(reply.text));
  else acknowledge(application, host);
}

export function sendWrite(
  application: Application,
  host: Host,
  connection: ConnectionId,
  sequence: number,
): void {
  host.send(connection, requestOf(application.task, writeKey(application.name, sequence)));
}

// --- Timers -----------------------------------------------------------------------------------------------------

/** Draws how late the application wakes for its next write, in microseconds. */
function drawWriteLatenessUs(application: Application): number {
  const lateUs = drawBelow(application.rng, application.timerLatenessUs);
  return hasExplicitLoad(application) ? lateUs + drawRunQueueLength(application) * WAKEUP_SLICE_US : lateUs;
}

/** Starts a library timer. With a null delay, the timer never fires. */
export function setTimer(application: Application, host: Host, timer: number, delayUs: number | null): void {
  application.timers[timer] = firesAtUs(application, host, delayUs);
}

export function stopTimer({ timers }: Application, timer: number): void {
  timers[timer] = NEVER;
}

export function firesAtUs(application: Application, host: Host, delayUs: number | null): number {
  return delayUs === null ? NEVER : host.nowUs + delayUs + oversleepUs(application, delayUs);
}

function oversleepUs(application: Application, delayUs: number): number {
  const slackUs = drawBelow(
    application.schedulerRng,
    Math.ceil(delayUs * TIMER_SLACK * application.busy) + 1,
  );
  return slackUs + drawRunQueueLength(application) * WAKEUP_SLICE_US;
}

// --- CPU contention ---------------------------------------------------------------------------------------------

function drawCpuLoad(rng: RandomStream, machines: readonly CpuLoadRange[]): number {
  const uniform = (drawUint32(rng) / 0x100000000) * machines.length;
  const { least, most } = machines[Math.floor(uniform)]!;
  return least + (most - least) * (uniform % 1);
}

/**
 * True if the scenario sets the CPU load (`busy`). Such load is modelled as CPU-bound processes competing
 * with a container or service, which has two extra effects: all threads of the application share one time
 * slice, and the application waits for the core before each write. The default load has neither effect,
 * because the recordings behind {@link BUSY_SHARES} show neither.
 */
function hasExplicitLoad({ spec }: Application): boolean {
  return spec.busy !== null;
}

/** Draws the number of processes ahead of the application in the run queue (geometric distribution). */
function drawRunQueueLength({ busy, schedulerRng }: Application): number {
  const uniform = drawUint32(schedulerRng) / 0x100000000;
  let others = 0;
  for (let share = busy; uniform < share; share *= busy) others++;
  return others;
}

/**
 * Blocks the application for a computation that takes `durationUs` on an idle machine, plus the time spent in
 * the run queue.
 */
export function spendCpuTime(application: Application, host: Host, durationUs: number): void {
  let elapsedUs = 0;
  for (let restUs = durationUs; restUs > 0; restUs -= TIME_SLICE_US) {
    elapsedUs += Math.min(restUs, TIME_SLICE_US) * (1 + drawRunQueueLength(application));
  }
  host.stall(elapsedUs);
}

/**
 * The delay caused by `durationUs` of work in helper threads, which run in parallel only while a core is
 * free.
 */
export function helperThreadDelayUs(application: Application, durationUs: number): number {
  return hasExplicitLoad(application) ? Math.round(durationUs * application.busy) : 0;
}

// --- Connections ------------------------------------------------------------------------------------------------

/** A connection opened by a client library. */
export interface LibraryLink {
  /** 0 if the connection has closed. */
  connection: ConnectionId;
  readonly endpoint: HostPort;
  /** The number of outstanding replies to the handshake commands. */
  handshakeReplies: number;
}

export function isSameEndpoint(one: HostPort, other: HostPort): boolean {
  return one.host === other.host && one.port === other.port;
}

/** Starts connecting to `endpoint`. Returns null if the hostname does not resolve. */
export function openLink(
  host: Host,
  endpoint: HostPort,
  keepAlive: KeepAlive | null = null,
): LibraryLink | null {
  const address = host.resolve(endpoint.host);
  if (address === null) return null;
  return { connection: host.connect(address, endpoint.port, keepAlive), endpoint, handshakeReplies: 0 };
}

export function closeLink(host: Host, link: LibraryLink | null): void {
  if (link !== null && link.connection !== 0) host.close(link.connection);
}

/**
 * Sends the connection handshake: AUTH if needed, then CLIENT SETNAME, which the model sends in place of the
 * real libraries' HELLO and CLIENT SETINFO.
 */
export function sendHandshake(
  host: Host,
  link: LibraryLink,
  { user, password }: { readonly user: string | null; readonly password: string | null },
): void {
  link.handshakeReplies = 1 + authenticate(host, link.connection, password, user);
  host.send(link.connection, { kind: 'CLIENT SETNAME', clientName: '' });
}
