/** The container's memory limit. It is checked once a second, and at the peaks: the end of a fork or a load. */
import type { Host } from '../../process.ts';
import type { RedisState } from '../state.ts';
import { killIfOverLimit } from './memoryAccount.ts';

/** A write takes at most this many times its size in the stream: as a key, in buffers, and during a fork. */
const MAX_AMPLIFICATION = 16;

/** Returns true if the server was killed. Measuring visits every key, so a nearly empty server is skipped. */
export function enforceMemoryLimit(state: RedisState, host: Host): boolean {
  const memoryBytes = state.limits?.memoryBytes;
  if (memoryBytes === undefined) return false;
  const isSmall =
    state.keyspace.populatedKeys === 0 &&
    state.load === null &&
    state.offset * MAX_AMPLIFICATION < memoryBytes;
  return !isSmall && killIfOverLimit(state, host, memoryBytes);
}
