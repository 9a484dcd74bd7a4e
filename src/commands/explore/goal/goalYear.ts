/** The year that `--json`, `--csv`, `--html` and `--lab` add to a goal search, so that they keep their keys and charts. */

import { isAccepted } from '../../../domain/verdict/verdict.ts';
import { fileStart } from '../../../util/parsing/problems.ts';
import type { GoalAnswer } from '../shared/goalAnswer.ts';
import { adviceOf } from '../shared/settingValues.ts';
import type { Study } from '../shared/studyDefinition.ts';
import type { StudyRequest } from '../shared/studyFile.ts';
import type { Answer } from '../shared/studyResult.ts';

/** Compares the settings that were found with the current ones. */
export function yearRequestOf(request: StudyRequest, changes: GoalAnswer['changes']): StudyRequest {
  const at = fileStart('--require');
  const dimensions = changes.flatMap((change) =>
    change.name === 'client' ? [] : [[{ ...change, nameAt: at, valueAt: at }]],
  );
  return {
    ...request,
    dimensions,
    namedVariants: dimensions.length > 0 ? [] : [{ name: 'current', settings: [], source: null }],
  };
}

export function withGoalResult(year: Answer, { variants }: Study, goalSearch: GoalAnswer): Answer {
  const { verdict, knownFailures, sentences, edits, costs, needsRepairs } = goalSearch;
  // No variant of the year has the repairs.
  const found = isAccepted(verdict) && !needsRepairs ? variants[0]! : null;
  return {
    ...year,
    verdict,
    knownFailures,
    sentences: [...sentences, ...edits.map(({ text }) => `${text}.`), ...costs],
    decision: found ? 'requirement' : 'none',
    recommended: found?.name ?? null,
    advice: found ? adviceOf(found, variants.at(-1)!) : [],
    goal: null,
    decides: null,
    turns: null,
    end: year.end === 'stopped' ? 'stopped' : goalSearch.end,
    variants: year.variants.map((each) =>
      each.name === found?.name
        ? {
            ...each,
            isRecommended: true,
            // The whole test has decided what the few crashes of the year leave open.
            requirements: each.requirements.map((judged) =>
              judged.verdict === 'open' ? { ...judged, verdict: 'met' } : judged,
            ),
          }
        : { ...each, isRecommended: false },
    ),
    runs: year.runs + goalSearch.runs,
    goalSearch,
  };
}
