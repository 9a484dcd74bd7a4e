import {
  peerRights,
  renamedCommand,
  replicaRights,
  sentinelRights,
} from '../../domain/causes/accessCauses.ts';
import { findMissingPeerPermissions, findMissingPermissions } from '../aclRights.ts';
import { findRenamedCommands } from '../renamedCommands.ts';
import type { SimulatedRule } from '../rule.ts';

export const commandRenamed: SimulatedRule = {
  id: 'command-renamed',
  severity: 'error',
  when: 'A command that Sentinel or a replica needs is renamed, or denied by an ACL.',
  costs: 'Failover or replication can fail.',
  causes: [renamedCommand, sentinelRights, replicaRights, peerRights],
  source: 'sentinelInstanceMapCommand; R-NAME-2',
  find: ({ groups }) =>
    groups.flatMap((group) =>
      [
        ...findRenamedCommands(group),
        ...findMissingPermissions(group),
        ...findMissingPeerPermissions(group).map((hit) => ({ ...hit, cause: peerRights })),
      ].map((hit) => ({
        fault: { outage: 'no-failover', group } as const,
        ...hit,
      })),
    ),
};
