/** `sentinelsim explore` with thresholds, and nothing to vary or compare. */

import type { CommandHost } from '../../../cli/command.ts';
import { announceLongWork } from '../../../cli/longWork.ts';
import { requireArgs } from '../../../cli/options/questionOptions.ts';
import { printToStderr, startProgress } from '../../../cli/printing.ts';
import { suggestedCommand } from '../../../cli/suggestedCommand.ts';
import { testSetupOf, typicalScenarioOf } from '../../../cli/testSetup.ts';
import { MAX_REPAIR_RUNS } from '../../../diagnosis/repair/trials.ts';
import type { Change } from '../../../domain/deployment/loadOptions.ts';
import { hasTimeline, type PreparedRun } from '../../../domain/scenario/preparedRun.ts';
import { shownChange } from '../../../domain/scenario/shownOptions.ts';
import { hasUnknownRoles } from '../../../domain/verdict/notChecked.ts';
import { isYearlyThreshold, projectThresholdsOf } from '../../../experiment/requirements/requirements.ts';
import { prepare } from '../../../load/prepare.ts';
import { pluralize } from '../../../util/text/format.ts';
import type { ExploreRequest } from '../arguments.ts';
import { asksAboutCurrent } from '../shared/completeRequest.ts';
import type { GoalAnswer } from '../shared/goalAnswer.ts';
import type { StudyRequest } from '../shared/studyFile.ts';
import { describeGoal } from './describeGoal.ts';
import { isMet, searchGoal } from './searchGoal.ts';

/** From then on, each candidate is printed, because a log shows no progress bar. */
const LONG_SEARCH_MS = 15_000;

/** Null if the options ask for a year, a range or a comparison. */
export function goalTargetOf(
  question: StudyRequest,
  { fault, shard, from, on }: ExploreRequest,
): PreparedRun | null {
  if (!asksAboutCurrent(question)) return null;
  const { sources, faults, require } = question;
  if (faults || fault?.length || shard || from || on || require.some((text) => text.includes('..')))
    return null;
  const base = prepare(sources[0]!.path, sources[0]!.reading);
  const thresholds = [...projectThresholdsOf(base), ...require];
  return hasTimeline(base) || thresholds.length === 0 || thresholds.some(isYearlyThreshold) ? null : base;
}

export async function findGoalSettings(
  base: PreparedRun,
  { require, application, sources: [source] }: StudyRequest,
  { seed, workers, quiet, time: timeMs }: ExploreRequest,
  { worker, output, interrupted }: CommandHost,
): Promise<GoalAnswer> {
  const startedAt = performance.now();
  const deadline = startedAt + (timeMs ?? Infinity);
  const isOver = () => interrupted.aborted || performance.now() >= deadline;
  if (timeMs === undefined)
    announceLongWork(output, [typicalScenarioOf(base)], MAX_REPAIR_RUNS, workers, 'up to ');
  const progress = startProgress(output, MAX_REPAIR_RUNS, timeMs ?? null, 'up to ');
  let [steps, note] = [0, ''];
  const onCandidate = (changes: readonly Change[]): void => {
    const settings = changes.map(shownChange);
    const line = `Best so far, now in a whole test: ${settings.join(', ') || 'no change'}`;
    note = `${pluralize(changes.length, 'change')} so far`;
    if (quiet || performance.now() - startedAt < LONG_SEARCH_MS) return;
    progress.clear();
    printToStderr(output, line);
  };
  const setupOf = (first: number) =>
    testSetupOf(
      { property: [], require, seed: first, ...(workers && { workers }) },
      worker,
      () => progress.update(++steps, note),
      interrupted,
    );
  const client = application === null ? [] : [{ name: 'client', value: application.text }];
  const result = await searchGoal(base, client, { seed, setupOf, isOver, onCandidate }).finally(
    progress.clear,
  );
  const isOutOfReach = result.conflict.length > 0 || hasUnknownRoles(base.scenario.deployment);
  const isFirm = isMet(result) ? result.after !== result.before : isOutOfReach && !isOver();
  const answer = describeGoal(result, interrupted.aborted ? 'stopped' : isFirm ? 'firm' : 'budget');
  const { path: target, reading } = source!;
  const command = suggestedCommand(
    'test',
    { ...reading, target, change: [...(reading.change ?? []), ...answer.changes] },
    requireArgs({ require }),
  );
  return { ...answer, command };
}
