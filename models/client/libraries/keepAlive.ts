/** TCP keep-alive settings of the client libraries for Node.js. */
import type { KeepAlive } from '../../process.ts';

/**
 * Node.js lets a program set only the idle time before the first probe. An idle time of 0 disables
 * keep-alive.
 */
export function nodeKeepAlive(idleUs: number): KeepAlive | null {
  return idleUs === 0 ? null : { idleUs, intervalUs: 1_000_000, probes: 10 };
}
