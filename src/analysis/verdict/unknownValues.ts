/** Finds out whether a failed threshold depends on unknown directives, by simulating other values of them. */

import type { Change } from '../../domain/deployment/changes/changes.ts';
import { applyChanges } from '../../domain/scenario/applyChanges.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { unknownDirectivesOf } from '../../domain/verdict/notChecked.ts';
import { OTHER_VALUES } from '../../domain/verdict/otherValues.ts';
import type { KnownFailure } from '../../domain/verdict/verdict.ts';
import { type RunCheck, runChecksOf } from '../../simulation/run/runChecks.ts';
import { simulate } from '../../simulation/run/simulate.ts';
import { combinations } from '../../util/combinations.ts';
import { unlessInputError } from '../../util/parsing/diagnostic.ts';
import { withDeployment } from '../search/replayRun.ts';

const MAX_COMBINATIONS = 100;

/** Empty if no such directive is unknown. Null if the combinations cannot all be tried. */
export function withOtherValues(prepared: PreparedRun): PreparedRun[] | null {
  const { deployment } = prepared.scenario;
  const names = unknownDirectivesOf(deployment);
  if (names.length === 0) return [];
  const changes = combinations<Change>(
    names.map((name) => OTHER_VALUES.get(name)!.map((value) => ({ name, value }))),
  );
  if (changes.length > MAX_COMBINATIONS) return null;
  return unlessInputError(() =>
    changes.map((change) => withDeployment(prepared, applyChanges(deployment, { change }))),
  );
}

/** `threshold` has failed with all other values. */
export function asRuledOut(failures: readonly KnownFailure[], threshold: string): KnownFailure[] {
  return failures.map((each) => {
    if (each.mayRefute !== 'requested' || each.isRuledOut) return each;
    const text = `${each.text} "${threshold}" also fails with each other value that was tried.`;
    return { ...each, text, isRuledOut: true };
  });
}

const failedThresholdsOf = (checks: readonly RunCheck[]): string[] =>
  checks.filter(({ status, isRequested }) => status === 'failed' && isRequested).map(({ text }) => text);

/** `checks` are those of the run with this seed. */
export function ruleOutInRun(
  failures: readonly KnownFailure[],
  prepared: PreparedRun,
  seed: number,
  checks: readonly RunCheck[],
): readonly KnownFailure[] {
  let failed = failedThresholdsOf(checks);
  if (failed.length === 0) return failures;
  const others = withOtherValues(prepared);
  if (!others?.length) return failures;
  for (const other of others) {
    const { document, tests } = simulate(other, seed);
    const again = failedThresholdsOf(runChecksOf(document, tests));
    failed = failed.filter((text) => again.includes(text));
    if (failed.length === 0) return failures;
  }
  return asRuledOut(failures, failed[0]!);
}
