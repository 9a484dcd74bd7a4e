/** An application that writes through a client library, one write at a time, and what the library models share. */
import type { Message, Reply } from '../../commands.ts';
import type { ConnectionId, Host, KeepAlive } from '../../process.ts';
import { drawBelow, drawFrom, drawUint32, type RandomStream } from '../../random.ts';
import { authenticate } from '../authenticate.ts';
import { countRefusal, errorKind, type OwnRefusal } from '../refusals.ts';
import { type SentinelAddress, TIMER_LATENESS_US, type WriteRecord, writeKey } from '../state.ts';
import { receive, receivedBy, requestOf, type Task, wantedBy } from '../tasks.ts';
import type { OptionTable } from './options.ts';

export const NEVER = Number.POSITIVE_INFINITY;

export interface ApplicationSpec {
  readonly name: string;
  readonly masterName: string;
  readonly sentinels: readonly SentinelAddress[];
  /** What it does every `writeUs`. */
  readonly task: Task;
  readonly writeUs: number;
  readonly firstWriteUs: number;
  readonly user: string | null;
  readonly password: string | null;
  readonly library: string;
  /** One of {@link Library.versions}. */
  readonly version: string;
  /** As written. */
  readonly options: unknown;
  /** What {@link Application.busy} is drawn from; null: its machine is not known. */
  readonly busy: Shares | null;
}

/** From so much of the time to so much. */
export interface Shares {
  readonly least: number;
  readonly most: number;
}

/** `Own` is what the library remembers. */
export interface Application<Own = unknown> extends WriteRecord {
  readonly spec: ApplicationSpec;
  readonly own: Own;
  /** A write is under way: the library has it. */
  isWriting: boolean;
  nextWriteUs: number;
  /** What came last, and over which connection. */
  heard: Message | null;
  heardOver: ConnectionId;
  /** The connection that its subscription lasts as long as; 0: it has none. */
  subscription: ConnectionId;
  /** When each timer of the library fires, by its place among them. */
  readonly timers: number[];
  readonly luck: RandomStream;
  readonly timerLatenessUs: number;
  /** The core that it runs on is busy with others for this share of its time. */
  readonly busy: number;
  readonly queueLuck: RandomStream;
}

type Act<Own> = (application: Application<Own>, host: Host) => void;

/** How a library does what it does. */
export interface Library<Own> {
  /** The options of each version that is modelled, the usual one last. */
  readonly versions: Readonly<Record<string, OptionTable>>;
  /** What it remembers at first. */
  create(spec: ApplicationSpec): Own;
  /** The application has made its client. */
  start: Act<Own>;
  /** The application writes: the library answers by {@link acknowledge} or {@link reject}. */
  write: Act<Own>;
  connected(application: Application<Own>, host: Host, connection: ConnectionId): void;
  /** A connection has ended, or was never made. */
  lost(application: Application<Own>, host: Host, connection: ConnectionId, why: OwnRefusal): void;
  receive(application: Application<Own>, host: Host, connection: ConnectionId, message: Message): void;
  /** What each timer does, in the order of {@link Application.timers}. */
  readonly timers: readonly Act<Own>[];
  /** Something has come over the subscription. */
  listened?: Act<Own>;
}

export function createApplication<Own>(
  spec: ApplicationSpec,
  library: Library<Own>,
  host: Host,
): Application<Own> {
  const luck = host.stream('library');
  const queueLuck = host.stream('queue');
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
    received: receivedBy(wantedBy(spec.task)),
    spec,
    own: library.create(spec),
    isWriting: false,
    nextWriteUs: host.nowUs + spec.firstWriteUs,
    heard: null,
    heardOver: 0,
    subscription: 0,
    timers: library.timers.map(() => NEVER),
    luck,
    timerLatenessUs: drawFrom(luck, TIMER_LATENESS_US),
    busy: drawBusy(queueLuck, spec.busy === null ? BUSY_SHARES : [spec.busy]),
    queueLuck,
  };
}

// --- Writes -----------------------------------------------------------------------------------------------------

export function beginWrite(application: Application, host: Host): void {
  application.isWriting = true;
  application.nextWriteUs = host.nowUs + application.writeUs! + lateness(application);
}

/** What was heard last is the reply to the command under way. */
export function acknowledge(application: Application, host: Host): void {
  if (application.received !== null) {
    answer(application, host);
    return;
  }
  application.ackedSequences.push(application.sequence);
  application.ackedAtUs.push(host.nowUs);
  application.ackedBy.push(application.connectedTo);
  endWrite(application, host);
}

/** A subscription lasts as long as its connection; whoever has a job looks for the next one at once. */
function answer(application: Application, host: Host): void {
  const { task, received, heard, heardOver } = application;
  receive(task, received!, host, heard!);
  if (task.command === 'SUBSCRIBE') {
    application.subscription = heardOver;
    return;
  }
  if (task.command === 'BLPOP') application.nextWriteUs = host.nowUs;
  endWrite(application, host);
}

