/**
 * The calendar of a simulation. Its wall clocks count from near zero, as small numbers are faster; in a log, INFO or
 * LASTSAVE the cluster was started at nine on a Monday.
 */
const CLOCKS_BEGIN_SEC = 1000;
/** 5 January 2026, 09:00 UTC. */
const STARTED_SEC = 1_767_603_600;
const OFFSET_SEC = STARTED_SEC - CLOCKS_BEGIN_SEC;

/** Seconds since 1970 for seconds of a wall clock. */
export function unixSec(wallSec: number): number {
  return OFFSET_SEC + wallSec;
}

/** Microseconds since 1970. */
export function unixUs(wallUs: number): number {
  return OFFSET_SEC * 1_000_000 + wallUs;
}
