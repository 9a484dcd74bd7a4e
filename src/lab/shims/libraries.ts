/** Shim for the modules in `libraries.js`, which is loaded only if a run uses one of them. */
import type * as Libraries from '../librariesBundle.ts';
import { lazyTable, requireBundle } from './lazyBundle.ts';

const bundle = () => requireBundle<typeof Libraries>('sentinelsimLibraries', 'libraries.js');

export const findLibrary: typeof Libraries.findLibrary = (like) => bundle().findLibrary(like);
export const PROFILES = lazyTable(() => bundle().PROFILES);
export const libraryBehaviour = lazyTable(() => bundle().libraryBehaviour);
export const proxyPrograms: typeof Libraries.proxyPrograms = (...args) => bundle().proxyPrograms(...args);
export const proxiesValue: typeof Libraries.proxiesValue = (proxies) => bundle().proxiesValue(proxies);
export const obstacleOf: typeof Libraries.obstacleOf = (context) => bundle().obstacleOf(context);
export const isAttemptInProgress: typeof Libraries.isAttemptInProgress = (...args) =>
  bundle().isAttemptInProgress(...args);
export const sentinelLoginFinding: typeof Libraries.sentinelLoginFinding = (...args) =>
  bundle().sentinelLoginFinding(...args);
export const addRightsText: typeof Libraries.addRightsText = (...args) => bundle().addRightsText(...args);
export const canCoordinateFailover: typeof Libraries.canCoordinateFailover = (...args) =>
  bundle().canCoordinateFailover(...args);
export const missingFailoverRights: typeof Libraries.missingFailoverRights = (...args) =>
  bundle().missingFailoverRights(...args);
