import { nameOf, sentinelOptionPosition } from '../lintContext.ts';
import { findUnrestrictedSentinel, SENTINEL_ACL_RULES } from '../logins.ts';
import type { StaticRule } from '../rule.ts';

export const aclTooWide: StaticRule = {
  id: 'acl-too-wide',
  severity: 'note',
  when: 'The Sentinels log in as a user who may do everything, though there are users with rules of their own.',
  costs: 'Who has their password has all data.',
  fix: 'A user for the Sentinels with the rules that they need.',
  source: 'What a Sentinel sends to servers: sentinelSendPeriodicCommands, sentinelSendSlaveOf',
  unplayed: 'needs-an-intruder',
  find: ({ groups }) =>
    groups.flatMap((group) => {
      const monitor = findUnrestrictedSentinel(group);
      if (monitor === undefined) return [];
      const message = `${nameOf(monitor.sentinel)} may do everything at ${nameOf(group.master)}, and needs little of it.`;
      return [
        {
          at: sentinelOptionPosition(monitor, 'auth-user'),
          message,
          fix: `a user with the rules: ${SENTINEL_ACL_RULES}`,
        },
      ];
    }),
};
