import { createRequire } from 'node:module';
import { fileURLToPath } from 'node:url';
import { distFile } from '../../../util/distFile.ts';
import { loadJustBash } from '../shell/tools/loadJustBash.ts';
import type * as LiveShell from './shellBundle.ts';

let shell: typeof LiveShell | undefined;

/** Loads the bundle of `shellBundle.ts` at the first call. */
export function loadShell(): typeof LiveShell {
  shell ??= createRequire(import.meta.url)(fileURLToPath(distFile('liveShell.cjs'))) as typeof LiveShell;
  shell.dependencies.loadJustBash = loadJustBash;
  return shell;
}
