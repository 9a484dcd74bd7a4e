import { findMissingPermissions } from '../logins.ts';
import { findRenamedCommands } from '../renamedCommands.ts';
import type { SimulatedRule } from '../rule.ts';

export const commandRenamed: SimulatedRule = {
  id: 'command-renamed',
  severity: 'error',
  when: 'A command that Sentinels need has another name on the nodes, or their user may not run it.',
  costs: 'They promote nobody.',
  fix: 'sentinel rename-command <master> <command> <its name there>, or the missing rules of the user.',
  source: 'sentinelInstanceMapCommand; R-NAME-2',
  find: ({ groups }) =>
    groups.flatMap((group) =>
      [...findRenamedCommands(group), ...findMissingPermissions(group)].map((hit) => ({
        ...hit,
        fault: { outage: 'no-failover', group } as const,
      })),
    ),
};
