/** Browser shim: the page cannot wait for a worker thread, so start scripts run in the synchronous shell. */

import { StartupWorld } from '../../platforms/containers/firstStart/startupWorld.ts';
import type { runScripts as runInThread } from '../../platforms/containers/runScripts.ts';
import { loadShell } from './loadShell.ts';

export const runScripts: typeof runInThread = (containers, starts) =>
  loadShell().runScriptsAtOnce(containers, starts, (network) => new StartupWorld(network));
