import { findUnrestrictedSentinel, sentinelAclRules } from '../aclRights.ts';
import { nameOf, sentinelOptionPosition } from '../lintContext.ts';
import type { StaticRule } from '../rule.ts';

export const aclTooWide: StaticRule = {
  id: 'acl-too-wide',
  severity: 'note',
  when: 'Named ACL users exist, but Sentinel logs in with full permissions.',
  costs: "Sentinel's password gives access to all data.",
  fix: 'Create a restricted ACL user for Sentinel.',
  source: 'What a Sentinel sends to servers: sentinelSendPeriodicCommands, sentinelSendSlaveOf',
  notSimulated: 'needs-attacker',
  find: ({ groups }) =>
    groups.flatMap((group) => {
      const monitor = findUnrestrictedSentinel(group);
      if (monitor === undefined) return [];
      const message = `${nameOf(monitor.sentinel)} has full permissions on ${nameOf(group.master)}, but needs only a few commands.`;
      return [
        {
          at: sentinelOptionPosition(monitor, 'auth-user'),
          message,
          fix: `Give Sentinel its own ACL user with these rules: ${sentinelAclRules(monitor.sentinel.node)}`,
        },
      ];
    }),
};
