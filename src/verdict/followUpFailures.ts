/** A run whose actions have made a further fault clearly worse gets no plain PASS. */

import { uniqBy } from 'es-toolkit';
import type { Deployment } from '../domain/deployment/deployment.ts';
import {
  type AfterRun,
  FOLLOW_UP_FAULTS,
  followUpIdsOf,
  nextCrashIdsOf,
  withNewIds,
  withOtherHarms,
  worstFollowUpsFirst,
} from '../domain/runResult/followUp.ts';
import { followUpHarmText } from '../domain/runResult/followUpText.ts';
import type { NextCrash } from '../domain/runResult/nextCrash.ts';
import { SURVIVES_NEXT_CRASH, worstNextCrash } from '../domain/runResult/nextCrash.ts';
import { spoiltText } from '../domain/runResult/nextCrashText.ts';
import type { PreparedRun } from '../domain/scenario/preparedRun.ts';
import { unlessAllowed } from '../domain/verdict/acceptance.ts';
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

/** Of several runs of one deployment: the worst that is not allowed, with the follow-ups that got worse in any of them. */
export function combineAfterRuns<Item extends AfterRun>(
  items: readonly Item[],
  deployment: Deployment,
): Item | undefined {
  const failing = items.filter((each) => followUpFailures(each, deployment).length > 0);
  const byCrash = failing.filter((each) => followUpFailures(each, deployment).some(isNextCrashFailure));
  const worst = worstAfterRun(byCrash) ?? worstAfterRun(failing) ?? worstAfterRun(items);
  if (worst === undefined) return undefined;
  const crashes = items.flatMap(({ nextCrash }) => nextCrash ?? []);
  const all = [worst, ...items].flatMap(({ followUps = [] }) => followUps);
  return {
    ...worst,
    nextCrash: withOtherHarms(worst.nextCrash!, crashes),
    ...(all.length > 0 && { followUps: worstFollowUpsFirst(withNewIds(all, followUpIdsOf)) }),
  };
}

/** Tries the first few runs, and the first run with each other end state. */
export function afterRunsOf(
  prepared: PreparedRun,
  runs: readonly { readonly seed: number; readonly endState: string }[],
): AfterRun {
  const tried = new Set([...runs.slice(0, MIN_TRIED_RUNS), ...uniqBy(runs, ({ endState }) => endState)]);
  const results = [...tried].map(({ seed }): AfterRun => {
    const { nextCrash, followUp, followUps } = afterRunOf(prepared, seed);
    return {
      nextCrash: nextCrash && { ...nextCrash, seed },
      followUp: followUp && { ...followUp, seed },
      followUps: followUps?.map((each) => ({ ...each, seed })),
    };
  });
  return combineAfterRuns(results, prepared.scenario.deployment) ?? {};
}

export const isNextCrashFailure = ({ code }: KnownFailure): boolean => code === SURVIVES_NEXT_CRASH;

/** True for the next crash too. */
export const isFollowUpFailure = (failure: KnownFailure): boolean =>
  failure.code === FOLLOW_UP_FAULTS || isNextCrashFailure(failure);

function failureOf(code: string, ids: string[], warning: string, seed: number | undefined): KnownFailure {
  const text = `${capitalize(warning)}${seed === undefined ? '' : ` (seed ${seed})`}.`;
  return { source: 'run', code, text, allow: ids.join(',') };
}

function nextCrashFailure(next: NextCrash): KnownFailure {
  const warning = next.isSpoilt ? spoiltText(next) : 'writes would fail soon after the end';
  return failureOf(SURVIVES_NEXT_CRASH, nextCrashIdsOf(next), warning, next.seed);
}

/** Those with an id that is not allowed. The first is the one that the row `After` tells. */
export function followUpFailures(
  { nextCrash, followUp, followUps = [] }: AfterRun,
  deployment: Deployment,
): KnownFailure[] {
  const crashes = nextCrash ? [nextCrash, ...(nextCrash.alsoSpoilt ?? [])] : [];
  const others = withNewIds(followUp ? [followUp, ...followUps] : followUps, followUpIdsOf);
  return unlessAllowed(deployment, [
    ...withNewIds(crashes, nextCrashIdsOf).map(nextCrashFailure),
    ...others.map((each) =>
      failureOf(FOLLOW_UP_FAULTS, followUpIdsOf(each), followUpHarmText(each), each.seed),
    ),
  ]);
}
