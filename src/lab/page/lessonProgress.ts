/** The current step of a lesson. It follows the playback position, and choosing a step moves that position. */

import { batch, computed, effect, signal } from '@preact/signals';
import { withFigures } from '../lessonRun.ts';
import { allHold, timeSteps, withKeptArrows } from '../lessonSteps.ts';
import { plainTextOf } from '../richText.ts';
import { messageRoundsOf } from '../stepMessages.ts';
import type { Panel, VisibleParts } from '../visibleParts.ts';
import { isPlaying, now, seek, setPlaying, stepBy } from './playback.ts';
import { playedLegs, playStep, ROUNDING_MS, restAt } from './stepPlayer.ts';
import {
  endAt,
  fitsLesson,
  inputList,
  isEditorShown,
  isQuizOpen,
  labInput,
  listIndex,
  quizChoice,
  screen,
  shownView,
  showsStoredWork,
  startAt,
} from './store.ts';
import { isPresentationMode } from './theme.ts';
import type { Lane } from './timeline/timelineLanes.ts';
import { courseKey, lessonKey, updateWork, work, workKey } from './work.ts';

/** A stored position this near to its step still means that step, which an earlier release may have timed differently. */
const SAME_STEP_MS = 15;

/** The reader has left the steps, and sees the whole run with its narration. */
export const isExploring = signal(false);

export const lessonSteps = computed(() =>
  shownView.value === null || isEditorShown.value || isExploring.value || !fitsLesson.value
    ? []
    : timeSteps(
        labInput.value?.steps ?? [],
        shownView.value.trace.document,
        shownView.value.heldConditions,
      ).map((step) => ({
        ...step,
        t: Math.min(endAt.value, Math.max(startAt.value, step.t + ROUNDING_MS)),
      })),
);

/** Decides between steps that share a time. */
export const chosenStepIndex = signal(0);

/** The steps after an open question would give away its answer. */
const openSteps = computed(() =>
  lessonSteps.value.slice(
    0,
    isQuizOpen.value ? lessonSteps.value.findIndex(({ text }) => text === null) + 1 : undefined,
  ),
);

const isAt = (t: number): boolean => playedLegs.value !== null || Math.abs(now.value - t) < SAME_STEP_MS;

export const lessonStepIndex = computed(() => {
  const steps = openSteps.value;
  const reached = Math.max(
    0,
    steps.findLastIndex(({ t }) => t <= now.value),
  );
  const chosenAt = steps[chosenStepIndex.value]?.t;
  if (chosenAt === undefined) return reached;
  return isAt(chosenAt) || chosenAt === steps[reached]?.t ? chosenStepIndex.value : reached;
});

export const lessonStep = computed(() => lessonSteps.value[lessonStepIndex.value]);

const roundsAt = (position: number): ReturnType<typeof messageRoundsOf> =>
  messageRoundsOf(shownView.value!.trace, withKeptArrows(lessonSteps.value, position));

/** False once the reader has moved the playback position away from the step. */
const isAtStep = computed(
  () => lessonStep.value !== undefined && !isPlaying.value && isAt(lessonStep.value.t),
);

export const stepRounds = computed(() => (isAtStep.value ? roundsAt(lessonStepIndex.value) : []));

/** Plays a step from the last earlier time at which the lesson rests. */
export function replayStep(): void {
  const position = lessonStepIndex.value;
  const { t } = lessonSteps.value[position]!;
  batch(() => {
    chosenStepIndex.value = position;
    playStep(lessonSteps.value.findLast((step) => step.t < t)?.t ?? t, t, roundsAt(position));
  });
}

export const visibleParts = computed(
  (): VisibleParts =>
    (isExploring.value || (!fitsLesson.value && labInput.value?.steps?.length)
      ? undefined
      : (lessonStep.value ?? labInput.value)?.parts) ?? {},
);

export const isNodeShown = (name: string) => visibleParts.value.nodes?.includes(name) ?? true;

/** Without a write load, the backlog seldom matters, so it appears only if a lesson names it. */
export const isPanelShown = (panel: Panel) =>
  visibleParts.value.panels?.includes(panel) ??
  (panel !== 'backlog' || (labInput.value?.prepared?.scenario.workload?.loadBytesPerSecond ?? 0) > 0);

