/** The first start of all containers of a deployment, if some of them need a shell. */
import { type Container, failedStart, type StartResult } from '../container.ts';
import { startupTrials } from '../startupTrials.ts';
import { findsNewMaster } from './masterDiscovery.ts';
import { hasCompleted } from './podStartup.ts';
import { runStartScript } from './runStartScript.ts';
import { type ContainerState, StartupScheduler } from './startupScheduler.ts';

/** Catches all errors: if the worker thread died, the main thread would keep waiting for it. */
function run(container: Container, state: ContainerState, scheduler: StartupScheduler): Promise<StartResult> {
  return runStartScript(container, state, scheduler).catch(() => failedStart({ why: 'endless' }));
}

/** Maximum restarts of a container that exits because a dependency was not ready. */
const MAX_RESTARTS = 10;

/** The kubelet restarts a container at once, and then whatever it failed on. */
async function startInPod(state: ContainerState, scheduler: StartupScheduler): Promise<StartResult> {
  const { container } = state;
  let start = await run(container, state, scheduler);
  for (let restarts = 0; restarts < MAX_RESTARTS; restarts++) {
    const { failure, servers } = start;
    // A server whose configuration is invalid exits at once.
    const hasFailed = failure === null ? state.servers.length < servers.length : failure.why === 'ended';
    if (!hasFailed || (container.pod!.isInit && hasCompleted({ container, failure }))) break;
    if (restarts > 0 && !(await scheduler.waitForNewServer())) break;
    scheduler.pods.discardLayer(container);
    start = await run(container, state, scheduler);
  }
  return start;
}

async function startWithRestarts(state: ContainerState, scheduler: StartupScheduler): Promise<StartResult> {
  const { container } = state;
  if (container.pod !== undefined) return startInPod(state, scheduler);
  let start = await run(container, state, scheduler);
  for (let restarts = 0; restarts < MAX_RESTARTS; restarts++) {
    const { failure } = start;
    const failedOnDependency =
      failure?.why === 'ended' && failure.status !== 0 && failure.awaited !== undefined;
    if (!failedOnDependency || !container.placement.isRestarted || !(await scheduler.waitForNewServer()))
      break;
    start = await run(container, state, scheduler);
  }
  return start;
}

/**
 * `starts` has the results of the containers that need no shell, and null for the others. `report` gets the
 * result of each of those so far; a later call may replace it.
 */
export async function startScripts(
  containers: readonly Container[],
  starts: readonly (StartResult | null)[],
  report: (index: number, start: StartResult) => void,
): Promise<void> {
  const scheduler = new StartupScheduler(containers);
  const scripted = new Map<ContainerState, StartResult>();
  await scheduler.startAll(async (state) => {
    const index = scheduler.states.indexOf(state);
    const known = starts[index]!;
    if (known !== null) {
      for (const server of known.servers) scheduler.addServer(state, server);
      return known;
    }
    const start = await startWithRestarts(state, scheduler);
    scripted.set(state, start);
    report(index, start);
    return start;
  });
  for (const [state, first] of scripted) {
    // What a pod does at a restart is simulated, so it needs no trials.
    if (state.container.pod !== undefined) {
      report(scheduler.states.indexOf(state), { ...first, volumes: scheduler.pods.volumes });
      continue;
    }
    const start = (await findsNewMaster(state, scheduler, (container) => run(container, state, scheduler)))
      ? { ...first, findsMaster: true }
      : first;
    if (start !== first) report(scheduler.states.indexOf(state), start);
    if (state.container.trialVariables === undefined || start.servers.length === 0) continue;
    const trials = startupTrials(state.container, start);
    let next = trials.next();
    while (!next.done) next = trials.next(await run(next.value, state, scheduler));
    report(scheduler.states.indexOf(state), { ...start, trialResults: next.value });
  }
}
