/**
 * Shim for the client library models and profiles, and for HAProxy. Forwards to `libraries.js`, which is loaded only if a run uses
 * one of them.
 */
import type * as Libraries from '../librariesBundle.ts';
import { lazyTable, requireBundle } from './lazyBundle.ts';

const bundle = () => requireBundle<typeof Libraries>('sentinelsimLibraries', 'libraries.js');

export const findLibrary: typeof Libraries.findLibrary = (like) => bundle().findLibrary(like);
export const PROFILES = lazyTable(() => bundle().PROFILES);
export const libraryBehaviour = lazyTable(() => bundle().libraryBehaviour);
export const proxyPrograms: typeof Libraries.proxyPrograms = (...args) => bundle().proxyPrograms(...args);
export const proxiesValue: typeof Libraries.proxiesValue = (proxies) => bundle().proxiesValue(proxies);
