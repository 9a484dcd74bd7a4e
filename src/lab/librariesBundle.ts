/**
 * Entry point of `libraries.js`, which few runs need: client libraries with their advice, HAProxy, and the reasons
 * for a failover that did not happen.
 */

export { findLibrary, libraryBehaviour } from '../../models/client/libraries/index.ts';
export { PROFILES } from '../domain/clients/profiles.ts';
export { proxiesValue } from '../domain/haproxy/formatConfig.ts';
export { isAttemptInProgress, obstacleOf } from '../explain/failoverObstacle.ts';
export { sentinelLoginFinding } from '../explain/sentinelLoginFinding.ts';
export {
  addRightsText,
  canCoordinateFailover,
  missingFailoverRights,
} from '../lint/failoverRights.ts';
export { proxyPrograms } from '../simulation/run/proxies.ts';
