/** Units of time. The simulator counts in integer microseconds; results are in milliseconds. */

export const SECOND_MS = 1000;
export const SECOND_US = 1_000_000;

/** Converts microseconds to milliseconds with two decimals, the precision of a run result. */
export function toMs(us: number): number {
  return Math.round(us / 10) / 100;
}
