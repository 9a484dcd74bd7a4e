/** The sandbox and the runs of an exercise open with few parts, until the user asks for the rest. */

import { computed } from '@preact/signals';
import { isLesson } from '../labInput.ts';
import { isExploring } from './lessonProgress.ts';
import { isLive, labInput, screen } from './store.ts';

export const isBrief = computed(
  () => labInput.value?.parts !== undefined && !isLesson(labInput.value) && !isExploring.value,
);

/** The sandbox without its details. */
export const isLecture = computed(() => isLive.value && screen.value === 'run' && !isExploring.value);
