/** The sandbox and the runs of an exercise open with few parts, until the user asks for the rest. */

import { computed } from '@preact/signals';
import { isLesson } from '../labInput.ts';
import { isExploring } from './lessonProgress.ts';
import { labInput } from './store.ts';

export const isBrief = computed(
  () => labInput.value?.parts !== undefined && !isLesson(labInput.value) && !isExploring.value,
);
