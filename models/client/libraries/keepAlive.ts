/** What libraries for Node ask of TCP's keep-alive. */
import type { KeepAlive } from '../../process.ts';

/** Node lets a program choose when probes begin, and nothing else; 0: never. */
export function nodeKeepAlive(idleUs: number): KeepAlive | null {
  return idleUs === 0 ? null : { idleUs, intervalUs: 1_000_000, probes: 10 };
}
