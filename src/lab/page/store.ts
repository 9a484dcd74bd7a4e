/** The lab's state: the current input, the user's changes, and the resulting runs. */

import { batch, computed, effect, signal, untracked } from '@preact/signals';
import { isEqual } from 'es-toolkit';
import type { Trace } from '../../explain/trace/recordTrace.ts';
import type { InputListEntry, InputListKind, LabInput, LayoutInput, QuizChoice } from '../labInput.ts';
import { conditionsOf, hasConditionalAnswer } from '../lessonRun.ts';
import { compareOutcomes } from '../outcomeSummary.ts';
import { plainTextOf } from '../richText.ts';
import { analysisWithoutNarration, type TracedAnalysis } from '../runView.ts';
import { endingAt, windowAround } from '../sandbox.ts';
import type { EditedRun, ScenarioChange } from '../scenarioChanges.ts';
import { loadChangesScript, loadSandboxScript } from './pageScripts.ts';
import { foreignEdits, updateWork, work, workKey, workOf } from './work.ts';
import { requestRunView } from './workerClient.ts';

/** The lessons or runs that the user can choose from. */
export const inputList = signal<readonly InputListEntry[]>([]);
export const inputListKind = signal<InputListKind>('Lesson');
export const labInput = signal<LabInput | null>(null);
export const isLive = computed(() => labInput.value?.isLive === true);
/** The input with the user's edits. Null for a recorded run. */
export const changedRun = signal<EditedRun | null>(null);
export const changes = computed(() => changedRun.value?.changes ?? []);
export const canUndo = computed(() => Boolean(changedRun.value?.edits.length));
/**
 * The run without and with the user's changes. Null until simulated; the latter is also null if nothing is
 * changed.
 */
export const originalView = signal<TracedAnalysis | null>(null);
export const changedView = signal<TracedAnalysis | null>(null);
export const showsOriginal = signal(false);
/** Null until the user has answered or skipped the lesson's question. */
export const quizChoice = computed((): QuizChoice | null => {
  const { prediction = null, quizChoice: linked = null } = labInput.value ?? {};
  const { choice } = work.value;
  if (choice === undefined) return linked;
  if (choice === null) return 'skipped';
  const index = prediction?.choices.findIndex(({ text }) => plainTextOf(text) === choice) ?? -1;
  return index < 0 ? null : index;
});
/** Whether the answer was right for the run that it was given for. Older links and progress do not say. */
export const wasAnswerRight = computed(() => work.value.wasAnswerRight ?? labInput.value?.wasAnswerRight);
export const errorMessage = signal('');

export function showError(error: unknown): void {
  errorMessage.value = error instanceof Error ? error.message : String(error);
}

/** What the page needs of the sandbox. Its details take a simulation of the whole run. */
export const liveDemand = signal({ atMs: 0, isDetailed: false });
/** Where the view of the sandbox begins. Undefined if it has the whole run. */
export const liveFromMs = signal<number | undefined>(undefined);
/** The furthest that the sandbox has been simulated. */
const liveEndMs = signal(0);
export const isSimulating = signal(false);

