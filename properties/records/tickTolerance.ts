/**
 * Tolerance for how late a Sentinel may act: the wait for its next timer tick, plus any fsyncs in between.
 */

/**
 * Longest time between ticks: an interval of at most 100 ms (S-TIMER-2), counted from the end of a tick that
 * may have waited for the disk (S-TIMER-3).
 */
export const TICK_MS = 150;
export const TICK_US = 1000 * TICK_MS;
export const TICK_TEXT = 'timer tick (0.15 s)';

/**
 * The shortest tick interval: 1000 ms divided by Sentinel's highest `hz`, 19, rounded down to whole
 * milliseconds (S-TIMER-2).
 */
export const MIN_TICK_MS = 52;
