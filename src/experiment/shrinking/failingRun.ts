/** What the steps of shrinking share: how a run is judged, and how it is edited. */

import type { Scenario, TimelineEntry } from '../../domain/scenario/scenario.ts';
import { memoize } from '../../util/memoize.ts';
import type { Clauses } from '../../util/text/clauses.ts';
import type { ArbitraryRun } from '../arbitraries/printableRun.ts';

export interface Failure {
  readonly violation: string;
  readonly clauses?: Clauses | undefined;
  /** Left out, or the end of the run, if the check judges the finished run. */
  readonly violatedAtMs?: number | undefined;
  /** Set if a measured figure exceeds a limit, and may be smaller in the same failure. It is open if it still grows. */
  readonly figure?: 'open' | 'final';
  /** Set if a run with the same `violation` fails alike with other seeds. */
  readonly isTextExact?: boolean;
  /** What a failed assertion has thrown. */
  readonly cause?: unknown;
}

/** Simulates a run. Null if the check holds. */
export type Judge = (run: ArbitraryRun) => Failure | null;

/** Many attempts repeat a run, for example if they shrink a choice that no fault uses. */
export function cachedJudge<Verdict>(judge: (run: ArbitraryRun) => Verdict): (run: ArbitraryRun) => Verdict {
  const knownOf = memoize((_: Scenario['deployment']) => new Map<string, Verdict>());
  return (run) => {
    const { deployment, ...rest } = run.prepared.scenario;
    const known = knownOf(deployment);
    const key = JSON.stringify([run.seed, rest]);
    if (!known.has(key)) known.set(key, judge(run));
    return known.get(key)!;
  };
}

export function withScenario({ prepared, seed }: ArbitraryRun, change: Partial<Scenario>): ArbitraryRun {
  return { prepared: { ...prepared, scenario: { ...prepared.scenario, ...change } }, seed };
}

/** Sorts the entries like a scenario file, so that a saved run replays the same. */
export function withTimeline(run: ArbitraryRun, timeline: readonly TimelineEntry[]): ArbitraryRun {
  return withScenario(run, { timeline: timeline.toSorted((a, b) => a.atUs - b.atUs) });
}

/** A stated duration, as a saved run has. */
export function withDuration(run: ArbitraryRun, durationUs: number): ArbitraryRun {
  return withScenario(run, { durationUs, resyncWait: undefined, derivedDurationUs: undefined });
}

export const timelineOf = (run: ArbitraryRun): readonly TimelineEntry[] => run.prepared.scenario.timeline;
