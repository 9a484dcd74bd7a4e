/** Time as the reader has it: where they are, how fast it goes, what they see of the axis. */
import { batch, computed, effect, signal } from '@preact/signals';
import type { Beat } from '../beats.ts';
import { called } from './names.ts';
import { altered, endAt, showing, startAt } from './theatre.ts';

export type Pace = 'auto' | number;
export const PACES: readonly Pace[] = ['auto', 0.01, 0.1, 1, 10];

export const now = signal(0);
export const isPlaying = signal(false);
export const pace = signal<Pace>('auto');
/** The span of the axis, in ms after time zero. */
export const view = signal<readonly [number, number]>([0, 1]);
export const isStretched = signal(false);

export const isCalm = () => matchMedia('(prefers-reduced-motion:reduce)').matches;

const clamp = (value: number, least: number, most: number) => Math.min(most, Math.max(least, value));

/** Moments of a run, and the seconds of the reader at which they come. */
interface Course {
  readonly moments: readonly number[];
  readonly seconds: readonly number[];
}

/** Each event gets 1.5 to 5 s, however close they are. */
const course = computed((): Course => {
  const moments = [
    startAt.value,
    ...beats.value.map(({ t }) => t).filter((t) => t > startAt.value),
    endAt.value,
  ];
  const seconds = [0];
  for (let i = 1; i < moments.length; i++) {
    const gap = moments[i]! - moments[i - 1]!;
    seconds.push(seconds[i - 1]! + (gap < 40 ? 1.5 : gap < 1500 ? 2 : Math.min(5.2, 2 + gap / 1500)));
  }
  return { moments, seconds };
});

function along(from: readonly number[], to: readonly number[], value: number): number {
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

/** By events, whatever the pace: for the stretched axis. */
export const byEvents = (t: number) => along(course.value.moments, course.value.seconds, t);
export const fromEvents = (s: number) => along(course.value.seconds, course.value.moments, s);

/** Seconds of the reader ↔ ms of the run, at the pace that is set. */
export const toScreen = (t: number) => (pace.value === 'auto' ? byEvents(t) : t / 1000 / pace.value);
export const fromScreen = (s: number) => (pace.value === 'auto' ? fromEvents(s) : s * 1000 * pace.value);
/** How many seconds of the run go by in one of the reader. */
export const rate = computed(() => (fromScreen(toScreen(now.value) + 0.01) - now.value) / 10);

const shortened = ({ t, sentences }: Beat): Beat => {
  const [first, ...others] = sentences.map((each) => ({
    ...each,
    text: called.value(each.text),
    because: called.value(each.because),
  }));
  return { t, sentences: [first!, ...others] };
};
export const beats = computed((): readonly Beat[] => (showing.value?.beats ?? []).map(shortened));
/** The last beat that has come; -1: none yet. */
export const beatIndex = computed(() => beats.value.findLastIndex(({ t }) => t <= now.value + 0.02));

/** Where a step ends; beyond the run: play on. */
let until = Number.POSITIVE_INFINITY;
let aim = -1;
let lastFrame = 0;

function frame(at: number): void {
  if (!isPlaying.value) return;
  const seconds = Math.min(0.05, (at - lastFrame) / 1000);
  lastFrame = at;
  const next = Math.min(endAt.value, until, fromScreen(toScreen(now.value) + seconds));
  batch(() => {
    now.value = next;
    keepInView();
    if (next >= endAt.value || next >= until) isPlaying.value = false;
  });
  requestAnimationFrame(frame);
}

export function play(on: boolean): void {
  until = Number.POSITIVE_INFINITY;
  aim = -1;
  if (on && now.value >= endAt.value) now.value = startAt.value;
  const starts = on && !isPlaying.value;
  isPlaying.value = on;
  if (!starts) return;
  lastFrame = performance.now();
  requestAnimationFrame(frame);
}

export function seek(t: number): void {
  batch(() => {
    play(false);
    now.value = clamp(t, startAt.value, endAt.value);
    keepInView();
  });
}

/** A step lets the event happen, then stops. */
export function goTo(index: number): void {
  const all = beats.value;
  const beat = all[index];
  if (beat === undefined) return;
  const [before, after] = [all[index - 1]?.t ?? startAt.value, all[index + 1]?.t ?? endAt.value];
  const end = Math.min(fromScreen(toScreen(beat.t) + 0.8), (beat.t + after * 2) / 3);
  if (isCalm()) {
    seek(end);
    return;
  }
  seek(Math.max(fromScreen(toScreen(beat.t) - 0.7), (before + beat.t) / 2));
  play(true);
  until = end;
  aim = index;
}

export function step(by: 1 | -1): void {
  const from = isPlaying.value && aim >= 0 ? aim : beatIndex.value;
  goTo(Math.max(0, from + by));
}

/** By so many seconds of the reader. */
export function nudge(seconds: number): void {
  seek(fromScreen(toScreen(now.value) + seconds));
}

export function changePace(by: 1 | -1): void {
  pace.value = PACES[clamp(PACES.indexOf(pace.value) + by, 0, PACES.length - 1)]!;
}

/** A window that time has left turns its page. */
function keepInView(): void {
  const [from, to] = view.value;
  if (now.value >= from && now.value <= to) return;
  const width = to - from;
  const left = clamp(now.value - width * 0.15, startAt.value, Math.max(startAt.value, endAt.value - width));
  view.value = [left, left + width];
}

/** What a change comes to may lie beyond the window. */
export function followOutcomes(): void {
  effect(() => {
    const switchAt = altered.value?.phases?.switchAt ?? Number.NEGATIVE_INFINITY;
    const [from, to] = view.peek();
    if (switchAt > to) view.value = [from, Math.min(endAt.peek(), switchAt + (switchAt - from) * 0.1)];
  });
}

const NARROWEST_MS = 20;

export function zoom(by: number, middle = now.value): void {
  const [from, to] = view.value;
  const [left, right] = [middle - (middle - from) * by, middle + (to - middle) * by];
  if (right - left < NARROWEST_MS) return;
  view.value = [Math.max(startAt.value, left), Math.min(endAt.value, right)];
}
