/** The timelines of a study's scenarios. They decide its verdict; the year only ranks the variants. */

import { hasTimeline } from '../../../domain/scenario/preparedRun.ts';
import { withWritingClient } from '../../../experiment/faults/testClients.ts';
import { parseRequirement } from '../../../experiment/requirements/parseRequirement.ts';
import { collectRequirements } from '../../../experiment/requirements/requirements.ts';
import { isInputError } from '../../../util/parsing/diagnostic.ts';
import { prepareConfiguration } from '../shared/configuration.ts';
import type { FaultAnswer } from '../shared/faultAnswer.ts';
import { titleOf } from '../shared/settingValues.ts';
import type { Study } from '../shared/studyDefinition.ts';
import type { StudyRequest } from '../shared/studyFile.ts';
import type { Answer } from '../shared/studyResult.ts';
import type { VariantBase } from '../shared/variants.ts';

type StudyOutline = Pick<
  Study,
  'variants' | 'varied' | 'seed' | 'runs' | 'timeMs' | 'command' | 'isFixed' | 'isAboutCurrent'
>;

/** Fault rates and shards ask for a year alone. */
export function planTimelines(
  { faults, require, question, sources }: StudyRequest,
  bases: readonly VariantBase[],
  { variants, varied, seed, runs, timeMs, command, isFixed, isAboutCurrent }: StudyOutline,
  hasOwnRuns: boolean,
): Pick<Study, 'timelines' | 'timelineError' | 'caveats'> {
  if (!bases.some(({ prepared }) => hasTimeline(prepared))) return { caveats: [] };
  const caveats = ["The yearly figures leave out the scenario's timeline."];
  if (faults !== null || isFixed || require.some((text) => parseRequirement(text)?.isYearly))
    return { caveats };
  const configurations = variants.map((variant) => ({
    ...variant.origin!,
    name: titleOf(variant, varied),
    isCurrent: variant.isCurrent,
  }));
  try {
    for (const each of configurations)
      collectRequirements(withWritingClient(prepareConfiguration(each, [])), require);
  } catch (error) {
    // A year accepts more, such as a variant without a node that the timeline names.
    if (!isInputError(error)) throw error;
    return {
      caveats,
      timelineError: `The scenario's timeline is not run: ${error.diagnostics[0]!.message}.`,
    };
  }
  // Like the first batch of a year, these runs finish even after the time limit.
  const extent = {
    seed,
    timeMs: null,
    command,
    runs: hasOwnRuns && timeMs === null ? runs : null,
    fault: [],
    range: null,
  };
  const isComparison = sources.length > 1;
  return {
    caveats,
    timelines: {
      ...extent,
      question,
      require,
      configurations,
      isComparison,
      isAboutCurrent,
      isImplied: true,
    },
  };
}

/** Both results list their variants in the same order. */
export function withTimelineResult(year: Answer, timelines: FaultAnswer): Answer {
  const { verdict, knownFailures, sentences, variants } = timelines;
  return {
    ...year,
    verdict,
    knownFailures,
    sentences: [...sentences, 'The rest is about a year of other faults.', ...year.sentences],
    variants: year.variants.map((each, index) => ({ ...each, figures: variants[index]?.figures ?? [] })),
    timelines,
  };
}
