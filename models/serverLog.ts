/** What Redis and Sentinel write into their logs when they start. */

import type { Host } from './process.ts';
import { productName, type ServerTraits } from './serverTraits.ts';

/** The ID of the first process in a container. */
export const PID = 1;

/** X a Sentinel, M a master, S a replica; a server says C (as a child does) until it knows its role. */
export function logStart(host: Host, traits: ServerTraits, port: number, role: 'M' | 'S' | 'X'): void {
  if (!host.isLogRead) return;
  const [first, mode] = role === 'X' ? ['X', 'sentinel'] : ['C', 'standalone'];
  host.log(`${PID}:${first} # oO0OoO0OoO0Oo ${productName(traits)} is starting oO0OoO0OoO0Oo`);
  host.log(
    `${PID}:${first} # ${productName(traits)} version=${traits.release}, bits=64, commit=00000000, modified=0, pid=${PID}, just started`,
  );
  host.log(`${PID}:${first} # Configuration loaded`);
  host.log(`${PID}:${role} * monotonic clock: POSIX clock_gettime`);
  host.log(`${PID}:${role} * Running mode=${mode}, port=${port}.`);
}
