/**
 * Playback state: current time, speed and visible timeline range. Run time is in ms; screen time is in real
 * seconds.
 */

import { batch, computed, effect, signal } from '@preact/signals';
import { clamp } from 'es-toolkit';
import type { NarrationStep } from '../narration.ts';
import { LIMIT_MS } from '../sandbox.ts';
import { currentPopover } from './Popover.tsx';
import { shortenNames } from './shortNames.ts';
import { changedView, endAt, isLive, isLoading, isQuizOpen, labInput, shownView, startAt } from './store.ts';

export type Speed = 'auto' | number;
export const SPEEDS: readonly Speed[] = ['auto', 0.01, 0.1, 1, 10];

export const now = signal(0);
export const isPlaying = signal(false);
export const speed = signal<Speed>('auto');
/** The visible range of the timeline, in ms after time zero. */
export const visibleRange = signal<readonly [number, number]>([0, 1]);
export const isStretched = signal(false);

export const prefersReducedMotion = () => matchMedia('(prefers-reduced-motion:reduce)').matches;

/** A piecewise linear mapping between run time (`runMs`) and screen time (`seconds`). */
interface TimeMapping {
  readonly runMs: readonly number[];
  readonly seconds: readonly number[];
}

/**
 * The mapping for automatic speed: the steps of the narration and the lesson are 1.5 to about 5 s apart on screen, however
 * close they are in the run.
 */
const autoMapping = computed((): TimeMapping => {
  const lessonTimes = (labInput.value?.steps ?? []).flatMap(({ at }) => (typeof at === 'number' ? at : []));
  const times = [...new Set([...narrationSteps.value.map(({ t }) => t), ...lessonTimes])].filter(
    (t) => t > startAt.value && t < endAt.value,
  );
  const runMs = [startAt.value, ...times.sort((a, b) => a - b), endAt.value];
  // Without events there is nothing to hurry to.
  if (times.length === 0) return { runMs, seconds: [0, (endAt.value - startAt.value) / 1000] };
  const seconds = [0];
  for (let i = 1; i < runMs.length; i++) {
    const gap = runMs[i]! - runMs[i - 1]!;
    seconds.push(seconds[i - 1]! + screenSecondsOf(gap));
  }
  return { runMs, seconds };
});

function screenSecondsOf(gapMs: number): number {
  if (gapMs < 40) return 1.5;
  if (gapMs < 1500) return 2;
  // The sandbox is never faster than real time, because the user may act at any moment.
  return isLive.value ? Math.max(2, gapMs / 1000) : Math.min(5.2, 2 + gapMs / 1500);
}

function interpolate(from: readonly number[], to: readonly number[], value: number): number {
  let low = 1;
  let high = from.length - 1;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (from[middle]! < value) low = middle + 1;
    else high = middle;
  }
  const [a, b] = [from[low - 1]!, from[low]!];
  return to[low - 1]! + ((value - a) * (to[low]! - to[low - 1]!)) / (b - a || 1);
}

/**
 * Converts run time to screen time at automatic speed, whatever speed is selected. The timeline's "By event"
 * mode also uses this as its axis.
 */
export const toAutoScreen = (t: number) => interpolate(autoMapping.value.runMs, autoMapping.value.seconds, t);
export const fromAutoScreen = (s: number) =>
  interpolate(autoMapping.value.seconds, autoMapping.value.runMs, s);

/** Convert between run time and screen time at the selected speed. */
export const toScreen = (t: number) => (speed.value === 'auto' ? toAutoScreen(t) : t / 1000 / speed.value);
export const fromScreen = (s: number) =>
  speed.value === 'auto' ? fromAutoScreen(s) : s * 1000 * speed.value;
/** Current playback rate, in simulated seconds per real second. */
export const playbackRate = computed(() => (fromScreen(toScreen(now.value) + 0.01) - now.value) / 10);

const withShortNames = ({ t, sentences }: NarrationStep): NarrationStep => {
  const [first, ...others] = sentences.map((each) => ({
    ...each,
    text: shortenNames.value(each.text),
    because: shortenNames.value(each.because),
  }));
  return { t, sentences: [first!, ...others] };
};
export const narrationSteps = computed((): readonly NarrationStep[] =>
  (shownView.value?.narration ?? []).map(withShortNames),
);
/** Index of the latest narration step reached; -1 before the first. */
export const currentStepIndex = computed(() =>
  narrationSteps.value.findLastIndex(({ t }) => t <= now.value + 0.02),
);
/** The steps that the page may list. Later ones would give away the answer to an open question. */
export const revealedSteps = computed(() =>
  isQuizOpen.value ? narrationSteps.value.slice(0, currentStepIndex.value + 1) : narrationSteps.value,
);

