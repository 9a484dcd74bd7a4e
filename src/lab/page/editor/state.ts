/** The editor's state: the layout with its history, and the report of its test. */
import { batch, computed, signal } from '@preact/signals';
import type { Scenario } from '../../../domain/scenario/scenario.ts';
import type { LayoutInput, SimulatedInput } from '../../labInput.ts';
import { type ClusterLayout, layoutProblems } from '../../layout/clusterLayout.ts';
import { layoutScenarioText } from '../../layout/layoutScenario.ts';
import type { LayoutReport } from '../../layout/testLayout.ts';
import { loadFileSupportFactory, startWorker } from '../loadScript.ts';
import type { EditorTestRequest, TestResponse } from './worker.ts';

export interface PageServices {
  showRun(input: SimulatedInput): void;
  onSolved(): void;
  readonly next: { readonly label: string; show(): void };
  /** The scenario that the page showed before the editor. */
  readonly lastScenario: Scenario | null;
}

/** Kept by title, so that a visit to a run or a lesson loses no work. */
export const histories = new Map<string, readonly ClusterLayout[]>();
let title = '';
const history = signal<readonly ClusterLayout[]>([]);

export const layout = computed(() => history.value.at(-1)!);
export const canUndo = computed(() => history.value.length > 1);
/** Always about the current layout. Null until its first results arrive. */
export const report = signal<LayoutReport | null>(null);
const workerError = signal<string | null>(null);
export const problems = computed(() =>
  workerError.value === null ? layoutProblems(layout.value) : [workerError.value],
);

let worker: Promise<Worker> | null = null;
let request: EditorTestRequest = { id: 0, text: null };

function showError({ message }: { readonly message: string }): void {
  report.value = null;
  workerError.value = message;
}

async function createWorker(): Promise<Worker> {
  const created = startWorker(`(${await loadFileSupportFactory()})().serveLayoutTests()`);
  created.onerror = showError;
  created.onmessage = ({ data }: MessageEvent<TestResponse>) => {
    if (data.id !== request.id) return;
    if ('report' in data) report.value = data.report;
    else showError(data);
  };
  return created;
}

function testCurrentLayout(): void {
  const text = layoutProblems(layout.value).length > 0 ? null : layoutScenarioText(layout.value);
  if (text === request.text) return;
  const next = { id: request.id + 1, text };
  request = next;
  report.value = null;
  workerError.value = null;
  worker ??= createWorker();
  worker.then(
    (ready) => ready.postMessage(next),
    (error: Error) => {
      worker = null;
      showError(error);
    },
  );
}

function setHistory(next: readonly ClusterLayout[]): void {
  histories.set(title, next);
  batch(() => {
    history.value = next;
    testCurrentLayout();
  });
}

export function openLayout(input: LayoutInput): void {
  title = input.title;
  setHistory(histories.get(title) ?? [input.layout]);
}

export function edit<Args extends unknown[]>(
  change: (layout: ClusterLayout, ...args: Args) => ClusterLayout,
  ...args: Args
): void {
  setHistory([...history.value, change(layout.value, ...args)]);
}

export function undo(): void {
  if (canUndo.value) setHistory(history.value.slice(0, -1));
}
