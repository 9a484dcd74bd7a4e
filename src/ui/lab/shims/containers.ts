/** Shim for the container runtime. Forwards to `containers.js`, which is loaded only if containers run commands. */
import type * as Containers from '../../../simulation/containers/containerSupport.ts';
import { requireBundle } from './lazyBundle.ts';

const bundle = () => requireBundle<typeof Containers>('sentinelsimContainers', 'containers.js');

export const addRuntime: typeof Containers.addRuntime = (...args) => bundle().addRuntime(...args);
export const containerPrograms: typeof Containers.containerPrograms = (...args) =>
  bundle().containerPrograms(...args);
