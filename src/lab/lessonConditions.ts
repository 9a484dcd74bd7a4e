/** Reads the `when` and `goal` lines of a lesson. */

import type { Scenario } from '../domain/scenario/scenario.ts';
import { readRequirements } from '../experiment/requirements/requirements.ts';
import { isInputError } from '../util/parsing/diagnostic.ts';
import { addWarning, type Problems } from '../util/parsing/problems.ts';
import type { KeyLine } from './lessonBody.ts';
import type { LessonCondition } from './lessonSteps.ts';

/** An invalid line gets only a warning, because in an older lesson it may be ordinary text. */
export function readConditions(
  lines: readonly KeyLine[],
  { deployment, clients }: Scenario,
  warnings: Problems,
): {
  readonly when?: LessonCondition[];
  readonly goal?: LessonCondition[];
  readonly rejected: readonly KeyLine[];
} {
  const found: { when?: LessonCondition[]; goal?: LessonCondition[]; rejected: KeyLine[] } = { rejected: [] };
  for (const line of lines) {
    const { key, position } = line;
    if (key !== 'when' && key !== 'goal') continue;
    const text = line.value.trim();
    const threshold = text.replace(/^not\s+/i, '');
    const reject = (reason: string, hint = ''): void => {
      const expected = 'a threshold, such as no full resync or downtime within 10s';
      addWarning(warnings, position, `${reason}, so this line has no effect`, {
        shown: text,
        expected,
        hint,
      });
      found.rejected.push(line);
    };
    try {
      const { expectation, percentile, isYearly, faults } = readRequirements(
        [threshold],
        deployment,
        clients.map(({ name }) => name),
      )[0]!;
      if (percentile !== null || isYearly || faults !== undefined)
        reject('a condition is about the one run of the lesson');
      else found[key] = [...(found[key] ?? []), { text, expectation, isNegated: threshold !== text }];
    } catch (error) {
      if (!isInputError(error)) throw error;
      reject(error.diagnostics[0]!.message, error.diagnostics[0]!.hint);
    }
  }
  return found;
}
