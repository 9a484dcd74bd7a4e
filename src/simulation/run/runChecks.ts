/** The checks that decide the verdict of one run: its expectations, and the steps of the failover test. */

import type { RunDocument } from '../../domain/runResult/runDocument.ts';
import {
  type CheckOutcome,
  checkStatusOf,
  decideVerdict,
  type KnownFailure,
  type Verdict,
} from '../../domain/verdict/verdict.ts';
import { formatExactMs } from '../../util/text/format.ts';
import type { MasterVerdict } from './failoverTestVerdicts.ts';

export interface RunCheck extends CheckOutcome {
  readonly text: string;
  readonly observed: string;
  /** What would exercise an expectation that had nothing to measure. */
  readonly needs?: string;
}

export function runChecksOf(document: RunDocument, tests: readonly MasterVerdict[]): RunCheck[] {
  return [
    ...document.expectations.map(({ expect, held, ...details }) => ({
      ...details,
      text: expect,
      status: checkStatusOf(details.needs === undefined ? held : null),
      isRequested: true,
    })),
    ...tests.flatMap(({ name, steps }) =>
      steps.map(({ text, verdict, detail }) => ({
        text: tests.length > 1 ? `${name}: ${text}` : text,
        observed: detail,
        status: checkStatusOf(verdict),
      })),
    ),
    ...tests
      .filter(({ endAt }) => endAt > document.durationMs)
      .map(
        ({ name, endAt }): RunCheck => ({
          text: `the failover test of ${name} finishes`,
          observed: 'the run ends earlier',
          status: 'unexercised',
          isRequested: true,
          needs: `a duration of ${formatExactMs(endAt)}`,
        }),
      ),
  ];
}

/** The checks that keep a run from passing. */
export function unmetChecksOf(checks: readonly RunCheck[]): RunCheck[] {
  return checks.filter(({ status, needs }) => status === 'failed' || needs !== undefined);
}

/** Null for a harmless run without expectations. */
export function runVerdictOf(
  checks: readonly CheckOutcome[],
  knownFailures: readonly KnownFailure[],
): Verdict | null {
  if (checks.length > 0) return decideVerdict(checks, knownFailures);
  return knownFailures.length === 0 ? null : decideVerdict([{ status: 'passed' }], knownFailures);
}
