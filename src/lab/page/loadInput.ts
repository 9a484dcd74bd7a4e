/**
 * Loads and shows lab inputs. They come from a share link or from separate scripts, which also load from
 * `file://`.
 */

import { effect, signal, untracked } from '@preact/signals';
import type {
  InputListEntry,
  InputListKind,
  LabInput,
  LayoutInput,
  PageInput,
  SimulatedInput,
} from '../labInput.ts';
import { isLesson } from '../labInput.ts';
import { PRESETS } from '../layout/presets.ts';
import { initialTimeOf } from '../runView.ts';
import { LIMIT_MS, sandboxOf } from '../sandbox.ts';
import { decodeShareLink } from '../shareLink.ts';
import { NewerLinkError, parseStoredInput } from '../storedInput.ts';
import type * as Editor from './editor/main.tsx';
import { currentProgress } from './exportRun.ts';
import { chosenStepIndex, isExploring, isGoalMet, lessonStepIndex, lessonSteps } from './lessonProgress.ts';
import { hasScript, loadScript } from './loadScript.ts';
import { now, prefersReducedMotion, seek, setPlaying, visibleRange } from './playback.ts';
import {
  courseProgress,
  loadCourseProgress,
  markDone,
  placeBeforeReload,
  resetProgress,
  type SavedPlace,
  saveCoursePlace,
  savePlaceOnLeaving,
} from './savedPlace.ts';
import {
  endAt,
  errorMessage,
  inputList,
  inputListKind,
  isQuizOpen,
  labInput,
  layoutInput,
  openEditor,
  openInput,
  screen,
  shownView,
  startAt,
  whileLoading,
} from './store.ts';

/**
 * The global `sentinelsimLab`, which the scripts from `inputScript` and `inputListScript` call by these
 * method names.
 */
export interface LabGlobal {
  list(entries: readonly InputListEntry[], kind: InputListKind): void;
  exhibit(text: string): void;
}

let onInputText: (text: string) => void = () => {};

export function installLabGlobal(): void {
  const lab: LabGlobal = {
    list(entries, kind) {
      inputList.value = entries;
      inputListKind.value = kind;
    },
    exhibit: (text) => onInputText(text),
  };
  (globalThis as unknown as { sentinelsimLab: LabGlobal }).sentinelsimLab = lab;
}

/** Empty if the script holds no input. */
async function loadText(file: string): Promise<string> {
  let text = '';
  onInputText = (received) => {
    text = received;
  };
  await whileLoading(loadScript(file));
  return text;
}

const load = async (file: string) => parseStoredInput(await loadText(file));

export const loadedEditor = () => (globalThis as { sentinelsimEditor?: typeof Editor }).sentinelsimEditor;

async function showLayout(input: LayoutInput): Promise<void> {
  if (loadedEditor() === undefined) await whileLoading(loadScript('editor.js'));
  if (!loadedEditor()!.isClusterLayout(input.layout)) throw new Error(BROKEN_LINK);
  setPlaying(false);
  openEditor(input);
}

/** `origin` is the layout that a run belongs to. */
export async function showInput(input: PageInput, origin: LayoutInput | null = null): Promise<void> {
  if ('layout' in input) await showLayout(input);
  else
    await openInput(input, () => {
      layoutInput.value = origin;
      screen.value = 'run';
      isExploring.value = input.isExploring ?? false;
      const [from, to] = input.view ?? initialRange();
      visibleRange.value = [to > startAt.value ? Math.max(from, startAt.value) : from, to];
      chosenStepIndex.value = input.stepIndex ?? 0;
      seek(input.at ?? lessonSteps.value[0]?.t ?? initialTimeOf(shownView.value!));
      if (input.isLive && now.value < LIMIT_MS) setPlaying(!prefersReducedMotion());
    });
  document.title = `${input.title} · sentinelsim lab`;
}

/**
 * Returns the initial timeline range: the first failover with some margin, or the whole run if there is none.
 */
function initialRange(): readonly [number, number] {
  const { phases = null } = shownView.value ?? {};
  if (phases === null || phases.switchAt === null) return [startAt.value, endAt.value];
  const durationMs = phases.switchAt - phases.startAt;
  return [phases.startAt - durationMs * 0.1, Math.min(endAt.value, phases.switchAt + durationMs * 0.35)];
}

