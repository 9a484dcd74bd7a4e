/**
 * Plays a step of a lesson. The run advances to each round of the step's messages and waits there while they travel,
 * because a real message takes too little time to be seen.
 */

import { batch, signal } from '@preact/signals';
import { clamp } from 'es-toolkit';
import { firstSentAt, type StepMessage } from '../stepMessages.ts';
import { fromAutoScreen, isPlaying, now, prefersReducedMotion, seek, toAutoScreen } from './playback.ts';
import { shownView } from './store.ts';

/** Event times are rounded, so the state that an event causes may be recorded slightly later. */
export const ROUNDING_MS = 0.02;
const LEG_SEC = 0.9;
const MAX_LEAD_SEC = 2;
/** Of a step that has only the run's ordinary animation to show. */
const MAX_PLAIN_SEC = 6;
const MAX_FRAME_SEC = 0.1;

/** How far the step has played. Each round has two legs: its requests, and their replies. Null at rest. */
export const playedLegs = signal<number | null>(null);

interface Keyframe {
  readonly sec: number;
  readonly t: number;
  readonly legs: number;
}

function keyframesOf(from: number, to: number, rounds: readonly (readonly StepMessage[])[]): Keyframe[] {
  const frames: Keyframe[] = [{ sec: 0, t: Math.min(from, firstSentAt(rounds.flat())), legs: 0 }];
  const runTo = (wanted: number): void => {
    const last = frames.at(-1)!;
    const t = clamp(wanted, last.t, to);
    const sec = toAutoScreen(t) - toAutoScreen(last.t);
    frames.push({
      ...last,
      t,
      sec: last.sec + (rounds.length > 0 ? Math.min(sec / 3, MAX_LEAD_SEC) : Math.min(sec, MAX_PLAIN_SEC)),
    });
  };
  const addLeg = (sec: number): void => {
    const last = frames.at(-1)!;
    frames.push({ ...last, sec: last.sec + sec, legs: last.legs + 1 });
  };
  const { arrivedAfter } = shownView.value!.trace.messages;
  for (const round of rounds) {
    // A message that a partition has held is played when it is delivered.
    const arrivals = round.map(({ row, sentAt, lastAt }) =>
      clamp(sentAt + arrivedAfter[row]!, sentAt, lastAt),
    );
    runTo(Math.max(...round.map(({ sentAt }, index) => Math.max(sentAt, arrivals[index]! - ROUNDING_MS))));
    addLeg(LEG_SEC);
    runTo(Math.max(...arrivals) + ROUNDING_MS);
    addLeg(round.some(({ state, label }) => state === 'answered' && label.answer !== '') ? LEG_SEC : 0);
  }
  runTo(to);
  return frames;
}

let frameRequest = 0;

export function restAt(t: number): void {
  cancelAnimationFrame(frameRequest);
  playedLegs.value = null;
  seek(t);
}

/** Stops as soon as the reader moves the playback position or changes the run. */
export function playStep(from: number, to: number, rounds: readonly (readonly StepMessage[])[]): void {
  restAt(to);
  if (prefersReducedMotion()) return;
  const frames = keyframesOf(from, to, rounds);
  const view = shownView.value;
  const show = (sec: number, shownAt: number): void => {
    const index = frames.findIndex((frame) => frame.sec > sec);
    if (index < 0) {
      restAt(to);
      return;
    }
    const [a, b] = [frames[index - 1]!, frames[index]!];
    const between = (start: number, end: number): number =>
      start + ((end - start) * (sec - a.sec)) / (b.sec - a.sec);
    playedLegs.value = between(a.legs, b.legs);
    seek(clamp(fromAutoScreen(between(toAutoScreen(a.t), toAutoScreen(b.t))), a.t, b.t));
    const position = now.value;
    frameRequest = requestAnimationFrame((at) => {
      if (now.value !== position || isPlaying.value || shownView.value?.trace !== view!.trace)
        playedLegs.value = null;
      else batch(() => show(sec + clamp((at - shownAt) / 1000, 0, MAX_FRAME_SEC), at));
    });
  };
  show(0, performance.now());
}
