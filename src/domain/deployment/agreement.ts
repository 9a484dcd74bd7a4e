/** Which Sentinels can ask each other, by their own configurations (S-CONF-4). */
import { isProtected, listensLocally } from '../../../models/acl/door.ts';
import type { SentinelNode, Wiring } from './deployment.ts';
import { nodesBeside } from './whereabouts.ts';

/** How many can agree at most, whatever happens: one, and all that let it in. */
export function mostInAgreement(sentinels: readonly SentinelNode[], wiring: Wiring): number {
  const isOpen = ({ config }: SentinelNode) => !listensLocally(config) && !isProtected(config, config);
  const agreeing = sentinels.map(({ name }) => {
    const beside = nodesBeside(name, wiring);
    return sentinels.filter((other) => isOpen(other) || beside.includes(other.name)).length;
  });
  return Math.max(0, ...agreeing);
}
