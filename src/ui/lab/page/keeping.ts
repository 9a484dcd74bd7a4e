/** Taking a run away: a link that holds all of it, or a scenario file. */
import { plainText } from '../../../util/text/plainText.ts';
import type { LabInput } from '../exhibit.ts';
import type { Files } from '../files.ts';
import { linkText } from '../link.ts';
import { documentText } from '../played.ts';
import { now } from './clock.ts';
import { loadScript } from './loadScript.ts';
import { changes, exhibit, notice, prepared, seed, showing, shownRun } from './theatre.ts';

export async function linkToThis(): Promise<void> {
  const own: LabInput = { ...exhibit.value!, seed: seed.value, changes: changes.value, at: now.value };
  history.replaceState(null, '', await linkText(own));
  await navigator.clipboard?.writeText(location.href).then(
    () => {
      notice.value = 'The link is copied.';
    },
    () => {
      notice.value = 'The link stands in the address bar.';
    },
  );
}

/** The readers and writers of files are as large as the page. */
let files: Promise<Files> | null = null;

export function loadFiles(): Promise<Files> {
  files ??= loadScript('files.js').then(
    () => (globalThis as unknown as { sentinelsimFiles: Files }).sentinelsimFiles,
  );
  return files;
}

function save(text: string, type: string, name: string): void {
  const link = document.createElement('a');
  link.href = URL.createObjectURL(new Blob([text], { type }));
  link.download = name;
  link.click();
  URL.revokeObjectURL(link.href);
}

/** The scenario with its changes, as a file has it. */
export async function scenarioFile(): Promise<{ readonly name: string; readonly text: string }> {
  const { scenarioText } = await loadFiles();
  const run = prepared.value!;
  return { name: `${run.scenario.name}.yaml`, text: scenarioText(run, seed.value) };
}

export async function saveScenario(): Promise<void> {
  const { name, text } = await scenarioFile();
  save(text, 'text/yaml', name);
}

/** What `sentinelsim run --json` prints. */
export function saveDocument(): void {
  const { document: run } = showing.value!.film;
  const played = shownRun.value;
  const text = played === null ? JSON.stringify(run) : documentText(run, plainText(played));
  save(`${text}\n`, 'application/json', `${run.scenario}.json`);
}
