/** Keeps a student's place in a course across a reload of the tab, and the progress in it across visits. */

import { signal } from '@preact/signals';
import type { LabInput } from '../labInput.ts';
import type { ClusterLayout } from '../layout/clusterLayout.ts';
import { inputList, listIndex } from './store.ts';

export interface SavedPlace {
  readonly title: string;
  readonly progress: Partial<
    Pick<LabInput, 'seed' | 'changes' | 'at' | 'quizChoice' | 'wasAnswerRight' | 'stepIndex' | 'isExploring'>
  >;
  /** The editor's histories, by title. */
  readonly layouts: readonly (readonly [string, readonly ClusterLayout[]])[];
}

interface CourseProgress {
  /** The titles of the finished lessons. */
  readonly done: readonly string[];
  readonly place: SavedPlace | null;
}

/** Progress without a version has version 1. */
const PROGRESS_VERSION = 1;
const NO_PROGRESS: CourseProgress = { done: [], place: null };
export const courseProgress = signal(NO_PROGRESS);

/** Several courses can share an address, and one course can move or grow. */
const courseKey = (): string => `sentinelsim course ${inputList.value[0]?.title}`;
/** The same address can serve another target later. */
const tabKey = (initialTitle: string): string => `sentinelsim ${location.href} ${initialTitle}`;

/** A browser may deny storage, such as in a sandboxed frame. The lab then starts from the beginning. */
function tryStorage<Result>(use: () => Result): Result | null {
  try {
    return use();
  } catch {
    return null;
  }
}

/** Returns false if a later release has stored the progress, which this one must neither read nor replace. */
export function loadCourseProgress(): boolean {
  const saved = tryStorage(() => JSON.parse(localStorage.getItem(courseKey()) ?? 'null'));
  if (saved?.version > PROGRESS_VERSION) return false;
  if (Array.isArray(saved?.done)) courseProgress.value = saved;
  return true;
}

/** Reads first, because another tab may have gone on. */
function updateProgress(change: (progress: CourseProgress) => Partial<CourseProgress>): void {
  const mayStore = loadCourseProgress();
  courseProgress.value = { ...courseProgress.peek(), ...change(courseProgress.peek()) };
  const stored = JSON.stringify({ ...courseProgress.peek(), version: PROGRESS_VERSION });
  if (mayStore) tryStorage(() => localStorage.setItem(courseKey(), stored));
}

export const resetProgress = (): void => updateProgress(() => NO_PROGRESS);

export function markDone(title: string): void {
  updateProgress(({ done }) => ({ done: [...new Set([...done, title])] }));
}

export function saveCoursePlace(place: SavedPlace | null): void {
  if (place !== null && listIndex.peek() >= 0) updateProgress(() => ({ place }));
}

export const placeBeforeReload = (initialTitle: string): SavedPlace | null =>
  tryStorage(() => JSON.parse(sessionStorage.getItem(tabKey(initialTitle)) ?? 'null'));

export function savePlaceOnLeaving(initialTitle: string, currentPlace: () => SavedPlace | null): void {
  const save = (): void => {
    tryStorage(() => sessionStorage.setItem(tabKey(initialTitle), JSON.stringify(currentPlace())));
    saveCoursePlace(currentPlace());
  };
  addEventListener('pagehide', save);
  // A phone may discard a background tab without a pagehide event.
  addEventListener('visibilitychange', save);
}
