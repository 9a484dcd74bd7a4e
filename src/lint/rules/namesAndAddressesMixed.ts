import { isNumeric } from '../../../models/network/address.ts';
import { masterNamedDifferently } from '../../domain/causes/sentinelCauses.ts';
import { CONTAINER_ADDRESS_ADVICE } from '../../domain/deployment/addressAdvice.ts';
import { resolvesHostnamesOnce } from '../../domain/deployment/versions/versions.ts';
import { formatExactMs } from '../../util/text/format.ts';
import { directivePosition, type LintContext, nameOf, type ReplicationGroup } from '../lintContext.ts';
import { isReplicaRefused } from '../logins.ts';
import { monitorsListingMasterTwice } from '../masterListedTwice.ts';
import type { Hit, StaticRule } from '../rule.ts';
import { possibleMastersOf, requiredReplicas } from '../writeObstacles.ts';

/** Without min-replicas-to-write, one more failover restores writes, and `name-vanishes` reports the rest. */
function findMasterListedTwice(context: LintContext, group: ReplicationGroup): Hit | null {
  const monitor = monitorsListingMasterTwice(context, group).find(
    ({ sentinel }) => sentinel.node.config.resolveHostnames,
  );
  const isFenced = possibleMastersOf(group)
    .slice(1)
    .some((server) => requiredReplicas(server) > 0);
  // Sentinel learns the IP only if the former master rejoins as a replica.
  const canRejoin = group.replicas.some((replica) => !isReplicaRefused(group.master, replica));
  if (monitor === undefined || !isFenced || !canRejoin) return null;
  const name = nameOf(group.master);
  return {
    at: monitor.at,
    message: `After a failover, Sentinel lists ${name} twice, by hostname and by IP.`,
    detail: `The next failover can make it a replica of itself, and min-replicas-to-write then blocks writes.`,
    consequence: 'stops-writes',
    remark: `Better: ${CONTAINER_ADDRESS_ADVICE}`,
    repairs: ['announce-names'],
  };
}

export const namesAndAddressesMixed: StaticRule = {
  id: 'names-and-addresses-mixed',
  severity: 'note',
  when: 'The master is known both by hostname and by IP.',
  costs: 'Sentinel reconfigures the replicas once, or lists a former master twice, which can stop writes.',
  cause: masterNamedDifferently,
  source: 'sentinelRefreshInstanceInfo; S-ROLE-6',
  notSimulated: 'depends-on-the-line',
  find: (context) =>
    context.groups.flatMap((group) => {
      const listedTwice = findMasterListedTwice(context, group);
      if (listedTwice !== null) return [listedTwice];
      const { replicas, monitors } = group;
      const replicaByHostname = replicas.find(
        ({ node }) => node.config.replicaof !== null && !isNumeric(node.config.replicaof.host),
      );
      const monitorByIp = monitors.find(
        ({ sentinel, master }) =>
          !sentinel.node.config.resolveHostnames &&
          (isNumeric(master.host) || resolvesHostnamesOnce(sentinel.node.server)),
      );
      if (replicaByHostname === undefined || monitorByIp === undefined) return [];
      const message = `${nameOf(replicaByHostname)} replicates from a hostname, but Sentinel knows the master by IP.`;
      const detail = `At the first INFO poll (every 10 s) after ${formatExactMs(monitorByIp.master.failoverTimeoutMs)}, Sentinel reconfigures the replica, which disconnects its clients once.`;
      return [{ at: directivePosition(replicaByHostname, 'replicaof'), message, detail }];
    }),
};
