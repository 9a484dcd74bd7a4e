/** Exports the current run as a share link, a scenario file or a run result. */

import { stringifyWithMaps } from '../../util/text/jsonWithMaps.ts';
import { runResultJson } from '../embeddedScenario.ts';
import type { LabInput } from '../labInput.ts';
import { endingAt } from '../sandbox.ts';
import { download } from './download.ts';
import { isExploring, lessonStepIndex } from './lessonProgress.ts';
import { type FileSupport, loadFileSupportFactory } from './loadScript.ts';
import { now } from './playback.ts';
import type { SavedPlace } from './savedPlace.ts';
import {
  changes,
  isLive,
  labInput,
  prepared,
  quizChoice,
  seed,
  shownRun,
  shownView,
  wasAnswerRight,
  whileLoading,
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

/** The input that reopens the page as it is now. */
export const currentInput = (): LabInput => ({ ...labInput.value!, ...currentProgress() });

/** Loaded on demand, because the code that reads and writes files is as large as the page itself. */
let fileSupport: Promise<FileSupport> | null = null;

export function loadFileSupport(): Promise<FileSupport> {
  fileSupport ??= whileLoading(loadFileSupportFactory()).then((create) => create());
  return fileSupport;
}

/** Returns the scenario file, including the user's changes. */
export async function scenarioFile(): Promise<{ readonly name: string; readonly text: string }> {
  const { scenarioText } = await loadFileSupport();
  const run = prepared.value!;
  return { name: `${run.scenario.name}.yaml`, text: scenarioText(run, seed.value) };
}

export async function downloadScenario(): Promise<void> {
  const { name, text } = await scenarioFile();
  download(text, 'text/yaml', name);
}

/** Downloads the run result, as `sentinelsim run --json` prints it. */
export function downloadRunResult(): void {
  const { document: run } = shownView.value!.trace;
  const simulated = isLive.value ? endingAt(shownRun.value!, run.durationMs) : shownRun.value;
  const text = simulated === null ? JSON.stringify(run) : runResultJson(run, stringifyWithMaps(simulated));
  download(`${text}\n`, 'application/json', `${run.scenario}.json`);
}
