/** The lab's state: the current input, the user's changes, and the resulting runs. */

import { batch, computed, signal } from '@preact/signals';
import type { Trace } from '../../explain/trace/recordTrace.ts';
import type {
  InputListEntry,
  InputListKind,
  LabInput,
  LayoutInput,
  QuizChoice,
  SimulatedInput,
} from '../labInput.ts';
import { conditionsOf, hasConditionalAnswer } from '../lessonRun.ts';
import { compareOutcomes } from '../outcomeSummary.ts';
import { analysisWithoutNarration, type TracedAnalysis } from '../runView.ts';
import { endingAt, windowAround } from '../sandbox.ts';
import { applyChanges, type ScenarioChange, withChange } from '../scenarioChanges.ts';
import { loadSandboxScript } from './sandboxScript.ts';
import { requestRunView } from './workerClient.ts';

/** The lessons or runs that the user can choose from. */
export const inputList = signal<readonly InputListEntry[]>([]);
export const inputListKind = signal<InputListKind>('Lesson');
export const labInput = signal<LabInput | null>(null);
export const isLive = computed(() => labInput.value?.isLive === true);
export const seed = signal(1);
export const changes = signal<readonly ScenarioChange[]>([]);
/**
 * The run without and with the user's changes. Null until simulated; the latter is also null if nothing is
 * changed.
 */
export const originalView = signal<TracedAnalysis | null>(null);
export const changedView = signal<TracedAnalysis | null>(null);
export const showsOriginal = signal(false);
/** Null until the user has answered or skipped the lesson's question. */
export const quizChoice = signal<QuizChoice | null>(null);
/** Whether the answer was right for the run that it was given for. Older links and progress do not say. */
export const wasAnswerRight = signal<boolean | undefined>(undefined);
export const errorMessage = signal('');

/** What the page needs of the sandbox. Its details take a simulation of the whole run. */
export const liveDemand = signal({ atMs: 0, isDetailed: false });
/** Where the view of the sandbox begins. Undefined if it has the whole run. */
export const liveFromMs = signal<number | undefined>(undefined);
/** The furthest that the sandbox has been simulated. */
const liveEndMs = signal(0);
export const isSimulating = signal(false);

/** The editor's input, while the editor or one of its runs is on display. */
export const layoutInput = signal<LayoutInput | null>(null);
export const screen = signal<'start' | 'run' | 'editor'>('run');
export const isEditorShown = computed(() => screen.value === 'editor');
/** The position in the list of what is on display, or -1. */
export const listIndex = computed(() =>
  inputList.value.findIndex(({ title }) => title === (layoutInput.value ?? labInput.value)?.title),
);

export const currentChapter = computed(
  () =>
    inputList.value.findLast(({ chapter }, index) => index <= listIndex.value && chapter !== undefined)
      ?.chapter,
);

const pendingLoads = signal(0);
export const isLoading = computed(() => pendingLoads.value > 0);

/** The page says that it is loading until `work` ends. */
export function whileLoading<Result>(work: Promise<Result>): Promise<Result> {
  pendingLoads.value++;
  return work.finally(() => pendingLoads.value--);
}

/** The run on display. Null until the first run is ready. */
export const shownView = computed(
  () => (showsOriginal.value ? null : changedView.value) ?? originalView.value,
);
export const isOriginalRun = computed(
  () => shownView.value === originalView.value && seed.value === labInput.value?.seed,
);
/** Conditions cover other settings and seeds, but not the faults that a reader adds. */
export const fitsLesson = computed(
  () =>
    isOriginalRun.value ||
    (labInput.value !== null &&
      conditionsOf(labInput.value).length > 0 &&
      (showsOriginal.value || changes.value.every(({ kind }) => kind === 'value'))),
);
/** The lesson's question. Null if its answer is not known for the run on display. */
export const question = computed(() => {
  const prediction = labInput.value?.prediction ?? null;
  return prediction !== null &&
    (isOriginalRun.value || (fitsLesson.value && hasConditionalAnswer(prediction)))
    ? prediction
    : null;
});
/** While the question is open, the page must show nothing that happens after the playback position. */
export const isQuizOpen = computed(() => question.value !== null && quizChoice.value === null);
export const prepared = computed(() => {
  const base = labInput.value?.prepared ?? null;
  if (base === null) return null;
  return applyChanges(isLive.value ? endingAt(base, liveEndMs.value) : base, changes.value);
});
/** Whether the input is a recorded run, which cannot be simulated. */
export const isRecorded = computed(() => labInput.value?.prepared === null);
/** The scenario of the run on display. */
export const shownRun = computed(() =>
  shownView.value === originalView.value && !isLive.value
    ? (labInput.value?.prepared ?? null)
    : prepared.value,
);
export const outcomeChange = computed(() =>
  originalView.value === null || changedView.value === null
    ? null
    : compareOutcomes(originalView.value, changedView.value),
);
export const startAt = computed(() => {
  const events = isRecorded.value ? (shownView.value?.trace.document.events ?? []) : [];
  return Math.min((shownView.value?.trace.startMs ?? 0) + 1, events[0]?.t ?? 0);
});
export const endAt = computed(() =>
  isLive.value ? liveEndMs.value : (shownView.value?.trace.document.durationMs ?? 0),
);

