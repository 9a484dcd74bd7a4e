import { list } from '../../../util/text/numbers.ts';
import { agreedBy } from '../fault.ts';
import { enterAsSentinel } from '../logins.ts';
import type { PlayedRule } from '../rule.ts';
import { nameOf } from '../site.ts';

export const missingAuthPass: PlayedRule = {
  id: 'missing-auth-pass',
  severity: 'error',
  when: 'The nodes ask for a password, and the Sentinels have none.',
  costs: 'They see a healthy master as down, learn of no replica, and replace nobody.',
  fix: 'sentinel auth-pass <master> <password>, and auth-user where the users have names.',
  source: 'sentinelSendAuthIfNeeded; S-LINK-12',
  find: ({ groups }) =>
    groups.flatMap((group) => {
      const { master, monitors } = group;
      const lockedOut = monitors.filter(
        (monitor) => monitor.master.authPass === '' && enterAsSentinel(monitor, master.node) === null,
      );
      if (lockedOut.length === 0) return [];
      const sentinelNames = list(lockedOut.map(({ sentinel }) => nameOf(sentinel)));
      const isAll = lockedOut.length === monitors.length;
      const isOne = lockedOut.length === 1;
      const effect = `${isOne ? 'it takes' : 'they take'} the master for dead${isAll ? ', and nobody replaces it' : ''}`;
      const message = `${nameOf(master)} asks for a password, and ${sentinelNames} ${isOne ? 'has' : 'have'} no auth-pass: ${effect}.`;
      return [
        {
          at: lockedOut[0]!.at,
          severity: isAll ? 'error' : 'warning',
          message,
          fault: agreedBy(
            group,
            lockedOut.map(({ sentinel }) => nameOf(sentinel)),
          ),
        },
      ];
    }),
};
