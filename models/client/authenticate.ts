import type { ConnectionId, Host } from '../process.ts';

/** Sends AUTH if a password is set. Returns the number of replies to expect: 0 or 1. */
export function authenticate(
  host: Host,
  connection: ConnectionId,
  password: string | null,
  user: string | null = null,
): number {
  if (password === null || password === '') return 0;
  host.send(connection, { kind: 'AUTH', user, password });
  return 1;
}
