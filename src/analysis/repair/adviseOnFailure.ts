/** The cause and the fix with which a failed `test` ends. */

import { DATA_LOSS_RULE } from '../../domain/deployment/allowedRules.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { fixFlagFor } from '../../input/edit/writeOperation.ts';
import type { Repair } from '../../input/lint/repairs/repair.ts';
import { contextOfDeployment, isUnsafeRepair } from '../../input/lint/repairs/repair.ts';
import { prepare } from '../../input/load/prepare.ts';
import type { Position } from '../../util/parsing/diagnostic.ts';
import { unlessInputError } from '../../util/parsing/diagnostic.ts';
import { isPackageFile } from '../../util/parsing/examples.ts';
import { lintDeployment } from '../check/findings.ts';
import { loadLintContext } from '../check/loadLintContext.ts';
import { ROOT_CAUSE_RULES } from '../verdict/knownFailures.ts';
import { findRepairs } from './findRepairs.ts';
import { Revision } from './revision.ts';
import type { TestResult, TestSetup } from './trials.ts';
import { failedChecksOf, Trials } from './trials.ts';

export interface FailureAdvice {
  /** Empty if no fix was found. */
  readonly repairs: readonly Pick<Repair, 'text' | 'cause' | 'at' | 'move' | 'steps'>[];
  /** The test with the repairs. */
  readonly result: TestResult | null;
  readonly searchRuns: number;
  /** Null if `check` cannot write the repairs, or would not run this test. */
  readonly fixFlags: readonly string[] | null;
  /** For a failure that remains: an error of `check`, whose fix has not been tried. */
  readonly suspect: { readonly at: Position; readonly message: string; readonly fix: string } | null;
  /** The built-in example of this kind of deployment. */
  readonly example: string;
}

/** `isDefaultTest` is false if options select the faults, clients or thresholds. */
export async function adviseOnFailure(
  prepared: PreparedRun,
  before: TestResult,
  setup: TestSetup,
  isDefaultTest: boolean,
): Promise<FailureAdvice> {
  const {
    path,
    reading = {},
    scenario: { deployment },
  } = prepared;
  const source = { loadContext: () => loadLintContext(path, reading), prepare: () => prepare(path, reading) };
  const loaded = unlessInputError(source.loadContext);
  const context = loaded ?? contextOfDeployment(deployment);
  const trials = new Trials(setup);
  const found = await findRepairs(
    new Revision({ ...source, edits: 'memory' }, context, { loaded: () => prepared }),
    before,
    trials,
  );
  const { candidates = [], result = null } = found ?? {};
  const repairs = found?.revision.repairs ?? [];
  const isWritable =
    found !== null &&
    isDefaultTest &&
    loaded !== null &&
    !reading.change?.length &&
    !isPackageFile(context.draft.file) &&
    candidates.every((each) => fixFlagFor(context, [each]) !== null);
  const isSolved = result !== null && failedChecksOf(result).length === 0;
  const errors = (isSolved || loaded === null ? [] : lintDeployment(loaded).findings).filter(
    (finding) =>
      finding.severity === 'error' &&
      !finding.repairs.some(({ key }) => candidates.some((each) => each.key === key)),
  );
  const losesData = failedChecksOf(result ?? before)[0] === 'keeps-data';
  return {
    // Lines move when a file is edited.
    repairs: repairs.map(
      (repair) =>
        candidates.map(({ plan }) => plan(context)).find((each) => each?.text === repair.text) ?? repair,
    ),
    result,
    searchRuns: trials.runs,
    fixFlags: isWritable ? ['--fix', ...(repairs.some(isUnsafeRepair) ? ['--unsafe-fixes'] : [])] : null,
    suspect:
      errors.find(({ rule }) => ROOT_CAUSE_RULES.includes(rule.id)) ??
      errors.find(({ rule }) => (rule.id === DATA_LOSS_RULE) === losesData) ??
      null,
    example: deployment.kubernetes === undefined ? 'recommended' : 'kubernetes',
  };
}
