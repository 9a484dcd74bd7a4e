/** Shim for the synchronous shell, which is in `shell.js`. */
import type * as Shell from '../../platforms/containers/live/shellBundle.ts';
import { requireBundle } from './lazyBundle.ts';

export function loadShell(): typeof Shell {
  const shell = requireBundle<typeof Shell>('sentinelsimShell', 'shell.js');
  shell.dependencies.loadJustBash = () => requireBundle('sentinelsimJustBash', 'just-bash.js');
  return shell;
}
