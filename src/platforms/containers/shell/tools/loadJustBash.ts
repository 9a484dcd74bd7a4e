import { createRequire } from 'node:module';
import { fileURLToPath } from 'node:url';
import type { Bash } from 'just-bash/browser';
import { distFile } from '../../../../util/distFile.ts';

/** What just-bash gets in place of the globals, so that one build serves the synchronous shell and the other. */
interface ShellGlobals {
  readonly Promise: PromiseConstructor;
  unixTimeMs(): number;
  elapsedMs(): number;
  random(): number;
  digest(algorithm: string, data: ArrayBuffer): Promise<ArrayBuffer>;
}

export type CreateJustBash = (globals: ShellGlobals) => { readonly Bash: typeof Bash };

/** The synchronous shell has its own version of this function (`live/isolatedGlobals.ts`). */
export function loadJustBash(): CreateJustBash {
  return createRequire(import.meta.url)(fileURLToPath(distFile('justBash.cjs')));
}
