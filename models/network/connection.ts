/** One TCP connection as both kernels hold it. */
import type { ConnectionId, KeepAlive, Transport } from '../process.ts';
import type { Path } from './conditions.ts';

/** One transmission: messages, a FIN or a reset. */
export type Segment = readonly unknown[] | 'fin' | 'reset';

/** A direction whose oldest segment was not acknowledged. */
export interface Retransmission {
  /** Waiting segments, oldest first. */
  readonly segments: Segment[];
  /** Retransmissions so far. */
  attempts: number;
  /** The only segment was resent as a tail loss probe, which does not count as a retransmission. */
  isProbed: boolean;
  /** Time from the transmission to the first retransmission. */
  readonly firstTimeoutUs: number;
  /** Identifies the current timer, so that older ones are ignored. */
  token: number;
  /** The oldest segment has arrived; only its acknowledgement is missing. */
  firstArrived: boolean;
  /** Until then the segment waits for address resolution, and is sent as soon as that succeeds. */
  probesUntilUs: number;
}

export interface End {
  readonly connection: Connection;
  /** Its number within its process; 0: none yet. */
  id: ConnectionId;
  /** The other end; set once, when both are made. */
  peer: End;
  /** The path to the other end. Null if there is no route. */
  path: Path | null;
  /** The process that uses it; -1: none yet. */
  process: number;
  /** Negative if the address leads to no machine. */
  readonly machine: number;
  /** The process still uses it. */
  open: boolean;
  /** The machine lost power: its kernel no longer knows the connection. */
  vanished: boolean;
  /** When the last segment sent by this end arrives at the other. */
  lastArrivalUs: number;
  /** The last delay between the peer's data and this end's reply. */
  answeredAfterUs: number;
  /** Null if keep-alive is off. */
  keepAlive: KeepAlive | null;
  /** Identifies the current keep-alive timer. */
  keepAliveToken: number;
  /** Probes in a row without an answer. */
  probes: number;
  /** Set while this end's segments are not acknowledged. */
  retransmission: Retransmission | null;
  /** Segments that wait until the connection is established, or until the peer reads. */
  held: Segment[] | null;
  /** Collected during one stimulus, sent together at its end. */
  outgoing: unknown[] | null;
  /** This end closes at the end of the stimulus. */
  closing: boolean;
  /** This end has sent its FIN, but still reads. */
  isHalfClosed: boolean;
  /** How fast its process reads. Default: without a limit. */
  readBytesPerSecond?: number | undefined;
}

export interface Connection {
  /** Its number within the world. */
  readonly id: number;
  state: 'connecting' | 'open' | 'over';
  /** The client's end and the server's end. */
  readonly ends: readonly [End, End];
  readonly port: number;
  /** Each end sees the other at the address of the loopback device. */
  readonly isLoopback: boolean;
  /** The source address that the server sees, if NAT changes it. */
  readonly gateway: string | null;
  /** Undefined if the caller adapts to the port. */
  transport?: Transport | undefined;
  /** What the caller connected to, before any translation. It may lead to no machine. */
  dialled?: { readonly host: string; readonly port: number } | undefined;
  synAttempts: number;
  /** When address resolution fails the attempt ("no route to host"); -1: it does not wait for that. */
  unreachableAtUs: number;
  /** Identifies the current SYN timer. */
  synToken: number;
}

function createEnd(connection: Connection, machine: number, path: Path | null): End {
  return {
    connection,
    id: 0,
    peer: undefined as unknown as End,
    path,
    process: -1,
    machine,
    open: true,
    vanished: false,
    lastArrivalUs: 0,
    answeredAfterUs: 0,
    keepAlive: null,
    keepAliveToken: 0,
    probes: 0,
    retransmission: null,
    held: null,
    outgoing: null,
    closing: false,
    isHalfClosed: false,
    readBytesPerSecond: undefined,
  };
}

/** A connection attempt from one machine to a port of another; the paths are null when it is not reached. */
export function createConnection(
  id: number,
  from: number,
  to: Pick<Connection, 'port' | 'isLoopback' | 'gateway'> & { readonly machine: number },
  paths: readonly [Path | null, Path | null],
): Connection {
  // Created at its final length, because a growing array over-allocates.
  const ends = [null, null] as unknown as [End, End];
  const connection: Connection = {
    id,
    state: 'connecting',
    ends,
    port: to.port,
    isLoopback: to.isLoopback,
    gateway: to.gateway,
    transport: undefined,
    dialled: undefined,
    synAttempts: 0,
    unreachableAtUs: -1,
    synToken: 0,
  };
  const origin = createEnd(connection, from, paths[0]);
  origin.held = [];
  const target = createEnd(connection, to.machine, paths[1]);
  origin.peer = target;
  target.peer = origin;
  ends[0] = origin;
  ends[1] = target;
  return connection;
}
