/** The errors of simulated sockets, with the fields and wording that Node gives real ones. */
import { constants } from 'node:os';
import type { CloseReason, ConnectFailure } from '../../../../../models/process.ts';

const CODES = {
  refused: 'ECONNREFUSED',
  reset: 'ECONNRESET',
  'timed-out': 'ETIMEDOUT',
  unreachable: 'EHOSTUNREACH',
  unresolvable: 'EHOSTUNREACH',
} as const;
const UV_EAI_NONAME = -3008;

/** Follows Node's message if the target is not part of the simulation. */
const NOT_SIMULATED =
  ' (sentinelsim: not a node of the simulated cluster; use cluster.sentinels, start your server inside the body, or use cluster.outside() for real I/O)';

/** Jest loads this module once for each test file, and the patches are shared. */
const UNKNOWN_TARGET = Symbol.for('sentinelsim.unknownTarget');

/** Creates the error of a connection or lookup whose target is not part of the simulation. */
export function unknownTargetError(message: string, kind: new (message: string) => Error = Error): Error {
  return Object.defineProperty(new kind(message + NOT_SIMULATED), UNKNOWN_TARGET, { value: true });
}

export const hasUnknownTarget = (error: unknown): boolean => UNKNOWN_TARGET in Object(error);

export function connectError(
  reason: ConnectFailure,
  address: string,
  port: number | undefined,
  isUnknownTarget = false,
): Error {
  const code = CODES[reason];
  const fields = { errno: -constants.errno[code], code, syscall: 'connect', address, port };
  const message = `connect ${code} ${address}${port === undefined ? '' : `:${port}`}`;
  return Object.assign(isUnknownTarget ? unknownTargetError(message) : new Error(message), fields);
}

export function readError(reason: Exclude<CloseReason, 'closed'>): Error {
  const code = CODES[reason];
  return Object.assign(new Error(`read ${code}`), { errno: -constants.errno[code], code, syscall: 'read' });
}

export function lookupError(hostname: string, isUnknownTarget: boolean): Error {
  const fields = { errno: UV_EAI_NONAME, code: 'ENOTFOUND', syscall: 'getaddrinfo', hostname };
  const message = `getaddrinfo ENOTFOUND ${hostname}`;
  return Object.assign(isUnknownTarget ? unknownTargetError(message) : new Error(message), fields);
}
