/** Access to `sandbox.js`, which is loaded before a sandbox appears, and to `changes.js`. */

import type * as ChangesBundle from '../changedRun.ts';
import type * as SandboxBundle from '../sandboxBundle.ts';
import { loadScript } from './loadScript.ts';

const loaded = globalThis as {
  sentinelsimSandbox?: typeof SandboxBundle;
  sentinelsimChanges?: typeof ChangesBundle;
};

export const sandboxScript = (): typeof SandboxBundle => loaded.sentinelsimSandbox!;

export async function loadSandboxScript(): Promise<void> {
  if (loaded.sentinelsimSandbox === undefined) await loadScript('sandbox.js');
}

export async function loadChangesScript(): Promise<typeof ChangesBundle> {
  if (loaded.sentinelsimChanges === undefined) await loadScript('changes.js');
  return loaded.sentinelsimChanges!;
}
