/** The verdict of a study: whether some variant meets the requirements. */

import { knownFailuresOf } from '../../analysis/verdict/knownFailures.ts';
import { trySingleFaults } from '../../analysis/verdict/singleFaultEvidence.ts';
import { type CheckStatus, decideVerdict, type Verdict } from '../../domain/verdict/verdict.ts';
import type { Study } from './studyDefinition.ts';
import type { Answer } from './studyResult.ts';

function statusOf({ recommended, variants, end }: Answer): CheckStatus {
  if (recommended !== null) return end === 'firm' ? 'passed' : 'unexercised';
  const isMissed = variants.every((each) => each.requirements.some(({ verdict }) => verdict === 'missed'));
  return isMissed && end !== 'stopped' ? 'failed' : 'unexercised';
}

/** Null without requirements, unless the recommended variant has a known failure. */
export function studyVerdictOf(answer: Answer): Verdict | null {
  const { requirements, knownFailures = [] } = answer;
  if (requirements.length === 0) return knownFailures.length === 0 ? null : 'WARN';
  return decideVerdict([{ status: statusOf(answer) }], knownFailures);
}

/** Judges the recommended variant rather than the files, because a variant may repair an error, or cause one. */
export async function withJudgedRecommendation(
  answer: Answer,
  study: Study,
  stop: AbortSignal,
): Promise<Answer> {
  const variant = study.variants.find(({ name }) => name === answer.recommended);
  if (variant === undefined) return answer;
  const { scenario, path, reading, isFromScenario } = variant;
  // A deployment is tested with generic clients, which must not replace a library that the study names.
  const isDeployment = !isFromScenario && scenario.clients.every(({ library }) => library === undefined);
  const prepared = { scenario, path, reading, isDeployment };
  const knownFailures = knownFailuresOf(prepared, await trySingleFaults(prepared, study.seed, stop));
  const judged: Answer = { ...answer, knownFailures, ...(stop.aborted && { end: 'stopped' }) };
  return { ...judged, verdict: studyVerdictOf(judged) };
}
