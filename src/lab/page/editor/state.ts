/** The editor's state: the layout with its history, and the report of its test. */
import { batch, computed, signal } from '@preact/signals';
import type { Scenario } from '../../../domain/scenario/scenario.ts';
import type { SimulatedInput } from '../../labInput.ts';
import { type ClusterLayout, layoutProblems } from '../../layout/clusterLayout.ts';
import { layoutScenarioText } from '../../layout/layoutScenario.ts';
import type { LayoutReport } from '../../layout/testLayout.ts';
import { loadFileSupportFactory, startWorker } from '../loadScript.ts';
import type { EditorTestRequest, TestResponse } from './worker.ts';

type LayoutHistory = readonly ClusterLayout[];

export interface PageServices {
  showRun(input: SimulatedInput): void;
  onSolved(): void;
  /** Changes the stored history of the layout, and returns it. */
  updateHistory(change: (history: LayoutHistory) => LayoutHistory): LayoutHistory;
  readonly next: { readonly label: string; show(): void };
  /** The scenario that the page showed before the editor. */
  readonly lastScenario: Scenario | null;
}

const MAX_HISTORY = 200;

let page: PageServices;
const history = signal<LayoutHistory>([]);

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

function updateHistory(change: (history: LayoutHistory) => LayoutHistory): void {
  batch(() => {
    history.value = page.updateHistory(change);
    testCurrentLayout();
  });
}

export function openLayout(services: PageServices): void {
  page = services;
  updateHistory((stored) => stored);
}

export function edit<Args extends unknown[]>(
  change: (layout: ClusterLayout, ...args: Args) => ClusterLayout,
  ...args: Args
): void {
  updateHistory((stored) => [...stored, change(stored.at(-1)!, ...args)].slice(-MAX_HISTORY));
}

export const undo = (): void => updateHistory((stored) => (stored.length > 1 ? stored.slice(0, -1) : stored));
