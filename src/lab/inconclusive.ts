/** Tells whether `run` would call a run INCONCLUSIVE. */

import { unsimulatedCommandsOf } from '../domain/runResult/actions/unsimulatedCommands.ts';
import type { RunDocument } from '../domain/runResult/runDocument.ts';
import type { PreparedRun } from '../domain/scenario/preparedRun.ts';
import { refutingInputOf } from '../domain/verdict/notChecked.ts';
import { unsimulatedCommandFailures } from '../domain/verdict/unsimulatedCommandFailures.ts';
import { runChecksOf, runVerdictOf } from '../simulation/run/runChecks.ts';
import { simulate } from '../simulation/run/simulate.ts';

/** The reasons, as sentences. Empty for any other verdict. */
export function inconclusiveReasons(prepared: PreparedRun, document: RunDocument): string[] {
  const { deployment, failoverTest } = prepared.scenario;
  const doubts = [
    ...unsimulatedCommandFailures(unsimulatedCommandsOf(document.actions, deployment)),
    ...refutingInputOf(deployment),
  ];
  // The test of a deployment runs to its end, so its steps matter here only if they can be refuted.
  const needsTests = failoverTest || (prepared.isDeployment && doubts.length > 0);
  const checks = runChecksOf(document, needsTests ? simulate(prepared, document.seed).tests : []);
  if (runVerdictOf(checks, doubts) !== 'INCONCLUSIVE') return [];
  const unmeasured = checks.filter(({ needs }) => needs !== undefined);
  return [
    ...unmeasured.map(
      ({ text, observed, needs }) => `Not measured: ${text} (got: ${observed}). That needs ${needs}.`,
    ),
    ...doubts.map(({ text }) => text),
  ];
}
