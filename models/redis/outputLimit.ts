/** `client-output-buffer-limit`, for any class of clients. */
import type { Host } from '../process.ts';
import { unixSeconds } from './clock.ts';
import type { RedisConfig } from './config/config.ts';
import type { BufferedOutput } from './state.ts';

/**
 * True if the buffer is over the hard limit, or has been over the soft limit for longer than its seconds. A
 * limit of 0 is off.
 */
export function isOverLimit(
  limit: RedisConfig['outputBufferLimits']['pubsub'],
  output: BufferedOutput,
  host: Host,
  bytes = output.bufferBytes,
): boolean {
  if (limit.hardBytes !== 0 && bytes >= limit.hardBytes) return true;
  if (limit.softBytes === 0 || bytes < limit.softBytes) {
    output.overSoftSec = 0;
    return false;
  }
  if (output.overSoftSec === 0) output.overSoftSec = unixSeconds(host);
  return unixSeconds(host) - output.overSoftSec > limit.softSeconds;
}
