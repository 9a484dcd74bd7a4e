/** Emulates the startup of containers to find out which servers they run. */
import { type Container, failedStart, type StartResult, startedServerOf } from './container.ts';
import { resolveInvocation } from './programs.ts';
import { runScripts } from './runScripts.ts';
import { startAsMainProcess } from './startedConfig.ts';
import { startupTrials } from './startupTrials.ts';

/** Starts a container without a shell. Null if it needs one. */
function startWithoutShell(container: Container): StartResult | null {
  // The scripts of a pod's other containers may write its files.
  if (container.build.length > 0 || (container.pod?.mounts.length ?? 0) > 0) return null;
  const step = resolveInvocation(container, container.call);
  if (step.do === 'fail') return failedStart(step.failure);
  return step.do === 'script' ? null : startAsMainProcess(startedServerOf(step.call, container.files));
}

function withTrialResults(container: Container, first: StartResult): StartResult {
  if (container.trialVariables === undefined || first.servers.length === 0) return first;
  const trials = startupTrials(container, first);
  let next = trials.next();
  while (!next.done) next = trials.next(startWithoutShell(next.value));
  return { ...first, trialResults: next.value };
}

/** Starts the containers and returns their results in the same order. */
export function startContainers(containers: readonly Container[]): readonly StartResult[] {
  const starts = containers.map((container): StartResult | null => {
    const start = startWithoutShell(container);
    return start === null ? null : withTrialResults(container, start);
  });
  return starts.every((start) => start !== null) ? starts : runScripts(containers, starts);
}