/**
 * Run time at which playback pauses when the user plays a single narration step; infinite during normal
 * playback.
 */
const stopAt = signal(Number.POSITIVE_INFINITY);
let targetStepIndex = -1;
let lastFrameAt = 0;
let frameId = 0;

function onFrame(at: number): void {
  if (!isPlaying.value) return;
  const seconds = clamp((at - lastFrameAt) / 1000, 0, isLive.value ? 0.25 : 0.05);
  lastFrameAt = at;
  // The sandbox waits while the user chooses an action, and until it is simulated.
  if (!isLive.value || (currentPopover.value === null && !isLoading.value)) playFor(seconds);
  frameId = requestAnimationFrame(onFrame);
}

/** At its present end, the sandbox only waits for more. */
const isAtEnd = (): boolean => now.value >= (isLive.value ? LIMIT_MS : endAt.value);

function playFor(seconds: number): void {
  const next = Math.min(endAt.value, stopAt.value, fromScreen(toScreen(now.value) + seconds));
  batch(() => {
    now.value = next;
    keepInView();
    if (isAtEnd() || next >= stopAt.value) isPlaying.value = false;
  });
}

export function setPlaying(on: boolean): void {
  stopAt.value = Number.POSITIVE_INFINITY;
  targetStepIndex = -1;
  if (on && isAtEnd()) now.value = startAt.value;
  const starts = on && !isPlaying.value;
  isPlaying.value = on;
  if (!starts) return;
  lastFrameAt = performance.now();
  cancelAnimationFrame(frameId);
  frameId = requestAnimationFrame(onFrame);
}

export function seek(t: number): void {
  batch(() => {
    setPlaying(false);
    now.value = clamp(t, startAt.value, endAt.value);
    keepInView();
  });
}

/** Plays up to `to`, then pauses. Jumps there if it lies behind, or the user prefers reduced motion. */
function playBetween(from: number, to: number): void {
  const jumps = prefersReducedMotion() || from >= to;
  seek(jumps ? to : from);
  if (jumps) return;
  setPlaying(true);
  stopAt.value = to;
}

/** Plays from just before a narration step to just after it, then pauses. */
export function goToStep(index: number): void {
  const all = narrationSteps.value;
  const target = all[index];
  if (target === undefined) return;
  const [before, after] = [all[index - 1]?.t ?? startAt.value, all[index + 1]?.t ?? endAt.value];
  const end = Math.min(fromScreen(toScreen(target.t) + 0.8), (target.t + after * 2) / 3);
  playBetween(Math.max(fromScreen(toScreen(target.t) - 0.7), (before + target.t) / 2), end);
  targetStepIndex = index;
}

export function stepBy(direction: 1 | -1): void {
  const from = isPlaying.value && targetStepIndex >= 0 ? targetStepIndex : currentStepIndex.value;
  goToStep(Math.max(0, from + direction));
}

/** Moves the playhead by `seconds` of screen time. */
export function nudge(seconds: number): void {
  seek(fromScreen(toScreen(now.value) + seconds));
}

export function changeSpeed(direction: 1 | -1): void {
  speed.value = SPEEDS[clamp(SPEEDS.indexOf(speed.value) + direction, 0, SPEEDS.length - 1)]!;
}

/** Scrolls the timeline when the playhead leaves the visible range. */
function keepInView(): void {
  const [from, to] = visibleRange.value;
  if (now.value >= from && now.value <= to) return;
  const width = to - from;
  // The sandbox shows no future, so it keeps more of the past.
  const left = clamp(
    now.value - width * (isLive.value ? 0.7 : 0.15),
    startAt.value,
    Math.max(startAt.value, endAt.value - width),
  );
  visibleRange.value = [left, left + width];
}

/** Widens the visible range when the changed run's failover ends beyond it. */
export function keepFailoverInView(): void {
  effect(() => {
    const switchAt = changedView.value?.phases?.switchAt ?? Number.NEGATIVE_INFINITY;
    const [from, to] = visibleRange.peek();
    if (switchAt > to)
      visibleRange.value = [from, Math.min(endAt.peek(), switchAt + (switchAt - from) * 0.1)];
  });
}

const MIN_RANGE_MS = 20;

export function zoom(factor: number, middle = now.value): void {
  const [from, to] = visibleRange.value;
  const [left, right] = [middle - (middle - from) * factor, middle + (to - middle) * factor];
  if (right - left < MIN_RANGE_MS) return;
  visibleRange.value = [Math.max(startAt.value, left), Math.min(endAt.value, right)];
}
