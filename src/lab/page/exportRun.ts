/** Exports the current run as a share link, a scenario file or a run result. */

import { signal } from '@preact/signals';
import type { LabInput, PageInput } from '../labInput.ts';
import type { TracedAnalysis } from '../runView.ts';
import { endingAt } from '../sandbox.ts';
import type { ScenarioChange } from '../scenarioChanges.ts';
import { download } from './download.ts';
import { withFileSupport } from './fileSupport.ts';
import { currentPosition } from './loadInput.ts';
import { visibleRange } from './playback.ts';
import {
  changedRun,
  changes,
  isLive,
  labInput,
  originalView,
  prepared,
  quizChoice,
  shownRun,
  shownView,
  showsOriginal,
  wasAnswerRight,
} from './store.ts';

/** The reader's choice for all that the Share menu gives out. */
export const sharesSecrets = signal(false);

/** `view` is the run that the input shows. */
function linkedInput(input: LabInput, view: TracedAnalysis): Promise<PageInput> {
  return withFileSupport(({ inputWithSecrets, sharedInput }) =>
    sharesSecrets.value ? inputWithSecrets(input) : sharedInput(input, view.trace.document),
  );
}

/** The input that reopens the page as it is now. */
export function currentInput(): Promise<PageInput> {
  const shown = {
    ...currentPosition(),
    changes: changes.value,
    view: visibleRange.value,
    showsOriginal: showsOriginal.value,
    quizChoice: quizChoice.value,
    wasAnswerRight: wasAnswerRight.value,
  };
  return linkedInput({ ...labInput.value!, ...shown }, shownView.value!);
}

export const lessonInput = (): Promise<PageInput> => linkedInput(labInput.value!, originalView.value!);

/** Whether no `--change` stands for it. */
const editsNodes = (change: ScenarioChange): boolean =>
  change.kind === 'without' ||
  (change.kind === 'value' && ['replicas', 'sentinels', 'config-files'].includes(change.dial));

/** Returns the scenario file, including the user's changes. */
export async function scenarioFile(): Promise<{ readonly name: string; readonly text: string }> {
  const run = prepared.value!;
  const options = {
    withSecrets: sharesSecrets.value,
    hasEditedNodes: changes.value.some(editsNodes),
  };
  const text = await withFileSupport(({ scenarioText }) =>
    scenarioText(run, changedRun.value!.seed, options),
  );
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
