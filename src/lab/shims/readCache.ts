/** Browser shim: the page loads its files once, so it keeps nothing. */
import type { createReadCache as createInNode } from '../../util/readCache.ts';

export const createReadCache: typeof createInNode = () => (_inputs, load) => load();
