import type { EventName } from '../events.ts';
import type { Host } from '../process.ts';
import type { SentinelState } from './state.ts';

/** A line of the log that is no event. Whatever is worth a line may also change what is due. */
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
