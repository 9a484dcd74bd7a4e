/** Emulates the startup of containers to find out which servers they run. */
import { type Container, failed, type Start, serverOf } from './container.ts';
import { follow } from './programs.ts';
import { runScripts } from './runScripts.ts';
import { startAlone } from './startedConfig.ts';
import { trialsOf } from './trials.ts';

/** Starts a container without a shell. Null if it needs one. */
function startWithoutShell(container: Container): Start | null {
  if (container.build.length > 0) return null;
  const step = follow(container, container.call);
  if (step.do === 'fail') return failed(step.failure);
  return step.do === 'script' ? null : startAlone(serverOf(step.call, container.files));
}

function withTrialResults(container: Container, first: Start): Start {
  if (container.trialVariables === undefined || first.servers.length === 0) return first;
  const trials = trialsOf(container, first);
  let next = trials.next();
  while (!next.done) next = trials.next(startWithoutShell(next.value));
  return { ...first, trialResults: next.value };
}

/** Starts the containers and returns their results in the same order. */
export function startContainers(containers: readonly Container[]): readonly Start[] {
  const starts = containers.map((container): Start | null => {
    const start = startWithoutShell(container);
    return start === null ? null : withTrialResults(container, start);
  });
  return starts.every((start) => start !== null) ? starts : runScripts(containers, starts);
}
