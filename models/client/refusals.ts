/** Counts a client's failed commands (`refused` in the run result) by error kind. */
import type { Message } from '../commands.ts';
import type { ConnectFailure, Host } from '../process.ts';

/**
 * The failures of one error kind: their count and the times of the first and last (monotonic, in
 * microseconds).
 */
export interface Refusals {
  readonly kind: string;
  count: number;
  firstUs: number;
  lastUs: number;
}

/**
 * An error that the client detects itself, or that ends a connection, as opposed to the error reply to a command.
 * NOREPLICA: no node to read from was found.
 */
export type ClientErrorKind =
  | 'NOMASTER'
  | 'NOREPLICA'
  | 'TIMEOUT'
  | 'CLOSED'
  | 'REFUSED'
  | 'UNREACHABLE'
  | 'WRONGPASS';

/** A client gives up the connection at this reply, even if an open default user would serve it. */
export const isRefusedLogin = (message: Message): boolean =>
  message.kind === 'error' && message.text.startsWith('WRONGPASS');

/** The client's error kind for each reason why a connection attempt can fail. */
export const CONNECT_FAILURES: Record<ConnectFailure, ClientErrorKind> = {
  refused: 'REFUSED',
  'timed-out': 'TIMEOUT',
  unreachable: 'UNREACHABLE',
  unresolvable: 'UNREACHABLE',
};

/** Counts one failure at the current time. */
export function countRefusal(refused: Refusals[], host: Host, kind: ClientErrorKind | string): void {
  const refusals = refused.find((known) => known.kind === kind);
  if (refusals === undefined) {
    refused.push({ kind, count: 1, firstUs: host.nowUs, lastUs: host.nowUs });
  } else {
    refusals.count++;
    refusals.lastUs = host.nowUs;
  }
}

/** Returns the first word of a Redis error, by which clients tell errors apart. */
export function errorKind(text: string): string {
  const end = text.indexOf(' ');
  return end < 0 ? text : text.slice(0, end);
}
