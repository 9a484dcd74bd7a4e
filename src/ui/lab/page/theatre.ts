/** What is on: the exhibit, what was changed in it, and the runs that came of it. */
import { batch, computed, signal } from '@preact/signals';
import { LEAD_MS, type Trace } from '../../../analysis/trace/film.ts';
import { type Change, changed, withChange } from '../changes.ts';
import type { LabInput, Listed, ListedKind } from '../exhibit.ts';
import { measured, type Showing } from '../showing.ts';
import { verdictOf } from '../verdict.ts';
import type { WorkerClient } from './stageHand.ts';

/** What there is to choose from, and what that is. */
export const listed = signal<readonly Listed[]>([]);
export const listedKind = signal<ListedKind>('Lesson');
export const exhibit = signal<LabInput | null>(null);
export const seed = signal(1);
export const changes = signal<readonly Change[]>([]);
/** The run as it was, and as it is with the changes; null: not known yet, or nothing is changed. */
export const original = signal<Showing | null>(null);
export const altered = signal<Showing | null>(null);
export const showsOriginal = signal(false);
/** Which prediction the reader has chosen; null: none yet. */
export const guess = signal<number | null>(null);
export const trouble = signal('');
/** A word to the reader, until the next change. */
export const notice = signal('');

/** Null until the first run is there. */
export const showing = computed(() => (showsOriginal.value ? null : altered.value) ?? original.value);
export const prepared = computed(() => {
  const own = exhibit.value?.prepared ?? null;
  return own === null ? null : changed(own, changes.value);
});
/** It happened elsewhere: it cannot be played. */
export const isTold = computed(() => exhibit.value?.prepared === null);
/** What the picture is of. */
export const shownRun = computed(() =>
  showing.value === original.value ? (exhibit.value?.prepared ?? null) : prepared.value,
);
export const verdict = computed(() =>
  original.value === null || altered.value === null
    ? null
    : verdictOf(original.value.figures, altered.value.figures),
);
export const startAt = computed(() => {
  const events = isTold.value ? (showing.value?.film.document.events ?? []) : [];
  return Math.min(-LEAD_MS + 1, events[0]?.t ?? 0);
});
export const endAt = computed(() => showing.value?.film.document.durationMs ?? 0);

let hand: WorkerClient;

export function engage(stageHand: WorkerClient): void {
  hand = stageHand;
}

/** The last wish counts: what comes of an earlier one is dropped. */
let wish = 0;
/** The original is there without its story. */
export const isUntold = signal(true);

/** `onShown` is called once, with the first picture of it. */
async function perform(
  next: LabInput,
  nextSeed: number,
  nextChanges: readonly Change[],
  onShown: () => void = () => {},
): Promise<boolean> {
  const own = ++wish;
  const isNew = next !== exhibit.value || nextSeed !== seed.value || isUntold.value;
  let isShown = false;
  try {
    // The very first picture does not wait for its story.
    const showEarly = (film: Trace) => {
      if (original.value !== null || own !== wish || nextChanges.length > 0) return;
      isShown = true;
      batch(() => {
        exhibit.value = next;
        seed.value = nextSeed;
        original.value = { film, ...measured(film.document) };
        onShown();
      });
    };
    const { prepared: run } = next;
    const first = !isNew
      ? original.value
      : run === null
        ? await hand.tell(next.told)
        : await hand.play(run, nextSeed, showEarly);
    const second =
      run === null || nextChanges.length === 0 ? null : await hand.play(changed(run, nextChanges), nextSeed);
    if (own !== wish) return false;
    batch(() => {
      isUntold.value = false;
      if (next !== exhibit.value) guess.value = null;
      exhibit.value = next;
      seed.value = nextSeed;
      changes.value = nextChanges;
      original.value = first;
      altered.value = second;
      showsOriginal.value = false;
      trouble.value = '';
      notice.value = '';
      if (!isShown) onShown();
    });
    return true;
  } catch (error) {
    if (own === wish) trouble.value = error instanceof Error ? error.message : String(error);
    return false;
  }
}

export function open(next: LabInput, onShown: () => void): Promise<boolean> {
  return perform(next, next.seed, next.changes, onShown);
}

export async function change(next: Change): Promise<boolean> {
  const own = exhibit.value!;
  if (own.prepared === null) return false;
  return perform(own, seed.value, withChange(changes.value, next, own.prepared));
}

export function undo(): Promise<boolean> {
  return perform(exhibit.value!, seed.value, changes.value.slice(0, -1));
}

export async function otherLuck(next: number): Promise<boolean> {
  if (isTold.value) return false;
  return perform(exhibit.value!, Math.max(0, next), changes.value);
}
