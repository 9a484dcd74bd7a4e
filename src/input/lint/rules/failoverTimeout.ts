import { setting } from '../../../util/text/numbers.ts';
import { setFor } from '../edits.ts';
import type { PlayedRule } from '../rule.ts';
import { groupOf, settingOf } from '../site.ts';

/** How often the leader asks the new master for its role: who waits less gives up in between. */
const SHORT_MS = 1000;

export const failoverTimeout: PlayedRule = {
  id: 'failover-timeout',
  severity: 'warning',
  when: 'failover-timeout is below 1 s, or a minute and more; the default is 3 minutes.',
  costs:
    'Too short: the leader gives up before it has seen the promotion. Too long: after a failed attempt the next one starts only after twice this time.',
  mend: 'sentinel failover-timeout <master> 20000',
  source: 'sentinelFailoverWaitPromotion, sentinelStartFailoverIfNeeded; S-START-2',
  find: (site) =>
    site.watches.flatMap(({ name, watchers }) => {
      const found = watchers.find(
        ({ master }) => master.failoverTimeoutMs < SHORT_MS || master.failoverTimeoutMs >= 60_000,
      );
      if (found === undefined) return [];
      const { failoverTimeoutMs } = found.master;
      return [
        {
          at: settingOf(found, 'failover-timeout'),
          message:
            failoverTimeoutMs < SHORT_MS
              ? `After ${setting(failoverTimeoutMs)} the leader gives up, often before it has seen that ${name} has a new master.`
              : `When an attempt to replace ${name} fails, the next one starts ${setting(2 * failoverTimeoutMs)} later.`,
          mend: `sentinel failover-timeout ${name} 20000`,
          // What is too long costs nothing while the first attempt succeeds.
          fault: {
            outage: failoverTimeoutMs < SHORT_MS ? 'death' : 'late-replicas',
            group: groupOf(site, found),
          },
          edits: watchers.flatMap((watcher) => setFor(watcher, 'failover-timeout', 20_000)),
        },
      ];
    }),
};
