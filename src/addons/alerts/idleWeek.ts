/**
 * Finds alerts that fire during a week without writes after a healthy run. The series are extrapolated, not
 * simulated, and the rules are evaluated once an hour.
 */

import { createForwardExtrapolator } from './extrapolation.ts';
import type { FiredAlert, RuleEvaluation } from './firings.ts';

const HOUR_MS = 3_600_000;
const HOURS = 7 * 24;
const STEP_MS = 15_000;

/** An alert that first fires after `afterHours` hours without writes. */
export interface IdleAlert {
  readonly alert: string;
  readonly afterHours: number;
}

export function findIdleWeekAlerts(
  { store, running, rangeMs, fired }: RuleEvaluation,
  endMs: number,
  zeroUnixMs: number,
): IdleAlert[] {
  const extrapolate = createForwardExtrapolator(store);
  const alreadyFired = new Set(fired.map(({ alert }: FiredAlert) => alert));
  const idleAlerts: IdleAlert[] = [];
  const spanMs = Math.min(HOUR_MS - STEP_MS, Math.max(rangeMs, STEP_MS));
  for (let hour = 1; hour <= HOURS; hour++) {
    const atMs = endMs + hour * HOUR_MS;
    extrapolate(atMs - spanMs, atMs, STEP_MS);
    for (const group of running) {
      group.nextMs = atMs;
      group.run(store, zeroUnixMs, ({ alert }) => {
        if (!alreadyFired.has(alert)) idleAlerts.push({ alert, afterHours: hour });
        alreadyFired.add(alert);
      });
    }
  }
  return idleAlerts;
}
