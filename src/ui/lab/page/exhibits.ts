/**
 * Loads and shows lab inputs. They come from a share link or from separate scripts, which also load from
 * `file://`.
 */

import { fromPlainText } from '../../../util/text/plainText.ts';
import type { LabInput, Listed, ListedKind } from '../exhibit.ts';
import { readLink } from '../link.ts';
import { openingOf } from '../showing.ts';
import { seek, view } from './clock.ts';
import { loadScript } from './loadScript.ts';
import { endAt, listed, listedKind, open, showing, startAt, trouble } from './theatre.ts';

/**
 * The global `sentinelsimLab`, which the scripts from `inputScript` and `inputListScript` call by these
 * method names.
 */
export interface Stage {
  list(entries: readonly Listed[], kind: ListedKind): void;
  exhibit(text: string): void;
}

let onInputText: (text: string) => void = () => {};

export function awaitExhibits(): void {
  const lab: Stage = {
    list(entries, kind) {
      listed.value = entries;
      listedKind.value = kind;
    },
    exhibit: (text) => onInputText(text),
  };
  (globalThis as unknown as { sentinelsimLab: Stage }).sentinelsimLab = lab;
}

async function load(file: string): Promise<LabInput> {
  let text = '';
  onInputText = (received) => {
    text = received;
  };
  await loadScript(file);
  return fromPlainText<LabInput>(text);
}

export async function present(input: LabInput): Promise<void> {
  await open(input, () => {
    view.value = input.view ?? initialRange();
    seek(input.at ?? openingOf(showing.value!));
  });
  document.title = `${input.title} · sentinelsim lab`;
}

/**
 * Returns the initial timeline range: the first failover with some margin, or the whole run if there is none.
 */
function initialRange(): readonly [number, number] {
  const { phases = null } = showing.value ?? {};
  if (phases === null || phases.switchAt === null) return [startAt.value, endAt.value];
  const durationMs = phases.switchAt - phases.startAt;
  return [phases.startAt - durationMs * 0.1, Math.min(endAt.value, phases.switchAt + durationMs * 0.35)];
}

export async function showExhibit(file: string): Promise<void> {
  try {
    await present(await load(file));
    // Focus the title, so that screen readers start there.
    document.querySelector('h1')!.focus();
  } catch (error) {
    trouble.value = error instanceof Error ? error.message : String(error);
  }
}

const BROKEN_LINK =
  'error: the link holds no run\n  expected  all of it, from # on: mail programs and chats cut long links off\n  try       ask for the scenario as a file';

/**
 * Shows the input in the URL fragment, or else the one in `start.js`, then loads the list of lessons or runs.
 */
export async function showFirst(): Promise<void> {
  const first = load('start.js');
  let loadError = '';
  const linked = await readLink(location.hash).catch(() => {
    loadError = BROKEN_LINK;
    return null;
  });
  if (linked === null)
    await first.then(present, (error: Error) => {
      loadError = error.message;
    });
  else await present(linked);
  if (loadError !== '') trouble.value = loadError;
  await loadScript('lessons.js');
}
