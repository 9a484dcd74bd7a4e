import { sentinelPassword } from '../../domain/causes/accessCauses.ts';
import { formatList } from '../../util/text/format.ts';
import { faultRelyingOnSentinels } from '../findingFault.ts';
import { nameOf, serversOf } from '../lintContext.ts';
import { loginAsSentinel, sentinelCorrectionOf } from '../logins.ts';
import type { SimulatedRule } from '../rule.ts';
import { allLinksOf } from '../writeObstacles.ts';

export const missingAuthPass: SimulatedRule = {
  id: 'missing-auth-pass',
  severity: 'warning',
  when: 'The master requires a password, and Sentinel has none.',
  costs: 'Sentinel marks a healthy master as down and cannot fail over.',
  cause: sentinelPassword,
  repairs: ['auth-pass'],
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
      const effect = `${isOne ? 'It marks' : 'They mark'} the master as down${isAll ? ', and no failover is possible' : ''}`;
      const message = `${nameOf(master)} requires a password, but ${sentinelNames} ${isOne ? 'has' : 'have'} no auth-pass.`;
      const detail = `${effect}.`;
      return [
        {
          at: lockedOut[0]!.at,
          consequence: { breaks: allLinksOf(lockedOut.map(({ sentinel }) => nameOf(sentinel))) },
          message,
          detail,
          denial: sentinelCorrectionOf(monitors, serversOf(group))?.denial,
          fault: faultRelyingOnSentinels(
            group,
            lockedOut.map(({ sentinel }) => nameOf(sentinel)),
          ),
        },
      ];
    }),
};
