/** Entry point of the Web Worker that simulates. */

import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { type InspectionTarget, inspect } from '../../explain/trace/inspect.ts';
import type { MessageField } from '../../explain/trace/messageFields.ts';
import { recordTrace, type Trace } from '../../explain/trace/recordTrace.ts';
import type { ExplainableRun } from '../../input/runResults/explainableRun.ts';
import { installPlatforms } from '../../simulation/run/platform.ts';
import type { CrashForecast } from '../crashForecast.ts';
import type { LessonCondition } from '../lessonSteps.ts';
import type * as Live from '../liveRun.ts';
import { analyzeRun, type RunAnalysis, recordedRunView } from '../runView.ts';
import { loadPlatforms } from '../shims/containers.ts';
import { missingScriptOf, requireBundle } from '../shims/lazyBundle.ts';
import * as simulatorApi from '../simulatorApi.ts';

installPlatforms(loadPlatforms);
Object.assign(globalThis, { sentinelsimSimulator: simulatorApi });

export type WorkerTask =
  | {
      readonly prepared: PreparedRun;
      readonly seed: number;
      readonly target?: InspectionTarget;
      readonly conditions?: readonly LessonCondition[];
      /** Set for the sandbox: the start of the part that the page needs. */
      readonly liveFromMs?: number | undefined;
      /** With `liveFromMs`: the page needs the whole run, for the sandbox's details. */
      readonly isDetailed?: boolean | undefined;
    }
  | { readonly forecastAfter: PreparedRun; readonly seed: number }
  | { readonly told: ExplainableRun };

type WorkerResult = RunAnalysis | MessageField[] | CrashForecast | null;

/** A task, or the source code of an on-demand bundle. */
export type LabWorkerRequest = (WorkerTask & { readonly number: number }) | { readonly script: string };

/** A run's trace precedes its result. `script` names a bundle that the worker needs first. */
export type WorkerResponse = { readonly number: number } & (
  | { readonly script: string }
  | { readonly trace: Trace }
  | { readonly result: WorkerResult }
  | { readonly error: string }
);

let startedLiveRun: Live.LiveRun | undefined;

function liveRun(): Live.LiveRun {
  const { LiveRun } = requireBundle<typeof Live>('sentinelsimLive', 'live.js');
  startedLiveRun ??= new LiveRun();
  return startedLiveRun;
}

function perform(task: WorkerTask, onTrace: (trace: Trace) => void): WorkerResult {
  if ('forecastAfter' in task) return liveRun().forecast(task.forecastAfter, task.seed);
  if ('told' in task) {
    const { trace, ...analysis } = recordedRunView(task.told);
    onTrace(trace);
    return analysis;
  }
  const { prepared, seed, target, liveFromMs } = task;
  if (target !== undefined)
    return liveFromMs !== undefined && 'row' in target
      ? liveRun().fieldsOf(target.row)
      : inspect(prepared, seed, target);
  const live = liveFromMs === undefined ? undefined : liveRun().view(prepared, seed, liveFromMs);
  if (live !== undefined && !task.isDetailed) {
    const { trace, ...analysis } = live;
    onTrace(trace);
    return analysis;
  }
  const trace = recordTrace(prepared, seed);
  onTrace({ ...trace, losses: (live?.trace ?? trace).losses });
  return analyzeRun(prepared, seed, trace, task.conditions);
}

const respond = (response: WorkerResponse) => postMessage(response);

addEventListener('message', ({ data }: MessageEvent<LabWorkerRequest>) => {
  if ('script' in data) {
    // biome-ignore lint/security/noGlobalEval: the lab's own code; under `file://` a worker cannot load scripts
    globalThis.eval(data.script);
    return;
  }
  const { number } = data;
  try {
    respond({ number, result: perform(data, (trace) => respond({ number, trace })) });
  } catch (error) {
    const script = missingScriptOf(error);
    if (script !== null) respond({ number, script });
    else respond({ number, error: error instanceof Error ? error.message : String(error) });
  }
});
