/** Plays a study. */
import { distFile } from '../../util/distFile.ts';
import type { Answer } from './answer.ts';
import { answerOf } from './answerOf.ts';
import { onCores } from './cores.ts';
import type { JobExecutor, JobResult } from './jobs.ts';
import { AdaptiveSampler } from './race.ts';
import type { Study } from './study.ts';
import { worstRun } from './worst.ts';

export interface Exploring {
  /** Who plays the runs, and is closed by whoever made it; all cores of this machine when it is left out. */
  readonly player?: JobExecutor;
  /** Ends it early, with the answer so far. */
  readonly stop?: AbortSignal;
  /** Called with every result. */
  readonly progress?: (runs: number) => void;
  /** Where the worst run of each variant is written; null: nowhere. */
  readonly folder?: string | null;
}

const NEVER = new AbortController().signal;

/** Answers so far, the last of them for good. */
export async function* explore(study: Study, exploring: Exploring = {}): AsyncGenerator<Answer> {
  const { stop = NEVER, progress, folder = null } = exploring;
  const player = exploring.player ?? onCores(distFile('worker.js'));
  const race = new AdaptiveSampler(study);
  const endsAt = performance.now() + (study.timeMs ?? Number.POSITIVE_INFINITY);
  let runs = 0;
  try {
    for (let planned = race.next(); planned.length > 0; planned = race.next()) {
      const results = new Map<string, JobResult>();
      const jobs = planned.map(({ job }) => job);
      for await (const result of player.play(jobs, stop)) {
        results.set(result.key, result);
        runs += result.outcomes.length;
        progress?.(runs);
      }
      race.take(planned, results);
      if (stop.aborted || performance.now() >= endsAt) break;
      yield answerOf(race, { end: 'underway', worstOf: () => null });
    }
    const end = race.isFirm ? 'firm' : stop.aborted ? 'stopped' : 'budget';
    yield answerOf(race, { end, worstOf: (runner) => worstRun(race, runner, folder) });
  } finally {
    if (exploring.player === undefined) await player.close();
  }
}
