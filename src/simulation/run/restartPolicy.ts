/** When Docker restarts a container that has exited. */
import type { RestartPolicy } from '../../domain/deployment/deployment.ts';

/** The delay before a restart doubles between these limits. */
const RESTART_DELAY_US = { min: 100_000, max: 60_000_000 };
/** A container that has run this long has started, which resets the delay. */
export const STARTED_AFTER_US = 10_000_000;

export interface RestartCounts {
  restarts: number;
  /** Since the container last ran for `STARTED_AFTER_US`. */
  quickRestarts: number;
}

/** Counts a restart of a container that ran for `uptimeUs`, and returns the delay before it. */
export function nextRestartDelayUs(counts: RestartCounts, uptimeUs: number): number {
  if (uptimeUs >= STARTED_AFTER_US) counts.quickRestarts = 0;
  counts.restarts++;
  return Math.min(RESTART_DELAY_US.min * 2 ** counts.quickRestarts++, RESTART_DELAY_US.max);
}

export function allowsRestart(
  { name, retriesMax }: RestartPolicy,
  exitCode: number,
  restarts: number,
): boolean {
  if (name !== 'on-failure') return name !== 'no';
  return exitCode !== 0 && (retriesMax === 0 || restarts < retriesMax);
}
