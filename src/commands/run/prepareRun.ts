/** Loads what the options of `run` describe. */

import { requestedApplications } from '../../cli/options/deploymentOptions.ts';
import { UsageError } from '../../cli/usageError.ts';
import {
  type RunWithThresholds,
  withNamedFault,
  withThresholds,
} from '../../experiment/requirements/runThresholds.ts';
import { prepare } from '../../input/load/prepare.ts';
import type { RunRequest } from './arguments.ts';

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
  if (request.fault === undefined && request.require !== undefined && loaded.isDeployment)
    throw new UsageError(
      'error: the built-in failover test judges thresholds only for the generic client.\nFix: Add --fault "crash @master for 30s", or use sentinelsim test --client.',
    );
  const applications = request.fault === undefined ? [] : requestedApplications(request, loaded);
  return { ...withThresholds(loaded, request.require, applications), request };
}
