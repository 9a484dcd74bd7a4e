/** The week after a healthy run in which nobody writes anything: it is computed, and rules are looked at once an hour. */
import type { Fired, Watch } from './firings.ts';
import { quietTime } from './history.ts';

const HOUR_MS = 3_600_000;
const HOURS = 7 * 24;
const STEP_MS = 15_000;

/** An alert that fires only after so many hours of it. */
export interface Late {
  readonly alert: string;
  readonly afterHours: number;
}

export function quietWeek(
  { store, running, rangeMs, fired }: Watch,
  endMs: number,
  zeroUnixMs: number,
): Late[] {
  const goOn = quietTime(store);
  const known = new Set(fired.map(({ alert }: Fired) => alert));
  const late: Late[] = [];
  const spanMs = Math.min(HOUR_MS - STEP_MS, Math.max(rangeMs, STEP_MS));
  for (let hour = 1; hour <= HOURS; hour++) {
    const atMs = endMs + hour * HOUR_MS;
    goOn(atMs - spanMs, atMs, STEP_MS);
    for (const group of running) {
      group.nextMs = atMs;
      group.run(store, zeroUnixMs, ({ alert }) => {
        if (!known.has(alert)) late.push({ alert, afterHours: hour });
        known.add(alert);
      });
    }
  }
  return late;
}
