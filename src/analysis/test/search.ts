/** The search itself: hands out runs, adds up what they say, shrinks what is falsified. */

import { Workers } from '../../experiment/pool/workers.ts';
import { limitOf } from '../../experiment/requirements/requirements.ts';
import { type JudgeLaws, type Law, lawsOf, type SearchPlan } from './plan.ts';
import { type LawTally, type Ranked, Tallies } from './tally.ts';
import { type Counterexample, performer, type SearchTask } from './work.ts';

export interface Finding {
  readonly law: Law;
  readonly verdict: 'held' | 'falsified' | 'not tested';
  readonly tally: LawTally;
  /** Of a requirement on a percentile. */
  readonly ranked: Ranked | null;
  /** Of what was measured, for a question or a limit. */
  readonly median: Ranked | null;
  readonly worst: Ranked | null;
  /** Null when it holds; not shrunk after an interruption. */
  readonly counterexample: Counterexample | null;
}

export interface Search {
  /** Runs 0 to `runs` - 1 were played. */
  readonly runs: number;
  readonly simulatedMs: number;
  /** Wall-clock time of the runs, and of the shrinking after them. */
  readonly runsMs: number;
  readonly shrinkingMs: number;
  readonly processes: number;
  readonly findings: readonly Finding[];
  readonly interrupted: boolean;
}

export interface Extent {
  readonly runs: number;
  /** No new run begins after this; null: no limit. */
  readonly timeMs: number | null;
  /** Null: one a core. */
  readonly processes: number | null;
  /** The module of a process (see {@link Workers}). */
  readonly worker: URL;
  readonly judgeLaws: JudgeLaws;
  /** Called after every task: runs done, and what was found so far in a few words. */
  readonly progress: (runs: number, note: string) => void;
}

/** Tries of one shrinking: enough for a few faults with their times, and some seconds at most. */
const MOST_TRIES = 500;

function* playing({ runs, timeMs }: Extent): Generator<SearchTask> {
  const endsAt = performance.now() + (timeMs ?? Number.POSITIVE_INFINITY);
  for (let index = 0; index < runs && (index === 0 || performance.now() < endsAt); index++) {
    yield { do: 'play', index };
  }
}

/** The run to be shrunk: of those that break the law the one with the fewest faults, or the one with the worst value. */
function shrinking({ law, verdict, tally, worst }: Verdict, place: number, tallies: Tallies) {
  const { requirement } = law;
  const task = (index: number | undefined | null, least: number | null = null) =>
    index == null ? [] : [{ do: 'shrink' as const, index, law: place, least, tries: MOST_TRIES }];
  if (tally.smallest !== null) return task(tally.smallest.index);
  if (requirement === null) return worst === null || worst.value === 0 ? [] : task(worst.index, worst.value);
  return verdict === 'held' ? [] : task(tallies.smallestBeyond(place, limitOf(requirement.expectation)!));
}

type Verdict = Omit<Finding, 'counterexample'>;

function verdictOf(law: Law, tallies: Tallies, place: number): Verdict {
  const tally = tallies.of(place);
  const percentile = law.requirement?.percentile ?? null;
  const ranked = percentile === null ? null : tallies.percentile(place, percentile);
  const measured = { median: tallies.percentile(place, 50), worst: tallies.percentile(place, 100) };
  const limit = law.requirement === null ? null : limitOf(law.requirement.expectation);
  const exceeds = ranked !== null && limit !== null && ranked.value > limit;
  if (tally.violations > 0 || exceeds) return { law, tally, ranked, ...measured, verdict: 'falsified' };
  return { law, tally, ranked, ...measured, verdict: tally.witnesses === 0 ? 'not tested' : 'held' };
}

/** Searches until all runs are made, time is up or `stop` is given. The findings depend on the plan and the number of runs alone. */
export async function search(plan: SearchPlan, extent: Extent, stop: AbortSignal): Promise<Search> {
  const { judgeLaws, worker, processes, progress } = extent;
  const workers = new Workers(performer(plan, judgeLaws), { name: 'test', data: plan }, worker, processes);
  try {
    const laws = lawsOf(plan);
    const tallies = new Tallies(laws.length);
    const startedAt = performance.now();
    for await (const result of workers.results(playing(extent), stop)) {
      if ('outcome' in result) tallies.add(result.outcome);
      progress(tallies.runs, tallies.broken === 0 ? '' : `${tallies.broken} falsified`);
    }
    const playedAt = performance.now();
    const verdicts = laws.map((law, place) => verdictOf(law, tallies, place));
    const tasks = verdicts.flatMap((verdict, place) => shrinking(verdict, place, tallies));
    const found = new Map<number, Counterexample>();
    for await (const result of workers.results(tasks, stop)) {
      if ('found' in result) found.set(result.found.law, result.found);
      progress(tallies.runs, `shrinking ${tasks.length - found.size} of ${tasks.length}`);
    }
    for (const task of tasks.filter(({ law }) => !found.has(law))) {
      const result = workers.here({ ...task, tries: 0 });
      if ('found' in result) found.set(task.law, result.found);
    }
    return {
      runs: tallies.runs,
      simulatedMs: tallies.simulatedMs,
      runsMs: playedAt - startedAt,
      shrinkingMs: performance.now() - playedAt,
      processes: workers.count,
      findings: verdicts.map((verdict, place) => ({ ...verdict, counterexample: found.get(place) ?? null })),
      interrupted: stop.aborted,
    };
  } finally {
    workers.close();
  }
}