/** Id of the latest request; stale results are discarded. */
let latestRequestId = 0;
/** True until the first run's analysis has arrived; its trace may already be on display. */
export const isAnalysisPending = signal(true);

function restoreAnswer(input: LabInput): void {
  quizChoice.value = input.quizChoice ?? null;
  wasAnswerRight.value = input.wasAnswerRight;
}

/** The sandbox has one run, with the changes. It takes the place of the original. */
async function simulateLive(next: SimulatedInput, nextSeed: number, nextChanges: readonly ScenarioChange[]) {
  const isOpen = next === labInput.value;
  const { atMs, isDetailed } = isOpen
    ? liveDemand.value
    : { atMs: next.at ?? 0, isDetailed: next.isExploring };
  const run = applyChanges(next.prepared, nextChanges);
  const [from, to] = windowAround(atMs);
  const lastActionMs = (run.scenario.timeline.at(-1)?.atUs ?? 0) / 1000;
  const endMs = Math.max(to, isOpen ? liveEndMs.value : windowAround(lastActionMs)[1]);
  const [view] = await Promise.all([
    requestRunView({
      prepared: endingAt(run, isDetailed ? endMs : to),
      seed: nextSeed,
      liveFromMs: from,
      isDetailed,
    }),
    loadSandboxScript(),
  ]);
  return { view, fromMs: isDetailed ? undefined : from, endMs };
}

/**
 * Simulates the input without and with the changes, then updates the state. Calls `onShown` once, when the
 * run first appears. Returns false if it failed or a later request superseded it.
 */
async function simulateAndShow(
  next: LabInput,
  nextSeed: number,
  nextChanges: readonly ScenarioChange[],
  onShown: () => void = () => {},
): Promise<boolean> {
  const requestId = ++latestRequestId;
  const isNew = next !== labInput.value || nextSeed !== seed.value || isAnalysisPending.value;
  const conditions = conditionsOf(next);
  let isShown = false;
  isSimulating.value = true;
  try {
    // Show the very first trace without waiting for its analysis.
    const showEarly = (trace: Trace) => {
      if (
        originalView.value !== null ||
        requestId !== latestRequestId ||
        nextChanges.length + conditions.length > 0
      )
        return;
      isShown = true;
      batch(() => {
        restoreAnswer(next);
        labInput.value = next;
        seed.value = nextSeed;
        originalView.value = { trace, ...analysisWithoutNarration(trace.document) };
        onShown();
      });
    };
    const { prepared: run } = next;
    const live = run !== null && next.isLive ? await simulateLive(next, nextSeed, nextChanges) : null;
    let nextOriginal = live?.view ?? (isNew ? null : originalView.value);
    nextOriginal ??= await (run === null
      ? requestRunView({ told: next.told })
      : requestRunView({ prepared: run, seed: nextSeed, conditions }, showEarly));
    const nextChanged =
      run === null || live !== null || nextChanges.length === 0
        ? null
        : await requestRunView({ prepared: applyChanges(run, nextChanges), seed: nextSeed, conditions });
    if (requestId !== latestRequestId) return false;
    batch(() => {
      isAnalysisPending.value = false;
      if (next !== labInput.value) restoreAnswer(next);
      liveFromMs.value = live?.fromMs;
      liveEndMs.value = live?.endMs ?? 0;
      labInput.value = next;
      seed.value = nextSeed;
      changes.value = nextChanges;
      originalView.value = nextOriginal;
      changedView.value = nextChanged;
      showsOriginal.value = false;
      errorMessage.value = '';
      if (!isShown) onShown();
    });
    return true;
  } catch (error) {
    if (requestId === latestRequestId)
      errorMessage.value = error instanceof Error ? error.message : String(error);
    return false;
  } finally {
    if (requestId === latestRequestId) isSimulating.value = false;
  }
}

/** Shows the editor, and discards any run that is still being simulated. */
export function openEditor(input: LayoutInput): void {
  latestRequestId++;
  batch(() => {
    layoutInput.value = input;
    screen.value = 'editor';
    errorMessage.value = '';
  });
}

export function openInput(next: LabInput, onShown: () => void): Promise<boolean> {
  return whileLoading(simulateAndShow(next, next.seed, next.changes, onShown));
}

export async function addChange(next: ScenarioChange): Promise<boolean> {
  const input = labInput.value!;
  if (input.prepared === null) return false;
  return whileLoading(simulateAndShow(input, seed.value, withChange(changes.value, next, input.prepared)));
}

/** Simulates the part of the sandbox that `liveDemand` asks for. */
export const refreshLiveView = (): Promise<boolean> =>
  simulateAndShow(labInput.value!, seed.value, changes.value);

export function undo(): Promise<boolean> {
  return whileLoading(simulateAndShow(labInput.value!, seed.value, changes.value.slice(0, -1)));
}

export async function changeSeed(next: number): Promise<boolean> {
  if (isRecorded.value) return false;
  return whileLoading(simulateAndShow(labInput.value!, Math.max(0, next), changes.value));
}
