/** The worker thread that runs container start scripts while the main thread blocks. */
import { type MessagePort, workerData } from 'node:worker_threads';
import { setFileOverrides } from '../../util/parsing/readFiles.ts';
import { type Container, failedStart, type StartResult } from '../container.ts';
import { startupTrials } from '../startupTrials.ts';
import { findsNewMaster } from './masterDiscovery.ts';
import { hasCompleted } from './podStartup.ts';
import { runStartScript } from './runStartScript.ts';
import { type ContainerState, StartupScheduler } from './startupScheduler.ts';

/** The worker's input. */
export interface ScriptWorkerInput {
  readonly containers: readonly Container[];
  /** Results of the containers that start without a shell; null for the others. */
  readonly starts: readonly (StartResult | null)[];
  readonly port: MessagePort;
  /**
   * Counters shared with the main thread: index 0 counts posted results, index 1 counts the main thread's
   * liveness pings that the worker has answered.
   */
  readonly counters: Int32Array;
  /** The main thread's in-memory file contents, by path, which take precedence over the files on disk. */
  readonly texts: ReadonlyMap<string, string>;
}

/**
 * A container's start result so far, by index; a later message may replace it. Null signals that the worker
 * is done.
 */
export type ScriptWorkerMessage = { readonly index: number; readonly start: StartResult } | null;

// Keep runs deterministic: they must depend only on the files.
Math.random = () => 0.5;

const { containers, starts, port, counters, texts } = workerData as ScriptWorkerInput;
setFileOverrides(texts);
port.on('message', () => Atomics.add(counters, 1, 1));

function post(message: ScriptWorkerMessage): void {
  port.postMessage(message);
  Atomics.add(counters, 0, 1);
  Atomics.notify(counters, 0);
}

const scheduler = new StartupScheduler(containers);
// Catch all errors: if the worker died, the main thread would keep waiting for it.
const run = (container: Container, state: ContainerState) =>
  runStartScript(container, state, scheduler).catch((): StartResult => failedStart({ why: 'endless' }));

/** Maximum restarts of a container that exits because a dependency was not ready. */
const MAX_RESTARTS = 10;

/** The kubelet restarts a container at once, and then whatever it failed on. */
async function startInPod(state: ContainerState): Promise<StartResult> {
  const { container } = state;
  let start = await run(container, state);
  for (let restarts = 0; restarts < MAX_RESTARTS; restarts++) {
    const { failure, servers } = start;
    // A server whose configuration is invalid exits at once.
    const hasFailed = failure === null ? state.servers.length < servers.length : failure.why === 'ended';
    if (!hasFailed || (container.pod!.isInit && hasCompleted({ container, failure }))) break;
    if (restarts > 0 && !(await scheduler.waitForNewServer())) break;
    scheduler.pods.discardLayer(container);
    start = await run(container, state);
  }
  return start;
}

async function startWithRestarts(state: ContainerState): Promise<StartResult> {
  const { container } = state;
  if (container.pod !== undefined) return startInPod(state);
  let start = await run(container, state);
  for (let restarts = 0; restarts < MAX_RESTARTS; restarts++) {
    const { failure } = start;
    const failedOnDependency =
      failure?.why === 'ended' && failure.status !== 0 && failure.awaited !== undefined;
    if (!failedOnDependency || !container.placement.isRestarted || !(await scheduler.waitForNewServer()))
      break;
    start = await run(container, state);
  }
  return start;
}

const scripted = new Map<ContainerState, StartResult>();
await scheduler.startAll(async (state) => {
  const index = scheduler.states.indexOf(state);
  const known = starts[index]!;
  if (known !== null) {
    for (const server of known.servers) scheduler.addServer(state, server);
    return known;
  }
  const start = await startWithRestarts(state);
  scripted.set(state, start);
  post({ index, start });
  return start;
});
for (const [state, first] of scripted) {
  // What a pod does at a restart is simulated, so it needs no trials.
  if (state.container.pod !== undefined) {
    post({ index: scheduler.states.indexOf(state), start: { ...first, volumes: scheduler.pods.volumes } });
    continue;
  }
  const start = (await findsNewMaster(state, scheduler, run)) ? { ...first, findsMaster: true } : first;
  if (start !== first) post({ index: scheduler.states.indexOf(state), start });
  if (state.container.trialVariables === undefined || start.servers.length === 0) continue;
  const trials = startupTrials(state.container, start);
  let next = trials.next();
  while (!next.done) next = trials.next(await run(next.value, state));
  post({ index: scheduler.states.indexOf(state), start: { ...start, trialResults: next.value } });
}
post(null);
