/** The figures that sum up a run with several faults. */

import type { RunDocument } from '../runResult/runDocument.ts';
import { applicationClientsOf, isWriter, totalOutageMs } from './writeOutage.ts';

export interface RunTotals {
  /** The write outages of the client that was down for the longest time in all. Null if no client writes. */
  readonly totalDowntimeMs: number | null;
  readonly outages: number | null;
  /** The running servers that end as masters. */
  readonly finalMasters: readonly string[];
}

export function totalsOf(
  run: Pick<RunDocument, 'clients' | 'final'>,
  clientName: string | null = null,
): RunTotals {
  const [gaps] = applicationClientsOf(run, clientName)
    .filter(isWriter)
    .map((client) => client.gaps)
    .sort((a, b) => totalOutageMs.wholeGap(b) - totalOutageMs.wholeGap(a));
  return {
    totalDowntimeMs: gaps ? Math.round(totalOutageMs.wholeGap(gaps)) : null,
    outages: gaps?.length ?? null,
    finalMasters: run.final.flatMap((view) => ('role' in view && view.role === 'master' ? view.node : [])),
  };
}
