/** Loads what the options of `run` describe. */

import { requestedApplications } from '../../cli/options/deploymentOptions.ts';
import { hasFailed } from '../../cli/runScreen/masterOutcome.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { assertWithinLimits } from '../../domain/scenario/scenarioLimits.ts';
import {
  builtInFaultsOf,
  type RunWithThresholds,
  withNamedFault,
  withThresholds,
} from '../../experiment/requirements/runThresholds.ts';
import { prepare } from '../../load/prepare.ts';
import { simulate } from '../../simulation/run/simulate.ts';
import type { RunRequest } from './arguments.ts';

function failsBuiltInTest(prepared: PreparedRun, seed: number): boolean {
  assertWithinLimits(prepared);
  return simulate(prepared, seed).tests.some(hasFailed);
}

/**
 * With `--fault`, the requested libraries write in the run itself, instead of in the faults of the client table.
 * The returned request has the fault that all thresholds name, if they do.
 */
export function prepareRun(request: RunRequest): RunWithThresholds & { readonly request: RunRequest } {
  const loaded = prepare(request.target, { ...request, sentinelsOptional: true });
  // This reports an invalid threshold before its fault is used.
  const withGenericClient = withThresholds(loaded, request.client?.length ? [] : request.require);
  const withFault = withNamedFault(request, loaded);
  if (withFault !== request) return prepareRun(withFault);
  if (!request.client?.length) return { ...withGenericClient, request };
  const applications = requestedApplications(request, loaded);
  if (request.fault !== undefined)
    return { ...withThresholds(loaded, request.require, applications), request };
  // The crashes alone lack the checks of the built-in test, so they must not hide its failure.
  return request.require === undefined || failsBuiltInTest(withGenericClient.prepared, request.seed)
    ? { ...withGenericClient, request }
    : prepareRun({ ...request, fault: builtInFaultsOf(loaded) });
}
