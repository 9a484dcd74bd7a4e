import { formatList } from '../../../util/text/format.ts';
import { faultRelyingOnSentinels } from '../findingFault.ts';
import { nameOf } from '../lintContext.ts';
import { loginAsSentinel } from '../logins.ts';
import type { SimulatedRule } from '../rule.ts';

export const missingAuthPass: SimulatedRule = {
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
        (monitor) => monitor.master.authPass === '' && loginAsSentinel(monitor, master.node) === null,
      );
      if (lockedOut.length === 0) return [];
      const sentinelNames = formatList(lockedOut.map(({ sentinel }) => nameOf(sentinel)));
      const isAll = lockedOut.length === monitors.length;
      const isOne = lockedOut.length === 1;
      const effect = `${isOne ? 'it takes' : 'they take'} the master for dead${isAll ? ', and nobody replaces it' : ''}`;
      const message = `${nameOf(master)} asks for a password, and ${sentinelNames} ${isOne ? 'has' : 'have'} no auth-pass: ${effect}.`;
      return [
        {
          at: lockedOut[0]!.at,
          severity: isAll ? 'error' : 'warning',
          message,
          fault: faultRelyingOnSentinels(
            group,
            lockedOut.map(({ sentinel }) => nameOf(sentinel)),
          ),
        },
      ];
    }),
};
