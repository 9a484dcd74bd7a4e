/** Whether the time that a failed DNS lookup takes can matter to a deployment. */
import { isNumeric } from '../../../models/network/address.ts';
import type { Deployment } from './deployment.ts';

/** True if a Sentinel looks up a hostname that stops resolving while its node is down. */
export function dependsOnFailedLookups(deployment: Deployment): boolean {
  const { containers, keepsNames = false, kubernetes } = deployment;
  return (kubernetes !== undefined || (containers && !keepsNames)) && resolvesHostnames(deployment);
}

/**
 * True if a Sentinel resolves a hostname: that of a monitored master, or the master host in a replica's INFO.
 */
function resolvesHostnames({ redis, sentinels }: Deployment): boolean {
  const isHostname = (host: string | undefined) => host !== undefined && !isNumeric(host);
  const replicatesByHostname = redis.some(({ config }) => isHostname(config.replicaof?.host));
  return sentinels.some(
    ({ config }) =>
      config.resolveHostnames &&
      (replicatesByHostname || config.masters.some(({ host }) => isHostname(host))),
  );
}
