import { isLoopback } from '../../../models/network/address.ts';
import { findLocalOnlySentinels, findLoopbackFirst } from '../reachability.ts';
import type { SimulatedRule } from '../rule.ts';

export const sentinelsClosed: SimulatedRule = {
  id: 'sentinels-closed',
  severity: 'warning',
  when: 'A Sentinel binds to 127.0.0.1, or is in protected mode without a password.',
  costs: 'Other Sentinels and clients cannot reach it.',
  fix: 'Set protected-mode no and remove bind in every sentinel.conf.',
  source: 'clientAcceptHandler; S-CONF-4',
  find: (context) => [
    ...context.monitorSets.flatMap((monitorSet) => findLocalOnlySentinels(context, monitorSet)),
    ...context.draft.sentinels
      .filter(
        ({ node }) =>
          (node.server?.version[0] ?? 7) < 7 && node.config.masters.some(({ host }) => !isLoopback(host)),
      )
      .flatMap(findLoopbackFirst),
  ],
};
