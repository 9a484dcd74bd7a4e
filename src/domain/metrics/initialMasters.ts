/**
 * Returns the masters at the start of a run: for each master name, the first node that a Sentinel event gives
 * for it. If no event names a master, the masters at the end are used.
 */
import { parseInstance } from '../runResult/eventPayloads.ts';
import type { RunDocument } from '../runResult/runDocument.ts';

export function initialMastersOf(
  run: Pick<RunDocument, 'events' | 'final'>,
  events = run.events,
): ReadonlySet<string> {
  const first = new Map<string, string>();
  for (const { event, message } of events) {
    if (!event.startsWith('+')) continue;
    const { type, master, masterHost } = parseInstance(message);
    if (type === 'master' && !first.has(master)) first.set(master, masterHost);
  }
  if (first.size > 0) return new Set(first.values());
  // Read `final` only as a fallback, because a simulated run computes it lazily.
  return new Set(run.final.flatMap((view) => ('role' in view && view.role === 'master' ? [view.node] : [])));
}