/** The application listens anew, through the library. */
export function endSubscription(application: Application, host: Host): void {
  application.subscription = 0;
  if (application.isWriting) endWrite(application, host);
}

export function reject(application: Application, host: Host, kind: OwnRefusal | string): void {
  countRefusal(application.refused, host, kind);
  endWrite(application, host);
}

function endWrite(application: Application, host: Host): void {
  application.isWriting = false;
  application.nextWriteUs = Math.max(application.nextWriteUs, host.nowUs);
  application.sequence++;
}

/** Ends the write of this number, unless it has ended before: the library may still carry it. */
export function settle(
  application: Application,
  host: Host,
  sequence: number,
  reply: Reply | OwnRefusal,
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

/** How late the program wakes for its next write, this time. */
function lateness(application: Application): number {
  const lateUs = drawBelow(application.luck, application.timerLatenessUs);
  return takesTurns(application) ? lateUs + ahead(application) * WAKING_TURN_US : lateUs;
}

/** Linux lets a program sleep up to 0.1 % longer than it asks for, but not one with real-time priority, which no other one holds up either. */
const SLACK = 0.001;

/** Null: it never fires. */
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
  const slackUs = drawBelow(application.queueLuck, Math.ceil(delayUs * SLACK * application.busy) + 1);
  return slackUs + ahead(application) * WAKING_TURN_US;
}

// --- A busy machine ---------------------------------------------------------------------------------------------

/**
 * For so much of its time a core is busy with other programs, on two machines that were recorded (docs/fidelity.md): beside two
 * clusters, and beside the applications of `clients-crash`, `clients-freeze` and `clients-unreachable`. An application whose machine
 * is not known runs on one like these.
 */
const BUSY_SHARES = [
  { least: 0, most: 0.6 },
  { least: 0.84, most: 0.94 },
] as const;

function drawBusy(luck: RandomStream, machines: readonly Shares[]): number {
  const drawn = (drawUint32(luck) / 0x100000000) * machines.length;
  const { least, most } = machines[Math.floor(drawn)]!;
  return least + (most - least) * (drawn % 1);
}

/**
 * A share that is stated is that of others who compute without end, beside a container or a service: all its threads have one turn, and
 * it queues before each write. The recordings behind {@link BUSY_SHARES} show neither.
 */
function takesTurns({ spec }: Application): boolean {
  return spec.busy !== null;
}

/** Linux lets a program compute for so long while others wait, and for so long while one wakes. */
const TURN_US = 3000;
const WAKING_TURN_US = 750;

/** How many others have their turn before the program: whoever waits for a core finds a queue. */
function ahead({ busy, queueLuck }: Application): number {
  const drawn = drawUint32(queueLuck) / 0x100000000;
  let others = 0;
  for (let share = busy; drawn < share; share *= busy) others++;
  return others;
}

/** The program computes for so long on an idle machine, and does nothing else meanwhile. */
export function compute(application: Application, host: Host, durationUs: number): void {
  let elapsedUs = 0;
  for (let restUs = durationUs; restUs > 0; restUs -= TURN_US) {
    elapsedUs += Math.min(restUs, TURN_US) * (1 + ahead(application));
  }
  host.stall(elapsedUs);
}

/** What the work of its other threads costs a program: they run beside it only where a core is free. */
export function helpersCostUs(application: Application, durationUs: number): number {
  return takesTurns(application) ? Math.round(durationUs * application.busy) : 0;
}

// --- Connections ------------------------------------------------------------------------------------------------

export interface Endpoint {
  readonly host: string;
  readonly port: number;
}

/** A connection that a library has made. */
export interface Line {
  /** 0: there is none. */
  connection: ConnectionId;
  readonly endpoint: Endpoint;
  /** Replies still to come to what the library says of itself before anything else. */
  greetings: number;
}

export function isSame(one: Endpoint, other: Endpoint): boolean {
  return one.host === other.host && one.port === other.port;
}

/** Null: the name does not resolve. */
export function openLine(host: Host, endpoint: Endpoint, keepAlive: KeepAlive | null = null): Line | null {
  const address = host.resolve(endpoint.host);
  if (address === null) return null;
  return { connection: host.connect(address, endpoint.port, keepAlive), endpoint, greetings: 0 };
}

export function closeLine(host: Host, line: Line | null): void {
  if (line !== null && line.connection !== 0) host.close(line.connection);
}

/** Logs in and says which library this is, as HELLO and CLIENT SETINFO do. */
export function greet(
  host: Host,
  line: Line,
  { user, password }: { readonly user: string | null; readonly password: string | null },
): void {
  line.greetings = 1 + authenticate(host, line.connection, password, user);
  host.send(line.connection, { kind: 'CLIENT SETNAME', clientName: '' });
}