/** A step shows these lanes of the timeline only if its text or its event matches. */
const LANE_TOPICS: Partial<Record<Lane['kind'], RegExp>> = {
  opinion: /\b[so]down\b/i,
  causes: /\{downtime\}/,
};

export function isLaneShown(kind: Lane['kind']): boolean {
  if (isPresentationMode.value) return kind === 'master' || kind === 'writes';
  if (lessonStep.value === undefined) return true;
  const { at, text } = lessonStep.value;
  const event = typeof at === 'object' && at !== null && at.offsetMs === undefined ? at.event : '';
  return LANE_TOPICS[kind]?.test(`${event} ${plainTextOf(text ?? '')}`) ?? true;
}

/** A step concerns the nodes that its text names, and that of its event unless it is before or after it. */
export const highlightedNames = computed(() => {
  const step = lessonStep.value;
  const text =
    step?.text == null ? '' : withFigures(plainTextOf(step.text), shownView.value!.trace.document, step);
  const hasOffset = typeof step?.at === 'object' && step.at?.offsetMs !== undefined;
  return new Set([hasOffset ? undefined : step?.node, ...(text.match(/\w(?:[\w.-]*\w)?/g) ?? [])]);
});

/** An edit changes the steps and their times. The reader stays on the same step, or on the next that remains. */
export function keepStepAcrossEdits(): void {
  let last: { readonly input: unknown; readonly view: unknown; readonly index: number } | null = null;
  effect(() => {
    const [input, view, step] = [labInput.value, shownView.value, lessonStep.value];
    if (step === undefined) return;
    const wanted = last?.input === input && last.view !== view ? last.index : null;
    last = { input, view, index: wanted ?? step.index };
    if (wanted === null) return;
    const steps = openSteps.peek();
    const position = Math.min(steps.length - 1, steps.filter(({ index }) => index < wanted).length);
    chosenStepIndex.value = position;
    setPlaying(false);
    seek(steps[position]!.t);
  });
}

/** Null unless the step has a goal. */
export const isGoalMet = computed(() =>
  lessonStep.value?.goal === undefined
    ? null
    : allHold(lessonStep.value.goal, shownView.value!.heldConditions),
);

/** A lesson is done at its last step, once its question is answered and a run has met each of its goals. */
export function trackProgress(): void {
  effect(() => {
    const { course, title } = inputList.value[listIndex.value] ?? {};
    if (screen.value === 'start' || title === undefined) return;
    if (workKey.value === lessonKey({ course, title }))
      updateWork(courseKey(course), () => ({ place: title }));
  });
  effect(() => {
    const [input, view] = [labInput.value, shownView.value];
    if (screen.value !== 'run' || input?.steps === undefined || !showsStoredWork.value || !fitsLesson.value)
      return;
    const held = view!.heldConditions;
    const goals = input.steps.flatMap(({ goal, when }) =>
      goal !== undefined && allHold(when, held) ? [goal] : [],
    );
    const met = goals.filter((goal) => allHold(goal, held)).flat();
    const solved = [...new Set([...(work.value.solved ?? []), ...met.map(({ text }) => text)])];
    if (met.length > 0) updateWork(workKey.value, () => ({ solved }));
    const isAtEnd = input.steps.length === 0 || lessonStepIndex.value === lessonSteps.value.length - 1;
    const isAnswered = input.prediction === null || typeof quizChoice.value === 'number';
    if (!isAtEnd || !isAnswered || !goals.every((goal) => allHold(goal, solved))) return;
    // A link to a lesson counts too, unless it has its sender's answer.
    if (input.course !== undefined && input.quizChoice === undefined)
      updateWork(lessonKey(input), () => ({ isDone: true }));
  });
}

/** Moves by one step of the lesson, or by one event if it has no steps. */
export function advance(direction: 1 | -1): void {
  const index = lessonStepIndex.value + direction;
  const step = openSteps.value[index];
  if (lessonSteps.value.length === 0) stepBy(direction);
  if (step === undefined) return;
  batch(() => {
    chosenStepIndex.value = index;
    if (direction === -1 || (step.at === null && step.arrows === undefined)) restAt(step.t);
    else playStep(lessonSteps.value[index - 1]!.t, step.t, roundsAt(index));
  });
}
