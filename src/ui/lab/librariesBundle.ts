/** Entry point of `libraries.js`: client libraries with their advice, and HAProxy, loaded only if a run uses one. */

export { findLibrary, libraryBehaviour } from '../../../models/client/libraries/index.ts';
export { PROFILES } from '../../domain/clients/profiles.ts';
export { proxiesValue } from '../../domain/haproxy/formatConfig.ts';
export { proxyPrograms } from '../../simulation/run/proxies.ts';
