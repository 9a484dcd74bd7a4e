/** The messages that are drawn as arrows: those of a lesson's step, or of the sandbox's latest step. */

import { computed } from '@preact/signals';
import { stepAt } from '../sandbox.ts';
import { messageRoundsOf, type StepMessage } from '../stepMessages.ts';
import { isLecture } from './briefView.ts';
import { lessonStep, stepRounds } from './lessonProgress.ts';
import { now } from './playback.ts';
import { shownView } from './store.ts';

interface ShownRounds {
  readonly rounds: readonly (readonly StepMessage[])[];
  /** The time at which they stand so. */
  readonly t: number;
}

function liveRoundsAt(t: number): StepMessage[][] {
  const { trace, narration } = shownView.value!;
  return messageRoundsOf(trace, { t, arrows: stepAt(narration, t)?.arrows ?? [] });
}

/** Changes only with the picture, because placing the labels takes too long for each frame. */
const liveKey = computed(() =>
  liveRoundsAt(now.value)
    .flat()
    .map(({ row, state, ageMs }) => `${row} ${state} ${Math.round(ageMs / 1000)}`)
    .join(),
);

export const shownRounds = computed((): ShownRounds => {
  if (!isLecture.value) return { rounds: stepRounds.value, t: lessonStep.value?.t ?? 0 };
  return { rounds: liveKey.value === '' ? [] : liveRoundsAt(now.peek()), t: now.peek() };
});
