/**
 * Shim for the client library models. Forwards to `libraries.js`, which is loaded only if a run uses such a
 * client.
 */
import type * as Libraries from '../../../../models/client/libraries/index.ts';
import { lazyTable, requireBundle } from './lazyBundle.ts';

const bundle = () => requireBundle<typeof Libraries>('sentinelsimLibraries', 'libraries.js');

export const findLibrary: typeof Libraries.findLibrary = (like) => bundle().findLibrary(like);
export const libraryBehaviour = lazyTable(() => bundle().libraryBehaviour);
