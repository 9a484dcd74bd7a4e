/**
 * Runs simulations in a Web Worker, which is a second instance of the page's script. Holds both ends of the
 * protocol.
 */

import { recordTrace, type Trace } from '../../../analysis/trace/recordTrace.ts';
import type { PreparedRun } from '../../../domain/scenario/preparedRun.ts';
import type { ExplainableRun } from '../../../input/runResults/explainableRun.ts';
import { analyzeRun, type RunAnalysis, type RunView, recordedRunView } from '../runView.ts';
import { missingScriptOf } from '../shims/lazyBundle.ts';
import { loadCode, startWorker } from './loadScript.ts';

type WorkerRequest =
  | { readonly number: number; readonly prepared: PreparedRun; readonly seed: number }
  | { readonly number: number; readonly told: ExplainableRun }
  /** Source code of an on-demand bundle, for the worker to evaluate. */
  | { readonly script: string };

/**
 * The worker replies with the trace and then the analysis, with an error, or with a
 * `script` that it needs first.
 */
type WorkerResponse = { readonly number: number } & (
  | { readonly script: string }
  | { readonly trace: Trace }
  | { readonly analysis: RunAnalysis }
  | { readonly error: string }
);

/** Handles requests inside the worker. */
export function serveWorkerRequests(): void {
  const { postMessage } = globalThis as unknown as { postMessage(response: WorkerResponse): void };
  addEventListener('message', ({ data }: MessageEvent<WorkerRequest>) => {
    if ('script' in data) {
      // biome-ignore lint/security/noGlobalEval: the lab's own code; under `file://` a worker cannot load scripts
      globalThis.eval(data.script);
      return;
    }
    const { number } = data;
    try {
      if ('told' in data) {
        const { trace, ...analysis } = recordedRunView(data.told);
        postMessage({ number, trace });
        postMessage({ number, analysis });
        return;
      }
      const { prepared, seed } = data;
      const trace = recordTrace(prepared, seed);
      postMessage({ number, trace });
      postMessage({ number, analysis: analyzeRun(prepared, seed, trace.document) });
    } catch (error) {
      const script = missingScriptOf(error);
      if (script !== null) postMessage({ number, script });
      else postMessage({ number, error: error instanceof Error ? error.message : String(error) });
    }
  });
}

interface PendingRequest {
  readonly request: WorkerRequest;
  /** Scripts already loaded for this request. */
  readonly loadedScripts: Set<string>;
  trace: Trace | null;
  onTrace(trace: Trace): void;
  resolve(runView: RunView): void;
  reject(error: Error): void;
}

export class WorkerClient {
  readonly #worker: Worker;
  readonly #pending = new Map<number, PendingRequest>();
  #nextNumber = 0;

  constructor(script: string) {
    this.#worker = startWorker(script);
    this.#worker.onmessage = ({ data }: MessageEvent<WorkerResponse>) => this.#onResponse(data);
  }

  #onResponse(response: WorkerResponse): void {
    const pending = this.#pending.get(response.number)!;
    if ('script' in response) {
      void this.#supplyScript(response.script, pending);
      return;
    }
    if ('trace' in response) {
      pending.trace = response.trace;
      pending.onTrace(response.trace);
      return;
    }
    this.#pending.delete(response.number);
    if ('error' in response) pending.reject(new Error(response.error));
    else pending.resolve({ trace: pending.trace!, ...response.analysis });
  }

  /** Simulates a run. `onTrace` receives the trace early, before the analysis is ready. */
  simulate(
    prepared: PreparedRun,
    seed: number,
    onTrace: (trace: Trace) => void = () => {},
  ): Promise<RunView> {
    return this.#request((number) => ({ number, prepared, seed }), onTrace);
  }

  analyzeRecording(recording: ExplainableRun): Promise<RunView> {
    return this.#request((number) => ({ number, told: recording }));
  }

  #request(
    createRequest: (number: number) => WorkerRequest,
    onTrace: (trace: Trace) => void = () => {},
  ): Promise<RunView> {
    const number = this.#nextNumber++;
    const request = createRequest(number);
    return new Promise((resolve, reject) => {
      this.#pending.set(number, {
        request,
        loadedScripts: new Set(),
        trace: null,
        onTrace,
        resolve,
        reject,
      });
      this.#send(request);
    });
  }

  #send(request: WorkerRequest): void {
    this.#worker.postMessage(request);
  }

  /** Loads a script on behalf of the worker, which cannot do so under `file://`, then repeats the request. */
  async #supplyScript(file: string, { request, loadedScripts, reject }: PendingRequest): Promise<void> {
    try {
      if (loadedScripts.has(file))
        throw new Error(`${file} does not match this page. Build or export the lab again.`);
      loadedScripts.add(file);
      this.#send({ script: await loadCode(file) });
      this.#send(request);
    } catch (error) {
      reject(error as Error);
    }
  }
}
