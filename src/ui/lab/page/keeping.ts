/** Exports the current run as a share link, a scenario file or a run result. */
import { plainText } from '../../../util/text/plainText.ts';
import type { LabInput } from '../exhibit.ts';
import type { Files } from '../files.ts';
import { linkText } from '../link.ts';
import { documentText } from '../played.ts';
import { now } from './clock.ts';
import { loadScript } from './loadScript.ts';
import { changes, exhibit, notice, prepared, seed, showing, shownRun } from './theatre.ts';

export async function linkToThis(): Promise<void> {
  const input: LabInput = { ...exhibit.value!, seed: seed.value, changes: changes.value, at: now.value };
  history.replaceState(null, '', await linkText(input));
  await navigator.clipboard?.writeText(location.href).then(
    () => {
      notice.value = 'The link is copied.';
    },
    () => {
      notice.value = 'The link stands in the address bar.';
    },
  );
}

/** Loaded on demand, because the code that reads and writes files is as large as the page itself. */
let fileSupport: Promise<Files> | null = null;

export function loadFiles(): Promise<Files> {
  fileSupport ??= loadScript('files.js').then(
    () => (globalThis as unknown as { sentinelsimFiles: Files }).sentinelsimFiles,
  );
  return fileSupport;
}

function download(text: string, type: string, name: string): void {
  const link = document.createElement('a');
  link.href = URL.createObjectURL(new Blob([text], { type }));
  link.download = name;
  link.click();
  URL.revokeObjectURL(link.href);
}

/** Returns the scenario file, including the user's changes. */
export async function scenarioFile(): Promise<{ readonly name: string; readonly text: string }> {
  const { scenarioText } = await loadFiles();
  const run = prepared.value!;
  return { name: `${run.scenario.name}.yaml`, text: scenarioText(run, seed.value) };
}

export async function saveScenario(): Promise<void> {
  const { name, text } = await scenarioFile();
  download(text, 'text/yaml', name);
}

/** Downloads the run result, as `sentinelsim run --json` prints it. */
export function saveDocument(): void {
  const { document: run } = showing.value!.trace;
  const simulated = shownRun.value;
  const text = simulated === null ? JSON.stringify(run) : documentText(run, plainText(simulated));
  download(`${text}\n`, 'application/json', `${run.scenario}.json`);
}
