/** The thresholds of `--require` for the commands that judge each run alone: `run` and `explain`. */

import { uniqBy } from 'es-toolkit';
import type { LoadOptions } from '../../domain/deployment/loadOptions.ts';
import { isRestartRequirement } from '../../domain/scenario/operations.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import type { Expectation } from '../../domain/scenario/scenario.ts';
import { failoverTestPlansOf } from '../../simulation/run/failoverTestPlans.ts';
import { type RunResult, simulate } from '../../simulation/run/simulate.ts';
import { addError, fileStart, type Problems, throwIfErrors } from '../../util/parsing/problems.ts';
import { durationText } from '../../util/text/durations.ts';
import { withWritingClient } from '../faults/testClients.ts';
import { type ApplicationUnderTest, withClientLibraries } from '../runner/applications.ts';
import { underNamedFaults } from './namedFaults.ts';
import { parseRequirement, requireOption } from './parseRequirement.ts';
import { assertNotYearly, readRequirementsFor } from './requirements.ts';

export interface RunWithThresholds {
  /** Its scenario expects the thresholds that name no fault. */
  readonly prepared: PreparedRun;
  /** For each threshold that names its fault, a run that expects only that threshold. */
  readonly namedRuns: readonly PreparedRun[];
}

export const fitsOneRun = (text: string): boolean =>
  !isRestartRequirement(text) && !parseRequirement(text)?.percentile;

/** @throws InputError if a threshold is about many runs. */
function assertFitOneRun(texts: readonly string[]): void {
  assertNotYearly(texts);
  const problems: Problems = [];
  for (const text of texts) {
    const reject = (message: string, alternative: string) =>
      addError(problems, fileStart(requireOption(text)), message, {
        hint: `give this threshold to sentinelsim test, or ${alternative}`,
      });
    if (isRestartRequirement(text))
      reject('one run cannot try every kind of restart', 'simulate one with --fault rolling-restart');
    else if (!fitsOneRun(text))
      reject('this command judges each run alone, and a percentile needs many', 'leave out the percentile');
  }
  throwIfErrors(problems);
}

const expecting = (base: PreparedRun, expect: readonly Expectation[]): PreparedRun => ({
  ...base,
  scenario: { ...base.scenario, expect },
});

/**
 * As in `test`, a scenario in which no client writes gets a generic client.
 * @throws InputError if a threshold is invalid, or one run cannot judge it.
 */
export function withThresholds(
  target: PreparedRun,
  texts: readonly string[] = [],
  applications: readonly ApplicationUnderTest[] = [],
): RunWithThresholds {
  const loaded = withClientLibraries(target, applications);
  if (texts.length === 0) return { prepared: loaded, namedRuns: [] };
  assertFitOneRun(texts);
  const hasWriter = loaded.scenario.clients.some(({ writeUs }) => writeUs !== null);
  const base = hasWriter ? loaded : withWritingClient(loaded);
  const requirements = readRequirementsFor(base, texts).map(({ text, expectation, faults }) => ({
    faults,
    expectation: { ...expectation, text },
  }));
  const added = requirements.flatMap(({ faults, expectation }) => (faults ? [] : expectation));
  // The clients of a deployment depend on the fault, so they get their libraries afterwards.
  const runUnder = (faults: readonly string[]): PreparedRun =>
    target.isDeploymentWithFaults
      ? withClientLibraries(underNamedFaults(target, faults), applications)
      : underNamedFaults(base, faults);
  const own = base.scenario.expect.filter(({ text }) => !added.some((each) => each.text === text));
  return {
    prepared: expecting(base, [...own, ...added]),
    namedRuns: requirements.flatMap(({ faults, expectation }) =>
      faults ? expecting(runUnder(faults), [expectation]) : [],
    ),
  };
}

/** If all thresholds name the same fault, the user wants to see that fault, and not the built-in failover test. */
export function withNamedFault<Request extends LoadOptions & { readonly require?: readonly string[] }>(
  request: Request,
  { isDeployment }: PreparedRun,
): Request {
  const named = (request.require ?? []).map((text) => parseRequirement(text)?.when?.faults);
  const [fault] = named;
  return isDeployment && fault && named.every((each) => String(each) === String(fault))
    ? { ...request, fault }
    : request;
}

/** The crashes of the built-in failover test, which itself measures only the generic client. */
export const builtInFaultsOf = ({ scenario }: PreparedRun): string[] =>
  failoverTestPlansOf(scenario.deployment, scenario).map(
    ({ group, crashAt, backAt }) =>
      `crash ${group.master} at ${durationText(1000 * crashAt)} for ${durationText(1000 * (backAt - crashAt))}`,
  );

const faultsOf = ({ scenario }: PreparedRun): string => JSON.stringify(scenario.timeline);

/** Adds the thresholds that name the run's own faults, so that its diagnosis knows of them. */
export function withSharedThresholds(prepared: PreparedRun, namedRuns: readonly PreparedRun[]): PreparedRun {
  const shared = namedRuns.filter((each) => faultsOf(each) === faultsOf(prepared));
  if (shared.length === 0) return prepared;
  return expecting(
    prepared,
    [prepared, ...shared].flatMap(({ scenario }) => scenario.expect),
  );
}

/** The thresholds whose runs have other faults than `prepared`. */
export function separateThresholdsOf(prepared: PreparedRun, namedRuns: readonly PreparedRun[]): string[] {
  return namedRuns
    .filter((each) => faultsOf(each) !== faultsOf(prepared))
    .flatMap(({ scenario }) => scenario.expect.map(({ text }) => text));
}

/** Adds the thresholds that have runs of their own, with the same seed, to the expectations of a result. */
export function withNamedRuns(result: RunResult, namedRuns: readonly PreparedRun[]): RunResult {
  if (namedRuns.length === 0) return result;
  const named = namedRuns.map((each) => simulate(each, result.document.seed).document);
  const documents = [result.document, ...named];
  const ineffectiveActions = uniqBy(
    documents.flatMap((each) => each.ineffectiveActions ?? []),
    (each) => JSON.stringify(each),
  );
  const document = {
    ...result.document,
    expectations: documents.flatMap(({ expectations }) => expectations),
    ...(ineffectiveActions.length > 0 && { ineffectiveActions }),
  };
  return { ...result, document };
}
