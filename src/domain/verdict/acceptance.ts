/** Each reason for a WARN has an id. A reason whose id the user allows no longer counts. */

import { isAllowed } from '../deployment/allowedRules.ts';
import type { Deployment } from '../deployment/deployment.ts';
import { narrowId } from '../deployment/ids.ts';
import type { KnownFailure, Verdict } from './verdict.ts';

/** The ids for reasons that are no rule of `check`, and have no module of their own. */
export const RUN_RULES = {
  badEnd: 'bad-end',
  clientLibrary: 'client-library',
  falseStatement: 'false-statement',
  lossNotMeasured: 'loss-not-measured',
  noBaseline: 'no-baseline',
  splitVote: 'split-vote',
  staysDegraded: 'stays-degraded',
  testFails: 'test-fails',
  testInconclusive: 'test-inconclusive',
  timelineNotRun: 'timeline-not-run',
  unbounded: 'unbounded',
  worseVariant: 'worse-variant',
  wrongCommand: 'wrong-command',
} as const;

export const idOfFailedCheck = (name: string): string => narrowId(RUN_RULES.testFails, name);

type Acceptable = Pick<KnownFailure, 'allow'>;

export const idsOf = (failures: readonly Acceptable[]): string[] => [
  ...new Set(failures.flatMap(({ allow }) => allow.split(','))),
];

/** The ids that turn this verdict into a PASS. Empty unless it is a WARN. */
export function idsToAllow(
  verdict: Verdict | null | undefined,
  failures: readonly Acceptable[] = [],
): string[] {
  return verdict === 'WARN' ? idsOf(failures) : [];
}

/** No id accepts what the user has required. */
export function unlessAllowed<Failure extends KnownFailure>(
  deployment: Pick<Deployment, 'allow'>,
  failures: readonly Failure[],
): Failure[] {
  return failures.flatMap((failure) => {
    if (failure.required) return failure;
    const open = idsOf([failure]).filter((id) => !isAllowed(deployment, id));
    return open.length === 0 ? [] : { ...failure, allow: open.join(',') };
  });
}
