/** Exhibits come in scripts of their own, which load from `file://` too; or in a link. */

import { fromPlainText } from '../../../util/text/plainText.ts';
import type { LabInput, Listed, ListedKind } from '../exhibit.ts';
import { readLink } from '../link.ts';
import { openingOf } from '../showing.ts';
import { seek, view } from './clock.ts';
import { loadScript } from './loadScript.ts';
import { endAt, listed, listedKind, open, showing, startAt, trouble } from './theatre.ts';

/** What such a script calls. */
export interface Stage {
  list(all: readonly Listed[], kind: ListedKind): void;
  exhibit(text: string): void;
}

let take: (text: string) => void = () => {};

export function awaitExhibits(): void {
  const stage: Stage = {
    list(all, kind) {
      listed.value = all;
      listedKind.value = kind;
    },
    exhibit: (text) => take(text),
  };
  (globalThis as unknown as { sentinelsimLab: Stage }).sentinelsimLab = stage;
}

async function load(file: string): Promise<LabInput> {
  let text = '';
  take = (given) => {
    text = given;
  };
  await loadScript(file);
  return fromPlainText<LabInput>(text);
}

export async function present(exhibit: LabInput): Promise<void> {
  await open(exhibit, () => {
    view.value = exhibit.view ?? firstView();
    seek(exhibit.at ?? openingOf(showing.value!));
  });
  document.title = `${exhibit.title} · sentinelsim lab`;
}

/** The first failover, so large that it can be read; without one the whole run. */
function firstView(): readonly [number, number] {
  const { phases = null } = showing.value ?? {};
  if (phases === null || phases.switchAt === null) return [startAt.value, endAt.value];
  const took = phases.switchAt - phases.startAt;
  return [phases.startAt - took * 0.1, Math.min(endAt.value, phases.switchAt + took * 0.35)];
}

export async function showExhibit(file: string): Promise<void> {
  try {
    await present(await load(file));
    // Whoever reads by ear begins with the question.
    document.querySelector('h1')!.focus();
  } catch (error) {
    trouble.value = error instanceof Error ? error.message : String(error);
  }
}

const BROKEN_LINK =
  'error: the link holds no run\n  expected  all of it, from # on: mail programs and chats cut long links off\n  try       ask for the scenario as a file';

/** What the address asks for, else what the page was made with. */
export async function showFirst(): Promise<void> {
  const first = load('start.js');
  let broken = '';
  const linked = await readLink(location.hash).catch(() => {
    broken = BROKEN_LINK;
    return null;
  });
  if (linked === null)
    await first.then(present, (error: Error) => {
      broken = error.message;
    });
  else await present(linked);
  if (broken !== '') trouble.value = broken;
  await loadScript('lessons.js');
}
