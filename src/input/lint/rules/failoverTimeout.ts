import { setting } from '../../../util/text/numbers.ts';
import { setFor } from '../edits.ts';
import type { PlayedRule } from '../rule.ts';
import { groupOf, settingOf } from '../site.ts';

/**
 * Interval at which the leader polls the promoted replica's role. With a shorter timeout it gives up between
 * two polls.
 */
const MIN_TIMEOUT_MS = 1000;

export const failoverTimeout: PlayedRule = {
  id: 'failover-timeout',
  severity: 'warning',
  when: 'failover-timeout is below 1 s, or a minute and more; the default is 3 minutes.',
  costs:
    'Too short: the leader gives up before it has seen the promotion. Too long: after a failed attempt the next one starts only after twice this time.',
  fix: 'sentinel failover-timeout <master> 20000',
  source: 'sentinelFailoverWaitPromotion, sentinelStartFailoverIfNeeded; S-START-2',
  find: (context) =>
    context.monitorSets.flatMap(({ name, monitors }) => {
      const offender = monitors.find(
        ({ master }) => master.failoverTimeoutMs < MIN_TIMEOUT_MS || master.failoverTimeoutMs >= 60_000,
      );
      if (offender === undefined) return [];
      const { failoverTimeoutMs } = offender.master;
      return [
        {
          at: settingOf(offender, 'failover-timeout'),
          message:
            failoverTimeoutMs < MIN_TIMEOUT_MS
              ? `After ${setting(failoverTimeoutMs)} the leader gives up, often before it has seen that ${name} has a new master.`
              : `When an attempt to replace ${name} fails, the next one starts ${setting(2 * failoverTimeoutMs)} later.`,
          fix: `sentinel failover-timeout ${name} 20000`,
          // A long timeout costs nothing unless the first failover attempt fails.
          fault: {
            outage: failoverTimeoutMs < MIN_TIMEOUT_MS ? 'death' : 'late-replicas',
            group: groupOf(context, offender),
          },
          edits: monitors.flatMap((monitor) => setFor(monitor, 'failover-timeout', 20_000)),
        },
      ];
    }),
};
