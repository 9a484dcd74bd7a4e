/**
 * Computes how many Sentinels can query each other, given their `bind` and protected-mode settings
 * (S-CONF-4).
 */
import { isProtected, listensLocally } from '../../../models/acl/remoteAccess.ts';
import { nodesOnSameMachine } from './addressResolution.ts';
import type { SentinelNode, Wiring } from './deployment.ts';

/**
 * Upper bound on the Sentinels that can agree that a master is down: one Sentinel plus all that accept its
 * connections.
 */
export function maxAgreeingSentinels(sentinels: readonly SentinelNode[], wiring: Wiring): number {
  const acceptsRemoteClients = ({ config }: SentinelNode) =>
    !listensLocally(config) && !isProtected(config, config);
  const counts = sentinels.map(({ name }) => {
    const colocated = nodesOnSameMachine(name, wiring);
    return sentinels.filter((other) => acceptsRemoteClients(other) || colocated.includes(other.name)).length;
  });
  return Math.max(0, ...counts);
}
