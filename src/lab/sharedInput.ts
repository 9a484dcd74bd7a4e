/** What an exported page, a report or a link holds of a lab input, which itself has the user's files as they are. */

import type { OmittedScripts } from '../domain/deployment/deployment.ts';
import type { RunDocument } from '../domain/runResult/runDocument.ts';
import type { PreparedRun } from '../domain/scenario/preparedRun.ts';
import { withoutLocalPaths } from '../domain/secrets/localPaths.ts';
import { deploymentsOf, hasUserScripts, scriptsText } from '../domain/secrets/userScripts.ts';
import { withoutSecrets } from '../domain/secrets/withoutSecrets.ts';
import { explainableRun, runDocumentSchema } from '../input/runResults/explainableRun.ts';
import { OmittedScriptError } from '../simulation/run/omittedScripts.ts';
import { simulate } from '../simulation/run/simulate.ts';
import type { LabInput, PageInput, SimulatedInput } from './labInput.ts';
import { outlineOf, recordedInputOf } from './recordedInput.ts';
import { applyChanges } from './scenarioChanges.ts';

export function omittedScriptsOf({ scenario }: PreparedRun): OmittedScripts | undefined {
  return deploymentsOf(scenario).findLast(({ omittedScripts }) => omittedScripts)?.omittedScripts;
}

export function neededFilesText(omitted: OmittedScripts): string {
  const { files } = withoutLocalPaths({ files: omitted.files });
  return `Only --with-secrets stores ${scriptsText({ ...omitted, files })}, which a simulation of this run needs.`;
}

/** Whether a stored scenario gives these events although it lacks its scripts. */
export function runsWithoutScripts(
  stored: PreparedRun,
  seed: number,
  events: RunDocument['events'],
): boolean {
  try {
    return outlineOf(simulate(stored, seed).document.events) === outlineOf(events);
  } catch (error) {
    if (error instanceof OmittedScriptError) return false;
    throw error;
  }
}

function recordingOf(
  { title, chapter, order, at }: SimulatedInput,
  run: RunDocument,
  reason: string,
): LabInput {
  const recorded = recordedInputOf(explainableRun(runDocumentSchema.parse(run)), reason);
  return { ...recorded, title, at, ...(chapter && { chapter }), ...(order !== undefined && { order }) };
}

/** `shown` is the run of the input with its changes, if the caller has it. */
export function sharedInput(input: PageInput, shown?: RunDocument): PageInput {
  if ('layout' in input || input.prepared === null) return input;
  const { withSecrets: _, ...own } = input;
  if (!deploymentsOf(input.prepared.scenario).some(hasUserScripts)) {
    const { changes, ...prepared } = withoutSecrets({ ...input.prepared, changes: input.changes });
    return { ...own, prepared, changes };
  }
  // The run without the changes may need a script, so they become part of the scenario.
  const changed = applyChanges(input.prepared, input.changes);
  const prepared = withoutSecrets(changed);
  const run = shown ?? simulate(changed, input.seed).document;
  if (!input.isLive && runsWithoutScripts(prepared, input.seed, run.events))
    return { ...own, prepared, changes: [] };
  return recordingOf(input, run, neededFilesText(omittedScriptsOf(prepared)!));
}

export function inputWithSecrets(input: PageInput): PageInput {
  return 'layout' in input || input.prepared === null ? input : { ...input, withSecrets: true };
}
