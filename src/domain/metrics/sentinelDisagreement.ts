/**
 * Detects Sentinels that report different masters at the end of a run and will never converge by themselves.
 */
import type { FinalView, RunDocument } from '../runResult/runDocument.ts';

type FinalSentinelView = Extract<FinalView, { readonly configEpoch: number }>;

/** The nodes that different Sentinels report for the same master name and configuration epoch. */
export interface SentinelDisagreement {
  readonly name: string;
  readonly configEpoch: number;
  readonly sides: readonly { readonly master: string | null; readonly sentinels: readonly string[] }[];
}

/**
 * Returns the first disagreement. Null if Sentinels with equal configuration epochs report the same master
 * (S-HELLO-10).
 */
export function findSentinelDisagreement({ final }: Pick<RunDocument, 'final'>): SentinelDisagreement | null {
  // Skip leaders in mid-failover: until they switch, they hold the old master under the new epoch
  // (S-SWITCH-1).
  const settled = final.filter(
    (view): view is FinalSentinelView =>
      'configEpoch' in view && !view.flags.includes('failover_in_progress'),
  );
  for (const { name, configEpoch } of settled) {
    const group = settled.filter((view) => view.name === name && view.configEpoch === configEpoch);
    const masters = [...new Set(group.map(({ master }) => master))];
    if (masters.length === 1) continue;
    const sides = masters.map((master) => ({
      master,
      sentinels: group.filter((view) => view.master === master).map(({ node }) => node),
    }));
    return { name, configEpoch, sides };
  }
  return null;
}
