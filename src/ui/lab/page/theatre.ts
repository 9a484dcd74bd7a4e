/** The lab's state: the current input, the user's changes, and the resulting runs. */
import { batch, computed, signal } from '@preact/signals';
import { LEAD_MS, type Trace } from '../../../analysis/trace/film.ts';
import { type Change, changed, withChange } from '../changes.ts';
import type { LabInput, Listed, ListedKind } from '../exhibit.ts';
import { measured, type Showing } from '../showing.ts';
import { verdictOf } from '../verdict.ts';
import type { WorkerClient } from './stageHand.ts';

/** The lessons or runs that the user can choose from. */
export const listed = signal<readonly Listed[]>([]);
export const listedKind = signal<ListedKind>('Lesson');
export const exhibit = signal<LabInput | null>(null);
export const seed = signal(1);
export const changes = signal<readonly Change[]>([]);
/**
 * The run without and with the user's changes. Null until simulated; the latter is also null if nothing is
 * changed.
 */
export const original = signal<Showing | null>(null);
export const altered = signal<Showing | null>(null);
export const showsOriginal = signal(false);
/** Index of the quiz answer that the user chose. Null before a choice. */
export const guess = signal<number | null>(null);
export const trouble = signal('');
/** A short message for the user, cleared by the next change. */
export const notice = signal('');

/** The run on display. Null until the first run is ready. */
export const showing = computed(() => (showsOriginal.value ? null : altered.value) ?? original.value);
export const prepared = computed(() => {
  const base = exhibit.value?.prepared ?? null;
  return base === null ? null : changed(base, changes.value);
});
/** Whether the input is a recorded run, which cannot be simulated. */
export const isTold = computed(() => exhibit.value?.prepared === null);
/** The scenario of the run on display. */
export const shownRun = computed(() =>
  showing.value === original.value ? (exhibit.value?.prepared ?? null) : prepared.value,
);
export const verdict = computed(() =>
  original.value === null || altered.value === null
    ? null
    : verdictOf(original.value.figures, altered.value.figures),
);
export const startAt = computed(() => {
  const events = isTold.value ? (showing.value?.trace.document.events ?? []) : [];
  return Math.min(-LEAD_MS + 1, events[0]?.t ?? 0);
});
export const endAt = computed(() => showing.value?.trace.document.durationMs ?? 0);

let workerClient: WorkerClient;

export function engage(client: WorkerClient): void {
  workerClient = client;
}

/** Id of the latest request; stale results are discarded. */
let latestRequestId = 0;
/** True until the first run's analysis has arrived; its trace may already be on display. */
export const isUntold = signal(true);

/**
 * Simulates the input without and with the changes, then updates the state. Calls `onShown` once, when the
 * run first appears. Returns false if it failed or a later request superseded it.
 */
async function simulateAndShow(
  next: LabInput,
  nextSeed: number,
  nextChanges: readonly Change[],
  onShown: () => void = () => {},
): Promise<boolean> {
  const requestId = ++latestRequestId;
  const isNew = next !== exhibit.value || nextSeed !== seed.value || isUntold.value;
  let isShown = false;
  try {
    // Show the very first trace without waiting for its analysis.
    const showEarly = (trace: Trace) => {
      if (original.value !== null || requestId !== latestRequestId || nextChanges.length > 0) return;
      isShown = true;
      batch(() => {
        exhibit.value = next;
        seed.value = nextSeed;
        original.value = { trace, ...measured(trace.document) };
        onShown();
      });
    };
    const { prepared: run } = next;
    const nextOriginal = !isNew
      ? original.value
      : run === null
        ? await workerClient.analyzeRecording(next.told)
        : await workerClient.simulate(run, nextSeed, showEarly);
    const nextChanged =
      run === null || nextChanges.length === 0
        ? null
        : await workerClient.simulate(changed(run, nextChanges), nextSeed);
    if (requestId !== latestRequestId) return false;
    batch(() => {
      isUntold.value = false;
      if (next !== exhibit.value) guess.value = null;
      exhibit.value = next;
      seed.value = nextSeed;
      changes.value = nextChanges;
      original.value = nextOriginal;
      altered.value = nextChanged;
      showsOriginal.value = false;
      trouble.value = '';
      notice.value = '';
      if (!isShown) onShown();
    });
    return true;
  } catch (error) {
    if (requestId === latestRequestId) trouble.value = error instanceof Error ? error.message : String(error);
    return false;
  }
}

export function open(next: LabInput, onShown: () => void): Promise<boolean> {
  return simulateAndShow(next, next.seed, next.changes, onShown);
}

export async function change(next: Change): Promise<boolean> {
  const input = exhibit.value!;
  if (input.prepared === null) return false;
  return simulateAndShow(input, seed.value, withChange(changes.value, next, input.prepared));
}

export function undo(): Promise<boolean> {
  return simulateAndShow(exhibit.value!, seed.value, changes.value.slice(0, -1));
}

export async function otherLuck(next: number): Promise<boolean> {
  if (isTold.value) return false;
  return simulateAndShow(exhibit.value!, Math.max(0, next), changes.value);
}