async function navigate(
  input: PageInput | Promise<PageInput>,
  origin: LayoutInput | null = null,
): Promise<void> {
  try {
    await showInput(await input, origin);
    // Focus the title, so that screen readers start there.
    document.querySelector('h1')!.focus();
    scrollTo(0, 0);
  } catch (error) {
    errorMessage.value = error instanceof Error ? error.message : String(error);
  }
}

const NEW_LAYOUT: LayoutInput = {
  title: 'Build a cluster',
  ask: 'Place servers and Sentinels on hosts, and hosts in sites. After each edit, the page simulates every single failure.',
  layout: PRESETS['Three hosts'],
  exercise: null,
};

export const showInputFile = (file: string) => navigate(load(file));
export const showEditor = (input = NEW_LAYOUT) => void navigate(input);
export const showSandbox = (input: SimulatedInput) => void navigate(sandboxOf(input));
export const showLayoutRun = (run: LabInput) => void navigate(run, layoutInput.value);

/** Whether the lab was opened without a target. */
export const hasStartPage = signal(false);

export function showStartPage(): void {
  saveCoursePlace(currentPlace());
  setPlaying(false);
  screen.value = 'start';
  errorMessage.value = '';
  document.title = 'sentinelsim lab';
}

const BROKEN_LINK =
  'error: this link is incomplete or damaged\n  Mail and chat programs often truncate long links. Ask the sender for the scenario file.';

function currentPlace(): SavedPlace | null {
  const input = layoutInput.value ?? labInput.value;
  if (input === null || screen.value === 'start' || !isLesson(input)) return null;
  const progress = 'layout' in input ? {} : currentProgress();
  return { title: input.title, progress, layouts: [...(loadedEditor()?.histories ?? [])] };
}

/** The lesson as the student left it. Otherwise `initial`. */
async function resumedInput<Initial extends PageInput | null>(
  place: SavedPlace | null,
  initial: Initial,
): Promise<PageInput | Initial> {
  if (place === null) return initial;
  if (place.layouts.length > 0 && hasScript('editor.js')) {
    await loadScript('editor.js');
    for (const [title, history] of place.layouts) loadedEditor()!.histories.set(title, history);
  }
  const found = [initial as PageInput | null, ...inputList.value, NEW_LAYOUT].find(
    (each) => each?.title === place.title,
  );
  return found == null
    ? initial
    : { ...('file' in found ? await load(found.file) : found), ...place.progress };
}

export const continueCourse = (): Promise<void> =>
  navigate(load(inputList.value[0]!.file).then((first) => resumedInput(courseProgress.value.place, first)));

export function restartCourse(): void {
  resetProgress();
  loadedEditor()?.histories.clear();
  void continueCourse();
}

/** A lesson is finished at its last step, once any goal there is met. */
export function trackProgress(): void {
  effect(() => {
    const input = labInput.value;
    if (input === null || screen.value !== 'run' || layoutInput.value !== null || !isLesson(input)) return;
    const isAtEnd = input.steps!.length === 0 || lessonStepIndex.value === lessonSteps.value.length - 1;
    if (isAtEnd && !isQuizOpen.value && isGoalMet.value !== false) markDone(input.title);
    untracked(() => saveCoursePlace(currentPlace()));
  });
}

/**
 * Shows the input in the URL fragment, or else the one in `start.js`, or else the start page. Also loads the list of lessons or runs.
 */
export async function showInitialInput(): Promise<void> {
  const first = loadText('start.js');
  const listed = loadScript('lessons.js');
  let loadError = '';
  const linked = await decodeShareLink(location.hash).catch((error) => {
    loadError = error instanceof NewerLinkError ? error.message : BROKEN_LINK;
    return null;
  });
  try {
    const [text] = await Promise.all([first, listed]);
    hasStartPage.value = text === '';
    loadCourseProgress();
    const initial = linked ?? (text === '' ? null : parseStoredInput(text));
    const title = initial?.title ?? '';
    savePlaceOnLeaving(title, currentPlace);
    // A teacher's course has no start page on which to continue.
    const isCourse = linked === null && inputList.value[0]?.file.startsWith('runs/');
    const input = await resumedInput(
      placeBeforeReload(title) ?? (isCourse ? courseProgress.value.place : null),
      initial,
    );
    if (input === null) showStartPage();
    else await showInput(input);
  } catch (error) {
    loadError = (error as Error).message;
  }
  if (loadError !== '') errorMessage.value = loadError;
}
