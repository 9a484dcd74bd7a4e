/**
 * Detects replicas that replicate from each other at the end of a run, so that none of them has a working
 * master.
 */
import type { RunDocument } from '../runResult/runDocument.ts';

/**
 * Returns the servers of the first cycle of down replication links, each replicating from the next (R-RSM-5).
 * Null if there is no cycle.
 */
export function findFinalReplicationCycle({ final }: Pick<RunDocument, 'final'>): readonly string[] | null {
  const masterByReplica = new Map<string, string>();
  for (const view of final) {
    if ('role' in view && view.role === 'replica' && view.link === 'down' && view.master !== null)
      masterByReplica.set(view.node, view.master);
  }
  for (const first of masterByReplica.keys()) {
    const cycle = [first];
    let next = masterByReplica.get(first);
    while (next !== undefined && !cycle.includes(next)) {
      cycle.push(next);
      next = masterByReplica.get(next);
    }
    if (next === first) return cycle;
  }
  return null;
}
