/**
 * A process is a pure state machine: it receives stimuli (messages, timers, signals) and asks its host for
 * effects. Its state is plain data, so a world can be copied at any instant. A model changes only its own state
 * and keeps no reference to the host, which may use virtual time or real sockets.
 */

import type { Message } from './commands.ts';
import type { EventName } from './events.ts';
import type { RandomStream } from './random.ts';
import type { ScriptEngine } from './scriptEngine.ts';

/** Names one end of a TCP connection within its process, counted from 1. Never reused within a run. */
export type ConnectionId = number;

/** TCP keep-alive: probes start after `idleUs` without traffic, and the connection ends if none is answered. */
export interface KeepAlive {
  readonly idleUs: number;
  readonly intervalUs: number;
  readonly probes: number;
}

export type Transport = 'plain' | 'tls' | 'tls-without-certificate';

/** Why a connection attempt failed. */
export type ConnectFailure = 'refused' | 'timed-out' | 'unreachable' | 'unresolvable';

/** How an established connection ended: the peer closed it, or the transport gave up. */
export type CloseReason = 'closed' | 'reset' | 'timed-out';

/** Signals that a process can handle itself. The engine applies SIGKILL, SIGSTOP and SIGCONT. */
export type Signal = 'TERM' | 'INT';

/**
 * Whether the peer reads what is sent. It is `blocked` if it does not read, is paused or cannot be reached, and
 * `waiting` if, in addition, sent data is still unread.
 */
export type OutputFlow = 'flowing' | 'blocked' | 'waiting';

/** How fast the other end takes data now. */
export interface Throughput {
  /** True if the peer is paused, busy for a long time, or unreachable. */
  readonly isBlocked: boolean;
  readonly linkBytesPerSecond: number;
  readonly readBytesPerSecond: number;
}

/** The effects a process may ask for, and the clocks it may read. Valid only during the call it is passed to. */
export interface Host {
  /** Monotonic time in microseconds. Grows within a stimulus only by {@link stall}. */
  readonly nowUs: number;
  /** Wall clock in microseconds: `nowUs` plus an offset that a clock jump changes. */
  readonly wallUs: number;
  /** Host name of this process's machine. */
  readonly name: string;
  /** Numeric address of this process's machine. */
  readonly address: string;

  /** Resolves a hostname, or returns null. The process is blocked during the lookup (S-HOST-1). */
  resolve(hostName: string): string | null;
  /**
   * Starts to connect to a numeric address; the outcome arrives as `connected` or `failed`.
   * Messages sent before that are buffered until the connection is established.
   * Without `transport`, the caller uses TLS exactly if the port does.
   */
  connect(address: string, port: number, keepAlive?: KeepAlive | null, transport?: Transport): ConnectionId;
  /** Sends at the end of this stimulus. Ignored on a connection that has ended. */
  send(connection: ConnectionId, message: Message): void;
  /** Closes after sending the pending output. The process gets no further input from the connection. */
  close(connection: ConnectionId): void;
  /**
   * Closes, and discards the output of this stimulus. With `count`, discards the last `count` messages that have
   * not arrived.
   */
  abandon(connection: ConnectionId, count?: number): void;
  outputFlow(connection: ConnectionId): OutputFlow;
  /** Undefined if the connection has ended. */
  throughput?(connection: ConnectionId): Throughput | undefined;
  /** Tells the sender how fast this process reads, as TCP's receive window does. `Infinity` ends the limit. */
  limitReading?(connection: ConnectionId, bytesPerSecond: number): void;
  /** Numeric address of the other end. */
  peerAddress(connection: ConnectionId): string;
  /** Numeric address of this end: the machine's, or that of its loopback device. */
  localAddress(connection: ConnectionId): string;
  /** Emits an event now. `master` is for a vote, whose message does not name its master. */
  announce(event: EventName, message: string, master?: string): void;
  /** Writes a log line with the role and level, as in `1:M * Ready to accept connections`. */
  log(line: string): void;
  /** False if logs are not collected, so that a model can skip building their text. */
  readonly isLogRead: boolean;
  /** Runs Lua. Undefined unless an interpreter is loaded. */
  readonly scriptEngine?: ScriptEngine | undefined;
  /** Blocks the process for this long, as an fsync does. Its clock advances, and its input and output wait. */
  stall(durationUs: number): void;
  /** Asks for `stallEnded` when the process is no longer busy, before any other stimulus. */
  awaitStallEnd?(): void;
  /** Asks for `wake` at this monotonic time; replaces the previous request. `Infinity` withdraws it. */
  wakeAt(timeUs: number): void;
  /** False while the disk of this machine is full or its files cannot be replaced. */
  diskWritable(): boolean;
  /** A stream of random numbers for one concern of this process incarnation. */
  stream(concern: string): RandomStream;
  /** Ends the process: its connections are closed, its port refuses, and no other stimulus reaches it. */
  exit(status: number): void;
}

/**
 * The behaviour of one kind of process. Every stimulus enters by one of these functions.
 * `Disk` is what survives the process; the model changes it when it writes a file.
 */
export interface Behaviour<Spec, State, Disk> {
  /**
   * The event loop defers its output: replies until the timers have run, and requests until pending input is read.
   * This matters only while the process is blocked. By default, output is sent at the end of the stimulus.
   */
  readonly writesWhenPolled?: true;
  /** Returns the disk before the first start of the process. */
  format(spec: Spec): Disk;
  /** The process starts. It is listening as soon as this returns. */
  boot(spec: Spec, disk: Disk, host: Host): State;
  /** A peer has connected to this process's port. */
  accepted(state: State, host: Host, connection: ConnectionId): void;
  /** An outgoing connection is established. */
  connected(state: State, host: Host, connection: ConnectionId): void;
  /** An outgoing connection has failed. */
  failed(state: State, host: Host, connection: ConnectionId, reason: ConnectFailure): void;
  /** An established connection was ended by the peer or the network. */
  closed(state: State, host: Host, connection: ConnectionId, reason: CloseReason): void;
  /** A message has arrived. */
  receive(state: State, host: Host, connection: ConnectionId, message: Message): void;
  /** The time asked for by `wakeAt` has come. Ordered after all deliveries of the same microsecond. */
  wake(state: State, host: Host): void;
  /**
   * The process continues after it was stopped (SIGSTOP) at `stoppedAtUs`. Called before its queued input.
   * Timers that came due meanwhile run once, late, before that input (S-TIMER-6).
   */
  resumed(state: State, host: Host, stoppedAtUs: number): void;
  /** Called after `awaitStallEnd` unless the process is killed first, so that a kill can interrupt a SAVE. */
  stallEnded?(state: State, host: Host): void;
  /** The machine's wall clock has jumped. A model that skips idle ticks must then schedule its next tick again. */
  clockChanged?(state: State, host: Host): void;
  /** A signal arrived. */
  signal(state: State, host: Host, signal: Signal): void;
  /** The machine loses power: drops from the disk what was never synced. */
  powerLoss(spec: Spec, disk: Disk, nowUs: number, ranUntilUs: number): void;
}
