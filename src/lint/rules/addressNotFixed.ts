import { isLoopback, isNumeric } from '../../../models/network/address.ts';
import { findRedisDraft } from '../../domain/deployment/deploymentDraft.ts';
import { resolvesHostnamesOnce } from '../../domain/deployment/versions/versions.ts';
import { appearsInFiles, attachFault, hitsFromDiagnostics } from '../hits.ts';
import { directivePosition, groupOfServer, nameOf } from '../lintContext.ts';
import type { SimulatedRule } from '../rule.ts';

export const addressNotFixed: SimulatedRule = {
  id: 'address-not-fixed',
  severity: 'warning',
  when: 'The files use a dynamic Docker IP, or a hostname that is resolved only once.',
  costs: 'After a restart, the address may belong to another container.',
  fix: 'Give each server a fixed IP (ipv4_address), and use it in every config file.',
  repairs: ['fixed-addresses'],
  source: 'createSentinelAddr; address management of Docker',
  find: (context) => {
    const { draft, compose } = context;
    if (compose === null) return [];
    const loadHits = hitsFromDiagnostics(context, 'address-not-fixed');
    const [group] = context.groups;
    const nodes = group === undefined ? [] : [nameOf(group.master)];
    if (loadHits.length > 0) return attachFault(loadHits, { outage: 'moved', group, nodes });
    const addressesOf = (name: string) => [...(compose.origins.get(name)?.instance.addresses.values() ?? [])];
    const lines = [
      ...context.monitorSets.flatMap(({ monitors }) =>
        monitors.map(({ sentinel, master, at }) => ({ from: sentinel, place: master, at })),
      ),
      ...draft.redis.flatMap((replica) => {
        const { replicaof } = replica.node.config;
        return replicaof === null
          ? []
          : [{ from: replica, place: replicaof, at: directivePosition(replica, 'replicaof') }];
      }),
    ];
    for (const { from, place, at } of lines) {
      const { host } = place;
      const to = findRedisDraft(draft, place, from.node.name);
      if (to === undefined || isLoopback(host)) continue;
      const dynamicAddresses = addressesOf(nameOf(to)).filter(({ isFixed }) => !isFixed);
      if (dynamicAddresses.some(({ address }) => address === host) && appearsInFiles(context, host, at)) {
        const message = `${host} is a dynamic IP of ${nameOf(to)}.`;
        const detail = `Docker may assign it to another container at the next start.`;
        return [
          {
            at,
            message,
            detail,
            fault: { outage: 'moved', group: groupOfServer(context, to), nodes: [nameOf(to)] },
          },
        ];
      }
      if (
        dynamicAddresses.length > 0 &&
        !isNumeric(host) &&
        from.node.kind === 'sentinel' &&
        resolvesHostnamesOnce(from.node.server)
      ) {
        const message = `Before Redis 6.2, Sentinel resolves ${host} only once.`;
        const detail = `If the IP of ${nameOf(to)} changes, Sentinel monitors the wrong address.`;
        return [{ at, message, detail, fault: null }];
      }
    }
    return [];
  },
};
