/** Redis's clocks: integer seconds of wall clock for nearly everything (R-CLK-1). */
import type { Host } from '../process.ts';
import { drawFrom } from '../random.ts';
import type { RedisState } from './state.ts';

export const SECOND_US = 1_000_000;
/** A load or save that takes less than this is modelled as a stall, without a loading or saving state. */
export const SHORT_STALL_US = 10_000;

/** `server.unixtime`. */
export function unixSeconds(host: Host): number {
  return Math.floor(host.wallUs / SECOND_US);
}

/** Microseconds that `bytes` take at a rate. */
export function durationUs(bytes: number, bytesPerSecond: number): number {
  return Math.ceil((bytes * SECOND_US) / bytesPerSecond);
}

/**
 * The server is busy: nothing else runs. A tick that comes due meanwhile runs late, and the ticks after it count
 * from there (R-CLK-2, R-CLK-6).
 */
export function stall(state: RedisState, host: Host, durationUs: number): void {
  if (durationUs <= 0) return;
  const sinceUs = host.nowUs;
  host.stall(durationUs);
  accountForStall(state, host, sinceUs);
}

/** Accounts for a stall since `sinceUs`: counts the ticks before it, and delays the next tick until now. */
export function accountForStall(state: RedisState, host: Host, sinceUs: number): void {
  if (host.nowUs === sinceUs) return;
  passTicks(state, sinceUs);
  delayTick(state, host.nowUs);
}

/**
 * Advances the cron over the idle ticks before `untilUs`. They had nothing to do, so the server was not woken
 * for them.
 */
export function passTicks(state: RedisState, untilUs: number): void {
  const cron = state.cron;
  if (cron.nextUs >= untilUs || state.load !== null) return;
  const passed = Math.min(
    Math.ceil((untilUs - cron.nextUs) / cron.periodUs),
    Math.max(cron.dueLoops - cron.loops, 0),
  );
  cron.loops += passed;
  cron.nextUs += passed * cron.periodUs;
}

/** `floor(1000 / hz)`, from the end of a tick to the next one (R-CLK-2). */
export function tickMs(hz: number): number {
  return Math.floor(1000 / hz);
}

/** Ticks between two runs of what is done once a second. */
export function loopsPerSecond(hz: number): number {
  return Math.max(1, Math.floor(1000 / tickMs(hz)));
}

/** Applies CONFIG SET hz. The next tick comes as planned, and later ones at the new rate. */
export function changeHz(state: RedisState, host: Host, before: number): void {
  const { cron, config } = state;
  passTicks(state, host.nowUs);
  cron.periodUs += (tickMs(config.hz) - tickMs(before)) * 1000;
  cron.loopsPerSecond = loopsPerSecond(config.hz);
}

/** The next tick cannot run before `untilUs`. */
export function delayTick(state: RedisState, untilUs: number): void {
  if (state.cron.nextUs < untilUs) {
    state.cron.nextUs = untilUs;
    state.cron.resumedLoops = state.cron.loops;
    state.rescheduleNeeded = true;
  }
}

/** Waits for one fsync. */
export function fsync(state: RedisState, host: Host): void {
  stall(state, host, drawFrom(state.diskRandom, state.machine.fsyncUs));
}
