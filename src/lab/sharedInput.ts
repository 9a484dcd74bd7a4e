/** What an exported page, a report or a link holds of a lab input, which itself has the user's files as they are. */

import type { OmittedScripts } from '../domain/deployment/deployment.ts';
import type { RunDocument } from '../domain/runResult/runDocument.ts';
import type { PreparedRun } from '../domain/scenario/preparedRun.ts';
import { withoutLocalPaths } from '../domain/secrets/localPaths.ts';
import { deploymentsOf, hasUserScripts, scriptsText } from '../domain/secrets/userScripts.ts';
import { withoutSecrets } from '../domain/secrets/withoutSecrets.ts';
import { refutingNotesOf } from '../domain/verdict/notChecked.ts';
import { explainableRun, runDocumentSchema } from '../input/runResults/explainableRun.ts';
import { OmittedScriptError } from '../simulation/run/omittedScripts.ts';
import { simulate } from '../simulation/run/simulate.ts';
import { changedRunOf } from './changedRun.ts';
import type { LabInput, PageInput, SimulatedInput } from './labInput.ts';
import { outlineOf, recordedInputOf } from './recordedInput.ts';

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
  { title, course, chapter, order, at }: SimulatedInput,
  run: RunDocument,
  reason: string,
): LabInput {
  const recorded = recordedInputOf(explainableRun(runDocumentSchema.parse(run)), reason);
  return {
    ...recorded,
    title,
    at,
    ...(course && { course }),
    ...(chapter && { chapter }),
    ...(order !== undefined && { order }),
  };
}

/** Of the notes of loading, it keeps why a failure may be INCONCLUSIVE. */
function storedRun<Run extends PreparedRun>(run: Run): Run {
  const stored = withoutSecrets(run);
  const notes = refutingNotesOf(run.scenario.deployment).map((note) => ({
    ...note,
    found: '',
    expected: '',
    hint: '',
  }));
  return {
    ...stored,
    scenario: { ...stored.scenario, deployment: { ...stored.scenario.deployment, notes } },
  };
}

/** `shown` is the run that the input shows, if the caller has it. */
export function sharedInput(input: PageInput, shown?: RunDocument): PageInput {
  if ('layout' in input || input.prepared === null) return input;
  const { withSecrets: _, ...own } = input;
  if (!deploymentsOf(input.prepared.scenario).some(hasUserScripts)) {
    const { changes, ...prepared } = storedRun({ ...input.prepared, changes: input.changes });
    return { ...own, prepared, changes };
  }
  // The run without the changes may need a script, so they become part of the scenario.
  const { seed, prepared: changed } = changedRunOf(input, input.showsOriginal ? [] : input.changes);
  const prepared = storedRun(changed);
  const run = shown ?? simulate(changed, seed).document;
  if (!input.isLive && runsWithoutScripts(prepared, seed, run.events))
    return { ...own, prepared, seed, changes: [] };
  return recordingOf(input, run, neededFilesText(omittedScriptsOf(prepared)!));
}

export function inputWithSecrets(input: PageInput): PageInput {
  return 'layout' in input || input.prepared === null ? input : { ...input, withSecrets: true };
}
