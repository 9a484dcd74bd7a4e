/** The first start of all containers of a deployment, if some of them need a shell. */
import { type Container, failedStart, type StartResult } from '../container.ts';
import { startupTrials } from '../startupTrials.ts';
import { findsNewMaster } from './masterDiscovery.ts';
import { hasCompleted } from './podStartup.ts';
import { runStartScript } from './runStartScript.ts';
import { type CreateWorld, type StartingContainer, StartupScheduler } from './startupScheduler.ts';

/** Catches all errors: if the worker thread died, the main thread would keep waiting for it. */
function run(
  container: Container,
  state: StartingContainer,
  scheduler: StartupScheduler,
): Promise<StartResult> {
  return runStartScript(container, state, scheduler).catch(() => failedStart({ why: 'endless' }));
}

/** Maximum restarts of a container that exits because a dependency was not ready. */
const MAX_RESTARTS = 10;

/** The kubelet restarts a container at once, and then whatever it failed on. */
async function startInPod(state: StartingContainer, scheduler: StartupScheduler): Promise<StartResult> {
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

async function startWithRestarts(
  state: StartingContainer,
  scheduler: StartupScheduler,
): Promise<StartResult> {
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

/** Adds what the commands of all scripts have changed. */
function withSentSettings(
  start: StartResult,
  state: StartingContainer,
  { running }: StartupScheduler,
): StartResult {
  const { name } = state.container.placement;
  const servers = start.servers.map((server) => {
    const { sent, config } = state.servers.find(({ started }) => started === server) ?? {};
    if (sent === undefined) return server;
    const { before, senders, isSaved } = sent;
    return {
      ...server,
      sent: { before, after: config!, isOwn: senders.every((each) => each === name), isSaved },
    };
  });
  const configures = running.some(({ sent }) => sent?.senders.includes(name));
  return { ...start, servers, ...(configures && { configures }) };
}

/**
 * `starts` has the results of the containers that need no shell, and null for the others. `report` gets the
 * result of each container so far; a later call may replace it.
 */
export async function startScripts(
  containers: readonly Container[],
  starts: readonly (StartResult | null)[],
  report: (index: number, start: StartResult) => void,
  createWorld: CreateWorld,
): Promise<void> {
  const scheduler = new StartupScheduler(containers, createWorld);
  const results = [...starts];
  await scheduler.startAll(async (state) => {
    const index = scheduler.states.indexOf(state);
    for (const server of starts[index]?.servers ?? []) scheduler.addServer(state, server);
    results[index] ??= await startWithRestarts(state, scheduler);
    if (starts[index] === null) report(index, results[index]);
    return results[index];
  });
  const finished = scheduler.states.map((state, index) => {
    const start = withSentSettings(results[index] ?? failedStart({ why: 'endless' }), state, scheduler);
    const volumes = state.container.pod && starts[index] === null ? { volumes: scheduler.pods.volumes } : {};
    if (starts[index] === null || start.servers.some(({ sent }) => sent))
      report(index, { ...start, ...volumes });
    return start;
  });
  for (const [index, state] of scheduler.states.entries()) {
    // What a pod does at a restart is simulated, so it needs no trials.
    if (starts[index] !== null || state.container.pod !== undefined) continue;
    const runAgain = (container: Container) => scheduler.runAgain(() => run(container, state, scheduler));
    const first = finished[index]!;
    const start = (await findsNewMaster(state, scheduler, runAgain))
      ? { ...first, findsMaster: true }
      : first;
    if (start !== first) report(index, start);
    if (state.container.trialVariables === undefined || start.servers.length === 0) continue;
    const trials = startupTrials(state.container, start);
    let next = trials.next();
    while (!next.done) next = trials.next(await runAgain(next.value));
    report(index, { ...start, trialResults: next.value });
  }
}
