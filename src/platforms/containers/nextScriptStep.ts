/** The shell of a running simulation. One cache serves all simulations of a process. */
import { loadShell } from './live/loadShell.ts';
import { plainScriptOf } from './live/plainCommands.ts';
import { cachedSteps } from './live/stepCache.ts';
import type { NextScriptStep } from './scriptSteps.ts';

export const nextScriptStep: NextScriptStep = cachedSteps(
  (start) => plainScriptOf(start) ?? loadShell().startScript(start),
);
