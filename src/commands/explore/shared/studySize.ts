/** Counts the variants of a study and refuses too many, before any of them is built. */
import { LIMITS } from '../../../util/limits.ts';
import { addError, fileStart, type Problems, throwIfErrors } from '../../../util/parsing/problems.ts';
import { formatNumber } from '../../../util/text/format.ts';
import type { StudyRequest } from './studyFile.ts';

/** The number of variants that the user asks for, without the current configuration. */
export function variantCountOf({ sources, dimensions, namedVariants }: StudyRequest): number {
  const isGrid = dimensions.length > 0 || namedVariants.length === 0;
  const grid = dimensions.reduce((count, values) => count * values.length, sources.length);
  return (isGrid ? grid : 0) + namedVariants.length;
}

/** @throws InputError if the study has too many variants or runs. */
export function assertStudySize(
  request: StudyRequest,
  {
    runs,
    timeMs,
    isFixed = false,
  }: { readonly runs: number; readonly timeMs: number | null; readonly isFixed?: boolean },
): void {
  const problems: Problems = [];
  const count = variantCountOf(request);
  const at = request.dimensions.at(-1)?.[0]?.nameAt ?? fileStart(request.sources[0]?.path ?? 'study');
  // A study in shards plans all its runs at once, whatever its time budget.
  const isEveryRunPossible = timeMs === null || isFixed;
  if (count > LIMITS.variants)
    addError(
      problems,
      at,
      `the study has ${formatNumber(count)} variants, one for each combination of values`,
      {
        shown: request.dimensions.map((values) => values.length).join(' × '),
        expected: `at most ${formatNumber(LIMITS.variants)} variants (the limit of sentinelsim)`,
        hint: 'vary fewer settings at once, or give fewer values',
      },
    );
  else if (isEveryRunPossible && count * runs > LIMITS.studyRuns)
    addError(problems, at, `the study has ${formatNumber(count * runs)} runs`, {
      shown: `${formatNumber(count)} variants × ${formatNumber(runs)} runs`,
      expected: `at most ${formatNumber(LIMITS.studyRuns)} runs (the limit of sentinelsim)`,
      hint: 'use fewer runs or fewer values',
    });
  throwIfErrors(problems);
}
