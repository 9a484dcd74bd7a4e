/** Tries the faults of `test` in this process, so that other callers do not pass what `test` fails. */

import { isAllowed } from '../domain/deployment/allowedRules.ts';
import type { Deployment } from '../domain/deployment/deployment.ts';
import type { IneffectiveAction } from '../domain/runResult/runDocument.ts';
import type { PreparedRun } from '../domain/scenario/preparedRun.ts';
import { idOfFailedCheck } from '../domain/verdict/acceptance.ts';
import { notCheckedInRun } from '../domain/verdict/notChecked.ts';
import type { PropertyVerdict } from '../domain/verdict/propertyVerdict.ts';
import type { KnownFailure } from '../domain/verdict/verdict.ts';
import type { ArbitraryRun } from '../experiment/arbitraries/printableRun.ts';
import { withTestClients } from '../experiment/faults/testClients.ts';
import type { Requirement } from '../experiment/requirements/evaluateRequirement.ts';
import { type ApplicationUnderTest, withClientLibraries } from '../experiment/runner/applications.ts';
import type { CaseOutcome } from '../experiment/runner/caseSampler.ts';
import {
  caseAt,
  type SingleFaultCase,
  type SingleFaultPlan,
  singleFaultCases,
} from '../experiment/runner/singleFaults.ts';
import type { Clauses } from '../util/text/clauses.ts';
import { formatList } from '../util/text/format.ts';
import { builtInChecksOf, judgeCase, turnsFor } from './search/judgeRun.ts';
import { neededCases } from './search/neededCases.ts';

export interface TriedFaults extends Pick<SingleFaultPlan, 'untriedMasters'> {
  readonly failure?: Clauses;
  /** The first check that fails; with `findsAllFailures`, all that fail and are not allowed. */
  readonly failedChecks?: readonly string[];
  /** True if a check fails whose failure the user allows. */
  readonly hasAllowedFailure?: boolean;
  /** The run of `failure`, and what it violates. */
  readonly failedRun?: { readonly run: ArbitraryRun; readonly violation: string };
  readonly ineffectiveActions?: readonly IneffectiveAction[];
  readonly scriptAssumptions?: readonly string[];
}

function failureOf(
  { kind, nodes, master, isAfterFailover }: SingleFaultCase,
  { violation, clauses }: PropertyVerdict,
): Clauses {
  const fault = `${kind === 'host-down' ? 'loss of the host' : kind} of ${formatList(nodes)}${isAfterFailover ? `, after a failover to ${master}` : ''}`;
  const { main, detail } = clauses ?? { main: violation! };
  return { main: `sentinelsim test fails (${fault}), because ${main}`, detail };
}

interface TrialOptions {
  /** Without it, each fault gets only one run. */
  readonly repeats?: boolean;
  readonly requirements?: readonly Requirement[];
  /** Goes on after a failure, and ignores the checks whose failure the user allows. */
  readonly findsAllFailures?: boolean;
  /** Leaves out the faults of other scopes. */
  readonly scope?: SingleFaultCase['scope'];
}

/** The runs of `test` with the same seed, up to the first failure. */
export function trySingleFaults(
  prepared: PreparedRun,
  seed: number,
  applications: readonly ApplicationUnderTest[],
  { repeats = false, requirements = [], scope, findsAllFailures = false }: TrialOptions = {},
): TriedFaults {
  const base = withClientLibraries(withTestClients(prepared), applications);
  const checks = { ...builtInChecksOf(base), requirements };
  const checkNames = [...checks.questions, ...requirements.map(({ text }) => text)];
  const whole = singleFaultCases(base, seed, turnsFor(requirements));
  const plan = { ...whole, cases: whole.cases.filter((each) => scope === undefined || each.scope === scope) };
  const outcomes = new Map<number, CaseOutcome>();
  const scriptAssumptions: string[] = [];
  const ineffectiveActions: IneffectiveAction[] = [];
  const failedChecks = new Set<string>();
  let hasAllowedFailure = false;
  let first: Pick<TriedFaults, 'failure' | 'failedRun'> = {};
  for (const round of neededCases(
    plan,
    base.scenario.deployment,
    checks.requirements,
    (at) => outcomes.get(at)!,
  )) {
    for (const index of round) {
      const faultCase = caseAt(plan, index, seed + index);
      const run = judgeCase(base, faultCase, checks);
      outcomes.set(index, run.outcome);
      scriptAssumptions.push(...run.scriptAssumptions);
      ineffectiveActions.push(...(run.document.ineffectiveActions ?? []));
      for (const [at, verdict] of run.verdicts.entries()) {
        const name = checkNames[at]!;
        if (!verdict.violation) continue;
        if (findsAllFailures && isAllowed(base.scenario.deployment, idOfFailedCheck(name))) {
          hasAllowedFailure = true;
          continue;
        }
        const failedRun = { run: run.run, violation: verdict.clauses?.main ?? verdict.violation };
        if (failedChecks.size === 0) first = { failure: failureOf(faultCase, verdict), failedRun };
        if (!findsAllFailures)
          return { ...first, failedChecks: [name], untriedMasters: [], scriptAssumptions };
        failedChecks.add(name);
      }
    }
    if (!repeats) break;
  }
  const { untriedMasters } = plan;
  return {
    ...first,
    failedChecks: [...failedChecks],
    hasAllowedFailure,
    untriedMasters,
    scriptAssumptions,
    ineffectiveActions,
  };
}

/** A replica that could not be made the master leaves its faults untried. */
export function untriedMasterFailures(
  deployment: Deployment,
  untriedMasters: readonly string[],
): KnownFailure[] {
  if (untriedMasters.length === 0) return [];
  const text = `${formatList(untriedMasters)} as the master, because no simulated failover ended there`;
  return notCheckedInRun(deployment, 'untried-master', text);
}
