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
  mend: 'sentinel auth-pass <master> <password>, and auth-user where the users have names.',
  source: 'sentinelSendAuthIfNeeded; S-LINK-12',
  find: ({ groups }) =>
    groups.flatMap((group) => {
      const { master, watchers } = group;
      const closed = watchers.filter(
        (watcher) => watcher.master.authPass === '' && enterAsSentinel(watcher, master.node) === null,
      );
      if (closed.length === 0) return [];
      const who = list(closed.map(({ sentinel }) => nameOf(sentinel)));
      const isAll = closed.length === watchers.length;
      const isOne = closed.length === 1;
      const then = `${isOne ? 'it takes' : 'they take'} the master for dead${isAll ? ', and nobody replaces it' : ''}`;
      const message = `${nameOf(master)} asks for a password, and ${who} ${isOne ? 'has' : 'have'} no auth-pass: ${then}.`;
      return [
        {
          at: closed[0]!.at,
          severity: isAll ? 'error' : 'warning',
          message,
          fault: agreedBy(
            group,
            closed.map(({ sentinel }) => nameOf(sentinel)),
          ),
        },
      ];
    }),
};
