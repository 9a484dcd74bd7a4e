/** Exports the current run as a share link, a scenario file or a run result. */

import { signal } from '@preact/signals';
import type { LabInput, PageInput } from '../labInput.ts';
import type { TracedAnalysis } from '../runView.ts';
import { endingAt } from '../sandbox.ts';
import { download } from './download.ts';
import { withFileSupport } from './fileSupport.ts';
import { isExploring, lessonStepIndex } from './lessonProgress.ts';
import { now } from './playback.ts';
import type { SavedPlace } from './savedPlace.ts';
import {
  changedView,
  changes,
  isLive,
  labInput,
  originalView,
  prepared,
  quizChoice,
  seed,
  shownRun,
  shownView,
  wasAnswerRight,
} from './store.ts';

export function currentProgress(): SavedPlace['progress'] {
  return {
    seed: seed.value,
    changes: changes.value,
    at: now.value,
    quizChoice: quizChoice.value,
    wasAnswerRight: wasAnswerRight.value,
    stepIndex: lessonStepIndex.value,
    isExploring: isExploring.value,
  };
}

/** The reader's choice for all that the Share menu gives out. */
export const sharesSecrets = signal(false);

/** `view` is the run of the input with its changes. */
function linkedInput(input: LabInput, view: TracedAnalysis): Promise<PageInput> {
  return withFileSupport(({ inputWithSecrets, sharedInput }) =>
    sharesSecrets.value ? inputWithSecrets(input) : sharedInput(input, view.trace.document),
  );
}

/** The input that reopens the page as it is now. */
export const currentInput = (): Promise<PageInput> =>
  linkedInput({ ...labInput.value!, ...currentProgress() }, changedView.value ?? originalView.value!);

export const lessonInput = (): Promise<PageInput> => linkedInput(labInput.value!, originalView.value!);

/** Returns the scenario file, including the user's changes. */
export async function scenarioFile(): Promise<{ readonly name: string; readonly text: string }> {
  const run = prepared.value!;
  const options = {
    withSecrets: sharesSecrets.value,
    hasEditedNodes: run.scenario.deployment !== labInput.value!.prepared!.scenario.deployment,
  };
  const text = await withFileSupport(({ scenarioText }) => scenarioText(run, seed.value, options));
  return { name: `${run.scenario.name}.yaml`, text };
}

export async function downloadScenario(): Promise<void> {
  const { name, text } = await scenarioFile();
  download(text, 'text/yaml', name);
}

export async function downloadRunResult(): Promise<void> {
  const { document: run } = shownView.value!.trace;
  const simulated = isLive.value ? endingAt(shownRun.value!, run.durationMs) : shownRun.value;
  const text =
    simulated === null
      ? JSON.stringify(run)
      : await withFileSupport(({ runResultText }) => runResultText(run, simulated, sharesSecrets.value));
  download(`${text}\n`, 'application/json', `${run.scenario}.json`);
}
