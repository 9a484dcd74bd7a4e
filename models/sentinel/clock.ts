/** The wall clock as Sentinel's rules use it. */
import type { Host } from '../process.ts';

/** The wall clock of `mstime()`, but in microseconds. In the state, a time of 0 means "never". */
export function wallNow(host: Host): number {
  return host.wallUs;
}

/** Whole milliseconds of a duration in microseconds, for replies. */
export function wholeMs(durationUs: number): number {
  return Math.floor(durationUs / 1000);
}
