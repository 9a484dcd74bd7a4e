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
export const NOT_SIMULATED =
  ' (sentinelsim: not a node of the simulated cluster; use cluster.sentinels, start your server inside the body, or use cluster.outside() for real I/O)';

export function connectError(
  reason: ConnectFailure,
  address: string,
  port: number | undefined,
  note: string,
): Error {
  const code = CODES[reason];
  const fields = { errno: -constants.errno[code], code, syscall: 'connect', address, port };
  return Object.assign(
    new Error(`connect ${code} ${address}${port === undefined ? '' : `:${port}`}${note}`),
    fields,
  );
}

export function readError(reason: Exclude<CloseReason, 'closed'>): Error {
  const code = CODES[reason];
  return Object.assign(new Error(`read ${code}`), { errno: -constants.errno[code], code, syscall: 'read' });
}

export function lookupError(hostname: string, note: string): Error {
  const fields = { errno: UV_EAI_NONAME, code: 'ENOTFOUND', syscall: 'getaddrinfo', hostname };
  return Object.assign(new Error(`getaddrinfo ENOTFOUND ${hostname}${note}`), fields);
}
