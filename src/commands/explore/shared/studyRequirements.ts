/** Reads the requirements of a study, and suggests one that settles a trade-off. */

import type { Scenario } from '../../../domain/scenario/scenario.ts';
import { thresholdNamed } from '../../../domain/scenario/thresholdTable.ts';
import { APP_CLIENT_NAME } from '../../../experiment/faults/studyInjections.ts';
import { limitOf } from '../../../experiment/requirements/evaluateRequirement.ts';
import { parseRequirement, requireOption } from '../../../experiment/requirements/parseRequirement.ts';
import { readRequirements } from '../../../experiment/requirements/requirements.ts';
import { addError, fileStart, type Problems, throwIfErrors } from '../../../util/parsing/problems.ts';
import type { ParsedStudyRequirement } from './studyDefinition.ts';

/** True for a threshold that brings its own faults, which a year lacks. */
export const needsTest = (text: string): boolean => parseRequirement(text)?.when !== undefined;

/** Why a study cannot measure a requirement that `test` accepts. Null if it can. */
function refusalOf({ expectation, isYearly }: ParsedStudyRequirement): string | null {
  if (limitOf(expectation) === null) return 'explore needs an upper threshold';
  const { study, label } = thresholdNamed(expectation.kind)!;
  if ((isYearly ? study.perYear : study.perCrash) !== null) return null;
  return (
    study.refusal ??
    `a year of faults does not measure ${label.toLowerCase()}; test, run and explore --fault do`
  );
}

/**
 * The suffix "a year", as in `false failovers atMost 2 a year`, makes a requirement yearly.
 * @throws InputError if a requirement is invalid.
 */
export function requirementsOf(texts: readonly string[], { deployment }: Scenario): ParsedStudyRequirement[] {
  const requirements = readRequirements([...new Set(texts)], deployment, [APP_CLIENT_NAME]).map((each) => ({
    isYearly: false,
    ...each,
  }));
  const problems: Problems = [];
  for (const requirement of requirements) {
    const refusal = refusalOf(requirement);
    if (refusal !== null)
      addError(problems, fileStart(requireOption(requirement.text)), refusal, {
        shown: requirement.text,
        expected: 'a threshold such as "failover within 10s" or "false failovers atMost 2 a year"',
      });
  }
  throwIfErrors(problems);
  return requirements;
}

/** Rounds up to a whole number with one significant digit. */
function roundUp(value: number): number {
  const step = 10 ** Math.max(0, Math.floor(Math.log10(value)));
  return Math.ceil(value / step) * step;
}

/** A yearly requirement, in the syntax of `--require`, that a variant with this value meets. */
export function goalText(figure: 'withoutWrites' | 'lost' | 'needless', value: number): string {
  if (figure === 'lost') return `lostWrites atMost ${roundUp(value)} a year`;
  if (figure === 'needless') return `false failovers atMost ${roundUp(value)} a year`;
  const limit = value > 120_000 ? `${roundUp(value / 60_000)}m` : `${roundUp(value / 1000)}s`;
  return `downtime within ${limit} a year`;
}
