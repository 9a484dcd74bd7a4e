/** Who was a master at the start of a run: whom its Sentinels name first, else who is one at the end. */
import { parseInstance } from '../document/payload.ts';
import type { RunDocument } from '../document/runDocument.ts';

export function firstMasters(run: Pick<RunDocument, 'events' | 'final'>): ReadonlySet<string> {
  const first = new Map<string, string>();
  for (const { event, message } of run.events) {
    if (!event.startsWith('+')) continue;
    const { type, master, masterHost } = parseInstance(message);
    if (type === 'master' && !first.has(master)) first.set(master, masterHost);
  }
  if (first.size > 0) return new Set(first.values());
  // Not read before: a run works it out for whoever does.
  return new Set(run.final.flatMap((view) => ('role' in view && view.role === 'master' ? [view.node] : [])));
}
