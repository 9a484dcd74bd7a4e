import type { Verdict } from '../../../../domain/verdict/verdict.ts';
import { shownVerdictOf } from '../../faults/report/columns.ts';
import { warnsOfVariants } from '../../shared/report/remarks.ts';
import type { Answer } from '../../shared/studyResult.ts';

/** The verdict that the reports of a year print. Null if the answer needs none. */
export function shownYearVerdictOf(answer: Answer): Verdict | null {
  const { verdict = null, timelines, goalSearch, requirements, recommended } = answer;
  if (timelines) return shownVerdictOf(timelines);
  // The sentence of an inconclusive study says so itself.
  if (verdict === 'INCONCLUSIVE') return null;
  const isPlainComparison = !goalSearch && requirements.length === 0 && recommended !== null;
  return isPlainComparison && verdict === 'WARN' && !warnsOfVariants(answer) ? null : verdict;
}
