/** Runs `test` on a variant of a yearly study, which by itself applies a threshold only to a master crash. */

import { diagnosisTexts } from '../../../cli/testAdvice.ts';
import { testSetupOf } from '../../../cli/testSetup.ts';
import type { PreparedRun } from '../../../domain/scenario/preparedRun.ts';
import { startFailuresOf } from '../../../domain/verdict/notChecked.ts';
import type { KnownFailure } from '../../../domain/verdict/verdict.ts';
import { distFile } from '../../../util/distFile.ts';
import { interruptibly } from '../../../util/interruptibly.ts';
import { lazy } from '../../../util/memoize.ts';
import { unlessInputError } from '../../../util/parsing/diagnostic.ts';
import type { Clauses } from '../../../util/text/clauses.ts';
import { COMMAND_EVIDENCE } from '../../../verdict/evidence.ts';
import { failedWorstFirst, failureClauses } from '../../../verdict/faultSummary.ts';
import { testDeployment } from '../../../verdict/testDeployment.ts';
import { prepareConfiguration } from '../shared/configuration.ts';
import type { Study, Variant } from '../shared/studyDefinition.ts';

export interface VariantTest {
  /** What fails under which fault, without a capital or a full stop. */
  readonly failure: Clauses | null;
  /** The check that has failed. */
  readonly check?: string | undefined;
  /** Set if the current configuration fails that check too. */
  isShared?: boolean | undefined;
  /** All checks that fail. Takes a whole test. */
  failedChecks?(): Promise<string[]>;
  /** The threshold that this failure misses, unless it has a percentile, and the worst value. */
  readonly missed?: { readonly text: string; readonly value: number } | undefined;
  /** The cause and the fix of `failure`. Takes further runs. */
  advice?(): ReturnType<typeof diagnosisTexts>;
  /** From `advice`, once another variant is recommended in its place. */
  cause?: string | undefined;
  /** What else fails, or is not checked. Takes further runs. */
  knownFailures(): Promise<readonly KnownFailure[]>;
}

/** Ends at the first failure. */
export async function testVariant(
  { origin, scenario, path, reading }: Variant,
  { requirements, seed, timelines, testThresholds = [] }: Study,
  stop: AbortSignal,
): Promise<VariantTest> {
  const require = timelines?.require ?? [
    ...requirements.flatMap(({ text, isYearly }) => (isYearly ? [] : text)),
    ...testThresholds,
  ];
  const setup = testSetupOf(
    { property: [], require, seed, workers: 1 },
    distFile('worker.js'),
    () => {},
    stop,
  );
  const planned = (prepared: PreparedRun) => ({ prepared, plan: setup.planOf(prepared) });
  // A study accepts some input that `test` does not, such as `of app` for a client with another name.
  const { prepared, plan } = await interruptibly(
    () =>
      (origin && unlessInputError(() => planned(prepareConfiguration(origin, [])))) ??
      planned({ scenario, path, reading, isDeployment: false }),
  );
  const startFailures = startFailuresOf(prepared.scenario.deployment);
  if (startFailures.length > 0)
    return { failure: { main: 'a node cannot start' }, knownFailures: async () => startFailures };
  const test = await testDeployment(prepared, setup, { plan, stopsAtFirstFailure: true });
  const { summary, judge } = test;
  const [failed] = failedWorstFirst(summary.findings);
  const unmeasured = summary.findings.flatMap(({ check, verdict }): KnownFailure[] => {
    if (failed !== undefined || check.requirement === null || verdict !== 'not tested') return [];
    return [COMMAND_EVIDENCE.unmeasuredThreshold.warn(check.name)];
  });
  const missed = summary.findings.find(
    ({ verdict, check, atPercentile }) =>
      verdict === 'falsified' && check.requirement !== null && atPercentile === null,
  );
  const worst = missed?.worst;
  return {
    missed: missed && {
      text: missed.check.requirement!.text,
      value: worst == null || worst.isOpen ? Number.MAX_VALUE : worst.value,
    },
    failure: failed?.counterexample ? failureClauses(failed, plan) : null,
    check: failed?.check.name,
    advice: () => diagnosisTexts(prepared, test, true),
    failedChecks: lazy(async () => {
      const whole = await testDeployment(prepared, setup, { plan });
      return failedWorstFirst(whole.summary.findings).map(({ check }) => check.name);
    }),
    knownFailures: async () => [...unmeasured, ...(await judge()).knownFailures],
  };
}

/** A missed threshold is the answer to the question, and so is told for each variant. */
export async function isSharedFailure(test: VariantTest, ofCurrent: VariantTest): Promise<boolean> {
  if (test.failure === null || ofCurrent.failure === null || test.missed !== undefined) return false;
  if (test.check === undefined) return test.failure.main === ofCurrent.failure.main;
  return test.check === ofCurrent.check || ((await ofCurrent.failedChecks?.()) ?? []).includes(test.check);
}

/** A shared first failure can hide one that only the variant has. */
export async function failsFurtherCheck(test: VariantTest, ofCurrent: VariantTest): Promise<boolean> {
  const shared = (await ofCurrent.failedChecks?.()) ?? [];
  return ((await test.failedChecks?.()) ?? []).some((check) => !shared.includes(check));
}
