import { isNumeric } from '../../../../models/network/address.ts';
import { resolvesHostnamesOnce } from '../../../domain/deployment/versions.ts';
import { formatExactMs } from '../../../util/text/format.ts';
import { directivePosition, nameOf } from '../lintContext.ts';
import type { StaticRule } from '../rule.ts';

export const namesAndAddressesMixed: StaticRule = {
  id: 'names-and-addresses-mixed',
  severity: 'note',
  when: 'Replicas follow a name, and the Sentinels know the address.',
  costs:
    'With the first INFO after failover-timeout the Sentinels point the replicas at the address, which cuts off their clients once.',
  fix: 'One of the two everywhere.',
  source: 'sentinelRefreshInstanceInfo; S-ROLE-6',
  unplayed: 'harmless',
  find: ({ groups }) =>
    groups.flatMap(({ replicas, monitors }) => {
      const replicaByHostname = replicas.find(
        ({ node }) => node.config.replicaof !== null && !isNumeric(node.config.replicaof.host),
      );
      const monitorByIp = monitors.find(
        ({ sentinel, master }) =>
          !sentinel.node.config.resolveHostnames &&
          (isNumeric(master.host) || resolvesHostnamesOnce(sentinel.node.server)),
      );
      if (replicaByHostname === undefined || monitorByIp === undefined) return [];
      const message = `${nameOf(replicaByHostname)} follows a name, the Sentinels know an address: with the first INFO after ${formatExactMs(monitorByIp.master.failoverTimeoutMs)}, which they ask for every 10 s, they re-point the replicas, and that cuts off their clients once.`;
      return [{ at: directivePosition(replicaByHostname, 'replicaof'), message }];
    }),
};