/** The editor's input, while the editor or one of its runs is on display. */
export const layoutInput = signal<LayoutInput | null>(null);
/** `files` asks for the user's files again, which no reload keeps. */
export const screen = signal<'start' | 'files' | 'run' | 'editor'>('run');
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
export const isOriginalRun = computed(() => shownView.value === originalView.value);
/** Conditions cover other settings and seeds, but not the faults that a reader adds. */
export const fitsLesson = computed(
  () =>
    isOriginalRun.value ||
    (labInput.value !== null &&
      conditionsOf(labInput.value).length > 0 &&
      (showsOriginal.value || changes.value.every(({ kind }) => kind === 'value' || kind === 'seed'))),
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
  const run = changedRun.value?.prepared ?? null;
  return run !== null && isLive.value ? endingAt(run, liveEndMs.value) : run;
});
/** Whether the input is a recorded run, which cannot be simulated. */
export const isRecorded = computed(() => labInput.value?.prepared === null);
/** The scenario of the run on display. */
export const shownRun = computed(() =>
  shownView.value === originalView.value && !isLive.value
    ? (labInput.value?.prepared ?? null)
    : prepared.value,
);
/** Of the run on display. */
export const seed = computed(() => (showsOriginal.value ? labInput.value : changedRun.value)?.seed ?? 0);
export const outcomeChange = computed(() =>
  originalView.value === null || changedView.value === null
    ? null
    : compareOutcomes(originalView.value, changedView.value, prepared.value?.scenario.dataset.keys),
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

type LiveStart = Pick<LabInput, 'at' | 'isExploring'>;

/** The sandbox has one run, with the changes. It takes the place of the original. `start` is set when it is opened. */
async function simulateLive({ prepared: run, seed }: EditedRun, start: LiveStart | null) {
  const { atMs, isDetailed } =
    start === null ? liveDemand.value : { atMs: start.at ?? 0, isDetailed: start.isExploring };
  const [from, to] = windowAround(atMs);
  const lastActionMs = (run.scenario.timeline.at(-1)?.atUs ?? 0) / 1000;
  const endMs = Math.max(to, start === null ? liveEndMs.value : 0, windowAround(lastActionMs)[1]);
  const [view] = await Promise.all([
    requestRunView({ prepared: endingAt(run, isDetailed ? endMs : to), seed, liveFromMs: from, isDetailed }),
    loadSandboxScript(),
  ]);
  return { view, fromMs: isDetailed ? undefined : from, endMs };
}

async function changedRunWith(input: LabInput, edits: readonly ScenarioChange[]): Promise<EditedRun | null> {
  if (input.prepared === null) return null;
  if (input === labInput.value && isEqual(edits, changedRun.value?.edits)) return changedRun.value;
  if (edits.length > 0) return (await loadChangesScript()).changedRunOf(input, edits);
  return { prepared: input.prepared, seed: input.seed, edits, changes: edits, removed: edits };
}

/** What is needed to show another input. */
interface Opening {
  readonly key: string;
  readonly start: LiveStart;
  /** Called once, when the run first appears. */
  onShown(): void;
}

/** The input that is being opened. Until it appears, the one on display takes no edit, which would cancel that. */
let opening: Opening | null = null;

/** Simulates the input without and with the edits, then updates the state. */
async function simulateAndShow(
  next: LabInput,
  edits: readonly ScenarioChange[],
  opened: Opening | null = null,
): Promise<'shown' | 'failed' | 'superseded'> {
  if (opened === null && opening !== null) return 'superseded';
  const requestId = ++latestRequestId;
  const conditions = conditionsOf(next);
  const needsOriginal = opened !== null || isAnalysisPending.value;
  opening = opened;
  isSimulating.value = true;
  const show = (run: EditedRun | null, original: TracedAnalysis, changed: TracedAnalysis | null): void => {
    labInput.value = next;
    changedRun.value = run;
    originalView.value = original;
    changedView.value = changed;
    if (opening === null) return;
    const { key, onShown } = opening;
    opening = null;
    workKey.value = key;
    onShown();
  };
  try {
    const run = await changedRunWith(next, edits);
    // Show the very first trace without waiting for its analysis.
    const showEarly = (trace: Trace): void => {
      if (
        originalView.value !== null ||
        requestId !== latestRequestId ||
        edits.length + conditions.length > 0
      )
        return;
      batch(() => show(run, { trace, ...analysisWithoutNarration(trace.document) }, null));
    };
    const live = run !== null && next.isLive ? await simulateLive(run, opened?.start ?? null) : null;
    let original = live?.view ?? (needsOriginal ? null : originalView.value);
    original ??= await (next.prepared === null
      ? requestRunView({ told: next.told })
      : requestRunView({ prepared: next.prepared, seed: next.seed, conditions }, showEarly));
    const changed =
      run === null || live !== null || run.changes.length === 0
        ? null
        : await requestRunView({ prepared: run.prepared, seed: run.seed, conditions });
    if (requestId !== latestRequestId) return 'superseded';
    batch(() => {
      isAnalysisPending.value = false;
      liveFromMs.value = live?.fromMs;
      liveEndMs.value = live?.endMs ?? 0;
      showsOriginal.value = false;
      errorMessage.value = '';
      show(run, original, changed);
    });
    return 'shown';
  } catch (error) {
    if (requestId !== latestRequestId) return 'superseded';
    opening = null;
    showError(error);
    return 'failed';
  } finally {
    if (requestId === latestRequestId) isSimulating.value = false;
  }
}

/** Discards any run that is still being simulated. */
export function showWithoutRun(next: 'start' | 'files' | 'editor'): void {
  latestRequestId++;
  opening = null;
  batch(() => {
    isSimulating.value = false;
    screen.value = next;
    errorMessage.value = '';
  });
}

/** If the stored edits cannot be simulated, the input appears without them, and says why. */
export async function openInput(
  next: LabInput,
  key: string,
  start: LiveStart,
  onShown: () => void,
): Promise<void> {
  const { edits = next.changes } = workOf(key);
  const opened = { key, start, onShown };
  if ((await whileLoading(simulateAndShow(next, edits, opened))) !== 'failed' || edits.length === 0) return;
  const problem = errorMessage.value;
  if ((await whileLoading(simulateAndShow(next, [], opened))) === 'shown') errorMessage.value = problem;
}

const storedEdits = (): readonly ScenarioChange[] => work.value.edits ?? labInput.value!.changes;

/** False while an edit is being simulated, and after a reset. */
export const showsStoredWork = computed(
  () => workKey.value !== '' && isEqual(storedEdits(), changedRun.value?.edits ?? []),
);

/** Simulates the stored edits. In the sandbox, that is the part which `liveDemand` asks for. */
export const refreshRun = (): ReturnType<typeof simulateAndShow> =>
  simulateAndShow(labInput.value!, storedEdits());

/** Returns false if the edit does not appear. One that fails is not kept. */
async function edit(
  change: (edits: readonly ScenarioChange[]) => readonly ScenarioChange[],
): Promise<boolean> {
  if (isRecorded.value || opening !== null) return false;
  const [key, { changes: linked }] = [workKey.value, labInput.value!];
  updateWork(key, ({ edits = linked }) => ({ edits: change(edits) }));
  const outcome = await whileLoading(refreshRun());
  if (outcome === 'failed') updateWork(key, () => ({ edits: changedRun.value!.edits }));
  return outcome === 'shown';
}

export const addChange = (next: ScenarioChange): Promise<boolean> => edit((edits) => [...edits, next]);
export const undo = (): Promise<boolean> => edit((edits) => edits.slice(0, -1));

export function addNextSeed(): void {
  const last = storedEdits().findLast((each) => each.kind === 'seed') ?? labInput.value!;
  void addChange({ kind: 'seed', seed: last.seed + 1 });
}

export function followForeignEdits(): void {
  effect(() => {
    if (foreignEdits.value === 0) return;
    untracked(() => {
      if (screen.value === 'run' && !showsStoredWork.value) void refreshRun();
    });
  });
}
