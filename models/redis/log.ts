/** The lines of a server's log, in Redis 7.0.15's words; `*` marks a notice, `#` a warning. */
import type { Host } from '../process.ts';
import { PID } from '../serverLog.ts';
import { isReplica, type RedisState } from './state.ts';

/** The PIDs of child processes count up from here. */
const FIRST_CHILD = 20;

export function log(state: RedisState, host: Host, text: string): void {
  if (host.isLogRead) host.log(`${PID}:${isReplica(state) ? 'S' : 'M'} ${text}`);
}

export function childPid(state: RedisState): number {
  return FIRST_CHILD + state.forks;
}

/** Logs a line of the latest child process. */
export function logChild(state: RedisState, host: Host, text: string): void {
  host.log(`${childPid(state)}:C ${text}`);
}

export function replicaName({ ip, port }: { readonly ip: string; readonly port: number }): string {
  return `${ip}:${port === 0 ? '<unknown-replica-port>' : port}`;
}
