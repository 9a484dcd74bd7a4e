/**
 * The entry point of the synchronous shell (scripts/build/bundle/shell.ts). The bundle has no native promises, so a
 * script can be run to its next request without returning to the event loop.
 */
import { type Container, failedStart, type StartResult } from '../container.ts';
import { startScripts } from '../firstStart/startScripts.ts';
import type { CreateWorld } from '../firstStart/startupScheduler.ts';
import type { ScriptStart } from '../scriptSteps.ts';
import { isolation, runPromises } from './isolatedGlobals.ts';
import { LiveScript } from './liveScript.ts';
import type { RunningScript } from './stepCache.ts';

export { dependencies } from './isolatedGlobals.ts';

export function startScript(start: ScriptStart): RunningScript {
  return new LiveScript(start);
}

/** The same as `runScripts`, for the lab, which has no worker thread to wait for. */
export function runScriptsAtOnce(
  containers: readonly Container[],
  starts: readonly (StartResult | null)[],
  createWorld: CreateWorld,
): readonly StartResult[] {
  Object.assign(isolation, { elapsedUs: () => 0, random: () => 0.5 });
  const all = [...starts];
  void startScripts(
    containers,
    starts,
    (index, start) => {
      all[index] = start;
    },
    createWorld,
  );
  runPromises();
  return all.map((start) => start ?? failedStart({ why: 'endless' }));
}
