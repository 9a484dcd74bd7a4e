/**
 * Loads lab inputs from their scripts, which also load from `file://`, and shows them.
 */

import { batch, computed, effect } from '@preact/signals';
import type { InputListEntry, InputListKind, LabInput, LayoutInput, PageInput } from '../labInput.ts';
import { initialTimeOf } from '../runView.ts';
import { LIMIT_MS } from '../sandbox.ts';
import { parseStoredInput } from '../storedInput.ts';
import type * as Editor from './editor/main.tsx';
import { chosenStepIndex, isExploring, lessonStepIndex, lessonSteps } from './lessonProgress.ts';
import { loadScript } from './loadScript.ts';
import { isPlaying, now, prefersReducedMotion, seek, setPlaying, visibleRange } from './playback.ts';
import {
  changedView,
  endAt,
  inputList,
  inputListKind,
  layoutInput,
  openInput,
  screen,
  shownView,
  showsOriginal,
  showWithoutRun,
  startAt,
  whileLoading,
} from './store.ts';
import { type PlaybackPosition, positionOf, savePosition, workKey } from './work.ts';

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

/** All these scripts call the same method, so each waits for the one before it. */
let lastLoad: Promise<unknown> | undefined;

/** Empty if the script holds no input. */
function loadText(file: string): Promise<string> {
  const load = async (): Promise<string> => {
    let text = '';
    onInputText = (received) => {
      text = received;
    };
    await loadScript(file);
    return text;
  };
  const text = lastLoad?.then(load, load) ?? load();
  lastLoad = text;
  return whileLoading(text);
}

export const loadInputFile = async (file: string): Promise<PageInput> =>
  parseStoredInput(await loadText(file));

export async function loadTarget(): Promise<PageInput | null> {
  const text = await loadText('start.js');
  return text === '' ? null : parseStoredInput(text);
}

export const loadedEditor = () => (globalThis as { sentinelsimEditor?: typeof Editor }).sentinelsimEditor;

export const BROKEN_LINK =
  'error: this link is incomplete or damaged\n  Mail and chat programs often truncate long links. Ask the sender for the scenario file.';

export interface Screen {
  readonly input: PageInput;
  /** Of the user's work on it. */
  readonly key: string;
  /** The layout that a run belongs to. */
  readonly origin?: LayoutInput;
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

function restorePosition(input: LabInput): void {
  isExploring.value = input.isExploring ?? false;
  showsOriginal.value = input.showsOriginal === true && changedView.value !== null;
  const [from, to] = input.view ?? initialRange();
  visibleRange.value = [to > startAt.value ? Math.max(from, startAt.value) : from, to];
  chosenStepIndex.value = input.stepIndex ?? 0;
  seek(input.at ?? lessonSteps.value[0]?.t ?? initialTimeOf(shownView.value!));
  if (input.isLive && !input.isPaused && now.value < LIMIT_MS) setPlaying(!prefersReducedMotion());
}

/** Shows the input as the user has left it. */
export async function showScreen({ input, key, origin }: Screen, onShown: () => void): Promise<void> {
  const enter = (): void => {
    onShown();
    document.title = `${input.title} · sentinelsim lab`;
  };
  if ('layout' in input) {
    if (loadedEditor() === undefined) await whileLoading(loadScript('editor.js'));
    if (!loadedEditor()!.isClusterLayout(input.layout)) throw new Error(BROKEN_LINK);
    batch(() => {
      setPlaying(false);
      showWithoutRun('editor');
      layoutInput.value = input;
      workKey.value = key;
      enter();
    });
    return;
  }
  const resumed = { ...input, ...positionOf(key) };
  await openInput(input, key, resumed, () => {
    layoutInput.value = origin ?? null;
    screen.value = 'run';
    restorePosition(resumed);
    enter();
  });
}

/** While the run plays, once a second. */
const roughNow = computed(() => (isPlaying.value ? Math.floor(now.value / 1000) : now.value));

export function currentPosition(): PlaybackPosition {
  return {
    at: now.peek(),
    stepIndex: lessonStepIndex.value,
    isExploring: isExploring.value,
    isPaused: !isPlaying.value,
  };
}

export function trackPosition(): void {
  effect(() => {
    if (screen.value !== 'run' || workKey.value === '') return;
    void roughNow.value;
    savePosition(workKey.value, currentPosition());
  });
}
