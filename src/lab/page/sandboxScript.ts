/** Access to `sandbox.js`, which is loaded before a sandbox appears. */

import type * as SandboxBundle from '../sandboxBundle.ts';
import { loadScript } from './loadScript.ts';

export const sandboxScript = (): typeof SandboxBundle =>
  (globalThis as unknown as { sentinelsimSandbox: typeof SandboxBundle }).sentinelsimSandbox;

export async function loadSandboxScript(): Promise<void> {
  if (sandboxScript() === undefined) await loadScript('sandbox.js');
}
