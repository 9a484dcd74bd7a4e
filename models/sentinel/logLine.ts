import type { EventName } from '../events.ts';
import type { Host } from '../process.ts';
import type { SentinelState } from './state.ts';

/**
 * Logs a line without publishing it. It marks the due times as stale, since whatever is logged may have
 * changed them.
 */
export function logLine(
  state: SentinelState,
  host: Host,
  event: EventName,
  message: string,
  master?: string,
): void {
  if (state.exited) return;
  state.dueStale = true;
  host.announce(event, message, master);
}
