/** What fails, or stays broken, after a container crash or a deletion of the master's pod. */

import { narrowId } from '../domain/deployment/ids.ts';
import { RUN_RULES } from '../domain/verdict/acceptance.ts';
import type { KnownFailure } from '../domain/verdict/verdict.ts';
import { groupBy } from '../util/sorted.ts';
import { pluralize } from '../util/text/format.ts';
import type { PodRestart, PodRestartRun } from './pods/podRestarts.ts';

type RunTest = (run: PodRestartRun) => boolean;

/** Empty if all runs match, and null if none does. */
export function shareOfRunsText(runs: readonly PodRestartRun[], matches: RunTest): string | null {
  const { length } = runs.filter(matches);
  if (length === 0) return null;
  return length === runs.length ? '' : ` in ${length} of ${runs.length} runs`;
}

export function podFaultText({ kind, master }: PodRestart): string {
  return kind === 'crash-container' ? `a container crash of ${master}` : `deleting pod ${master}`;
}

const DATA_LOSS: readonly [string, RunTest] = [
  'loses data that was written before',
  (run) => run.hasLostData,
];
const OUTAGE: readonly [string, RunTest] = ['stops writes until repaired', (run) => !run.isWriting];

/** What fails the run, as clauses such as `deleting pod redis-0 stops writes until repaired in 2 of 5 runs`. */
export function podRestartFailures(faults: readonly PodRestart[]): string[] {
  const failures = faults.flatMap((fault) =>
    (fault.isLossAllowed ? [OUTAGE] : [DATA_LOSS, OUTAGE]).flatMap(([effect, matches]) => {
      const share = shareOfRunsText(fault.runs, matches);
      return share === null ? [] : { subject: podFaultText(fault), effect: effect + share };
    }),
  );
  return [...groupBy(failures, ({ effect }) => effect)].map(
    ([effect, alike]) => `${alike.map(({ subject }) => subject).join(' or ')} ${effect}`,
  );
}

/** Says what stays broken although writes resume. */
export function podRestartDegradations(faults: readonly PodRestart[]): KnownFailure[] {
  const isDegraded: RunTest = ({ problem, isWriting }) => problem !== null && isWriting;
  return faults.flatMap((fault) => {
    const run = fault.runs.find(isDegraded);
    if (run === undefined) return [];
    const minutes = pluralize(Math.floor(run.durationMs / 60_000), 'minute');
    const share = shareOfRunsText(fault.runs, isDegraded)!.trim();
    const text = `${minutes} after ${podFaultText(fault)}, ${run.problem}${share === '' ? '' : ` (${share})`}.`;
    return {
      source: 'run' as const,
      code: fault.kind,
      text,
      allow: narrowId(RUN_RULES.staysDegraded, fault.kind),
    };
  });
}
