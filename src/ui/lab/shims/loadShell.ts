/** Shim for the synchronous shell, which is in `shell.js`. */
import type * as Shell from '../../../containers/live/shellBundle.ts';
import { requireBundle } from './lazyBundle.ts';

export const loadShell = () => requireBundle<typeof Shell>('sentinelsimShell', 'shell.js');
