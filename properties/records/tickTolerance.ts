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
