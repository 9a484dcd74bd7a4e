/**
 * Entry point of `libraries.js`, which few runs need: client libraries with their advice, HAProxy, and the texts
 * for setups that can never fail over.
 */

export { findLibrary, libraryBehaviour } from '../../../models/client/libraries/index.ts';
export { causeOfBlocker, describePermanentBlocker } from '../../analysis/explain/permanentBlockerTexts.ts';
export { PROFILES } from '../../domain/clients/profiles.ts';
export { proxiesValue } from '../../domain/haproxy/formatConfig.ts';
export { proxyPrograms } from '../../simulation/run/proxies.ts';
