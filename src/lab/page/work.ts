/**
 * What the user has done, in the browser's storage: one item for each screen, so that no tab overwrites another's work.
 * It holds names of nodes, but no text of the user's files.
 */

import { computed, signal } from '@preact/signals';
import type { InputListEntry } from '../labInput.ts';
import type { ClusterLayout } from '../layout/clusterLayout.ts';
import type { ScenarioChange } from '../scenarioChanges.ts';

export interface Work {
  readonly edits?: readonly ScenarioChange[];
  /** The text of the chosen answer. Null if the question was skipped, and empty if it is open. */
  readonly choice?: string | null;
  /** Whether the answer was right for the run that it was given for. */
  readonly wasAnswerRight?: boolean | undefined;
  /** The conditions of goals that a run has met. */
  readonly solved?: readonly string[];
  readonly isDone?: boolean;
  /** The editor's history. */
  readonly layouts?: readonly ClusterLayout[];
  /** Of a deployment's sandbox: the settings that it last took over from the run with the crash. */
  readonly inherited?: readonly ScenarioChange[];
  /** Of a course: the title of the lesson that was last open. */
  readonly place?: string;
  /** Of the progress of an earlier release: the titles of the lessons that were taken over. */
  readonly taken?: readonly string[];
}

export interface PlaybackPosition {
  readonly at?: number | null;
  readonly stepIndex?: number;
  readonly isExploring?: boolean;
  readonly isPaused?: boolean;
}

/** Each format has its own prefix, so that an earlier release neither reads nor replaces a later one's items. */
const PREFIX = 'sentinelsim/2 ';

/** A browser may deny storage, as in a sandboxed frame. The work then lasts until the page is left. */
const unsaved = new Map<string, string>();

export function readItem<Value>(name: string): Value | null {
  try {
    return JSON.parse(unsaved.get(name) ?? localStorage.getItem(name) ?? 'null');
  } catch {
    return null;
  }
}

function writeItem(name: string, value: object): void {
  unsaved.set(name, JSON.stringify(value));
  try {
    localStorage.setItem(name, unsaved.get(name)!);
    unsaved.delete(name);
  } catch {
    // It stays in `unsaved`.
  }
}

const revision = signal(0);
const storedWork = (key: string): Work => readItem(PREFIX + key) ?? {};

export function workOf(key: string): Work {
  void revision.value;
  return storedWork(key);
}

/** Reads first, because another tab may have gone on. */
export function updateWork(key: string, change: (work: Work) => Work): void {
  const before = storedWork(key);
  const after = { ...before, ...change(before) };
  if (JSON.stringify(after) === JSON.stringify(before)) return;
  writeItem(PREFIX + key, after);
  revision.value = revision.peek() + 1;
}

/** It changes all the time, so it has an item of its own, which other tabs do not follow. */
export const positionOf = (key: string): PlaybackPosition => readItem(`${PREFIX}at ${key}`) ?? {};
export const savePosition = (key: string, position: PlaybackPosition): void =>
  writeItem(`${PREFIX}at ${key}`, position);

/** The screen on display stops writing to it, until it is opened again. */
export function clearWork(key: string): void {
  if (key === workKey.value) workKey.value = '';
  writeItem(PREFIX + key, {});
  savePosition(key, {});
  revision.value++;
}

export const EDITOR_KEY = 'editor';
export const courseKey = (course = ''): string => `course ${course}`;
export const lessonKey = ({ course, title }: Pick<InputListEntry, 'course' | 'title'>): string =>
  `${courseKey(course)}/${title}`;

/** Of the screen on display. */
export const workKey = signal('');
export const work = computed(() => workOf(workKey.value));

/** Counts the times that another tab has changed the work on display. */
export const foreignEdits = signal(0);

export function followOtherTabs(): void {
  addEventListener('storage', ({ key }) => {
    if (key?.startsWith(`${PREFIX}at `)) return;
    revision.value++;
    if (key === PREFIX + workKey.value) foreignEdits.value++;
  });
}
