/** A run that has spoilt the next failover gets no plain PASS. */

import type { Deployment } from '../../domain/deployment/deployment.ts';
import type { NextCrash } from '../../domain/runResult/nextCrash.ts';
import { SURVIVES_NEXT_CRASH, worstNextCrash } from '../../domain/runResult/nextCrash.ts';
import { spoiltText } from '../../domain/runResult/nextCrashText.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import type { KnownFailure } from '../../domain/verdict/verdict.ts';
import { nextCrashOfRun } from '../../simulation/run/simulation.ts';
import { firstOfEach } from '../../util/sorted.ts';
import { capitalize } from '../../util/text/format.ts';

export interface NextCrashOfSeed extends NextCrash {
  /** Set if it is one of several runs. */
  readonly seed?: number;
}

/** So many runs are tried even if all end alike. */
const MIN_TRIED_RUNS = 3;

/** The worst next crash of the first few runs, and of the first run with each other end state. */
export function nextCrashOfRuns(
  prepared: PreparedRun,
  runs: readonly { readonly seed: number; readonly endState: string }[],
): NextCrashOfSeed | undefined {
  const tried = new Set([...runs.slice(0, MIN_TRIED_RUNS), ...firstOfEach(runs, ({ endState }) => endState)]);
  const results: NextCrashOfSeed[] = [];
  for (const { seed } of tried) {
    const next = nextCrashOfRun(prepared, seed);
    if (next === undefined) return undefined;
    if (next.isSpoilt) return { ...next, seed };
    results.push({ ...next, seed });
  }
  return worstNextCrash(results);
}

export const isNextCrashFailure = ({ code }: KnownFailure): boolean => code === SURVIVES_NEXT_CRASH;

/** A clause. A fault that the run leaves open is no mistake. */
function warningOf(next: NextCrash): string | undefined {
  if (next.isSpoilt) return spoiltText(next);
  const hasOpenFault = next.down.length > 0 || next.hasPartition;
  return next.noTrial === 'breaks-later' && !hasOpenFault
    ? 'writes would fail soon after the end'
    : undefined;
}

export function nextCrashFailures(
  next: NextCrashOfSeed | null | undefined,
  { allow }: Deployment,
): KnownFailure[] {
  const warning = next && warningOf(next);
  if (!warning || allow?.includes(SURVIVES_NEXT_CRASH)) return [];
  const seed = next.seed === undefined ? '' : ` (seed ${next.seed})`;
  const text = `${capitalize(warning)}${seed}.`;
  return [{ source: 'run', code: SURVIVES_NEXT_CRASH, text, allow: SURVIVES_NEXT_CRASH }];
}
