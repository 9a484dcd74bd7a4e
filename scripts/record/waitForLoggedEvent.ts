/** Follows the logs of running nodes until an event appears. */

import { readFileSync, statSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { nowUs, waitUntil } from './clock.ts';
import { readLog } from './logEvents.ts';

/** The steps of a failover are 50 to 100 ms apart. */
const POLL_INTERVAL_MS = 2;

/** The wall-clock time of the first such event in the span. Null if none comes. */
export async function waitForLoggedEvent(
  logPaths: readonly string[],
  name: string,
  { fromUs, untilUs }: { readonly fromUs: number; readonly untilUs: number },
  interrupted: AbortSignal,
): Promise<number | null> {
  await waitUntil(Math.min(fromUs, untilUs), interrupted);
  const readBytes = new Map<string, number>();
  while (nowUs() < untilUs) {
    const timesUs = logPaths.flatMap((path) => {
      const offset = readBytes.get(path) ?? 0;
      if ((statSync(path, { throwIfNoEntry: false })?.size ?? 0) <= offset) return [];
      const bytes = readFileSync(path);
      readBytes.set(path, bytes.lastIndexOf('\n') + 1);
      const events = readLog(bytes.toString('utf8', offset, readBytes.get(path)), path);
      return events.flatMap(({ event, atUs }) => (event === name && atUs > fromUs ? atUs : []));
    });
    if (timesUs.length > 0) return Math.min(...timesUs);
    await sleep(POLL_INTERVAL_MS, undefined, { signal: interrupted });
  }
  return null;
}
