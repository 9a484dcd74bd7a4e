/** A run whose actions have made a further fault clearly worse gets no plain PASS. */

import { uniqBy } from 'es-toolkit';
import type { Deployment } from '../domain/deployment/deployment.ts';
import { type AfterRun, FOLLOW_UP_FAULTS } from '../domain/runResult/followUp.ts';
import { followUpHarmText } from '../domain/runResult/followUpText.ts';
import type { NextCrash } from '../domain/runResult/nextCrash.ts';
import { SURVIVES_NEXT_CRASH, worstNextCrash } from '../domain/runResult/nextCrash.ts';
import { spoiltText } from '../domain/runResult/nextCrashText.ts';
import type { PreparedRun } from '../domain/scenario/preparedRun.ts';
import type { KnownFailure } from '../domain/verdict/verdict.ts';
import { afterRunOf } from '../experiment/followUps/afterRun.ts';
import { capitalize } from '../util/text/format.ts';

/** So many runs are tried even if all end alike. */
const MIN_TRIED_RUNS = 3;

/** The worst of several runs or variants. */
export function worstAfterRun<Item extends AfterRun>(items: readonly Item[]): Item | undefined {
  const crash = worstNextCrash(items.flatMap(({ nextCrash }) => nextCrash ?? []));
  const withFollowUp = items.find(({ followUp }) => followUp !== undefined);
  if (withFollowUp !== undefined && (withFollowUp.nextCrash!.isSpoilt || !crash!.isSpoilt))
    return withFollowUp;
  return crash && items.find(({ nextCrash }) => nextCrash === crash);
}

/** The worst of the first few runs, and of the first run with each other end state. */
export function afterRunsOf(
  prepared: PreparedRun,
  runs: readonly { readonly seed: number; readonly endState: string }[],
): AfterRun {
  const tried = new Set([...runs.slice(0, MIN_TRIED_RUNS), ...uniqBy(runs, ({ endState }) => endState)]);
  const results: AfterRun[] = [];
  for (const { seed } of tried) {
    const { nextCrash, followUp } = afterRunOf(prepared, seed);
    if (nextCrash === undefined) return {};
    results.push({ nextCrash: { ...nextCrash, seed }, followUp: followUp && { ...followUp, seed } });
    if (followUpFailures(results.at(-1)!, prepared.scenario.deployment).length > 0) return results.at(-1)!;
  }
  return worstAfterRun(results) ?? {};
}

export const isNextCrashFailure = ({ code }: KnownFailure): boolean => code === SURVIVES_NEXT_CRASH;

/** True for the next crash too. */
export const isFollowUpFailure = (failure: KnownFailure): boolean =>
  failure.code === FOLLOW_UP_FAULTS || isNextCrashFailure(failure);

/** A clause. A fault that the run leaves open is no mistake. */
function crashWarningOf(next: NextCrash): string | undefined {
  if (next.isSpoilt) return spoiltText(next);
  const hasOpenFault = next.down.length > 0 || next.hasPartition;
  return next.noTrial === 'breaks-later' && !hasOpenFault
    ? 'writes would fail soon after the end'
    : undefined;
}

export function followUpFailures({ nextCrash, followUp }: AfterRun, { allow }: Deployment): KnownFailure[] {
  const failuresOf = (
    code: string,
    warning: string | undefined,
    seed: number | undefined,
  ): KnownFailure[] => {
    if (warning === undefined || allow?.includes(code)) return [];
    const text = `${capitalize(warning)}${seed === undefined ? '' : ` (seed ${seed})`}.`;
    return [{ source: 'run', code, text, allow: code }];
  };
  return [
    ...failuresOf(SURVIVES_NEXT_CRASH, nextCrash && crashWarningOf(nextCrash), nextCrash?.seed),
    ...failuresOf(FOLLOW_UP_FAULTS, followUp && followUpHarmText(followUp), followUp?.seed),
  ];
}
