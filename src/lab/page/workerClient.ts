/** Sends tasks to the Web Worker that simulates, which is loaded for the first of them. */

import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import type { InspectionTarget } from '../../explain/trace/inspect.ts';
import type { MessageField } from '../../explain/trace/messageFields.ts';
import type { Trace } from '../../explain/trace/recordTrace.ts';
import type { CrashForecast } from '../crashForecast.ts';
import type { RunAnalysis, TracedAnalysis } from '../runView.ts';
import { loadCode, startWorker } from './loadScript.ts';
import type { LabWorkerRequest, WorkerResponse, WorkerTask } from './worker.ts';

type OnTrace = (trace: Trace) => void;

let started: Promise<Worker> | null = null;
let nextNumber = 0;

function sharedWorker(): Promise<Worker> {
  started ??= loadCode('simulator.js').then(startWorker, (error) => {
    started = null;
    throw error;
  });
  return started;
}

function send(worker: Worker, task: WorkerTask, onTrace?: OnTrace) {
  const number = nextNumber++;
  worker.postMessage({ ...task, number } satisfies LabWorkerRequest);
  return new Promise<Exclude<WorkerResponse, { trace: Trace }>>((resolve) => {
    const listener = ({ data }: MessageEvent<WorkerResponse>) => {
      if (data.number !== number) return;
      if ('trace' in data) return onTrace?.(data.trace);
      worker.removeEventListener('message', listener);
      resolve(data);
    };
    worker.addEventListener('message', listener);
  });
}

/** Loads each script that the worker asks for, since it cannot do so under `file://`, and repeats the task. */
async function perform<Result>(task: WorkerTask, onTrace?: OnTrace): Promise<Result> {
  const worker = await sharedWorker();
  const loadedScripts = new Set<string>();
  for (;;) {
    const response = await send(worker, task, onTrace);
    if ('result' in response) return response.result as Result;
    if ('error' in response) throw new Error(response.error);
    if (loadedScripts.has(response.script))
      throw new Error(`${response.script} does not match this page. Build or export the lab again.`);
    loadedScripts.add(response.script);
    worker.postMessage({ script: await loadCode(response.script) } satisfies LabWorkerRequest);
  }
}

/** `onTrace` receives the trace early, before the analysis is ready. */
export async function requestRunView(task: WorkerTask, onTrace?: OnTrace): Promise<TracedAnalysis> {
  let trace: Trace;
  const analysis = await perform<RunAnalysis>(task, (received) => {
    trace = received;
    onTrace?.(received);
  });
  return { trace: trace!, ...analysis };
}

export const requestFields = (
  prepared: PreparedRun,
  seed: number,
  target: InspectionTarget,
  liveFromMs?: number,
) => perform<MessageField[]>({ prepared, seed, target, liveFromMs });

export const requestForecast = (prepared: PreparedRun, seed: number): Promise<CrashForecast | null> =>
  perform({ forecastAfter: prepared, seed });
