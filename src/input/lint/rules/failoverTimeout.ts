import { formatExactMs } from '../../../util/text/format.ts';
import { sentinelOptionEdits } from '../edits.ts';
import { groupOfMonitor, sentinelOptionPosition } from '../lintContext.ts';
import type { SimulatedRule } from '../rule.ts';

/**
 * Interval at which the leader polls the promoted replica's role. With a shorter timeout it gives up between
 * two polls.
 */
const MIN_TIMEOUT_MS = 1000;

export const failoverTimeout: SimulatedRule = {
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
          at: sentinelOptionPosition(offender, 'failover-timeout'),
          message:
            failoverTimeoutMs < MIN_TIMEOUT_MS
              ? `After ${formatExactMs(failoverTimeoutMs)} the leader gives up, often before it has seen that ${name} has a new master.`
              : `When an attempt to replace ${name} fails, the next one starts ${formatExactMs(2 * failoverTimeoutMs)} later.`,
          fix: `sentinel failover-timeout ${name} 20000`,
          // A long timeout costs nothing unless the first failover attempt fails.
          fault: {
            outage: failoverTimeoutMs < MIN_TIMEOUT_MS ? 'death' : 'late-replicas',
            group: groupOfMonitor(context, offender),
          },
          edits: monitors.flatMap((monitor) => sentinelOptionEdits(monitor, 'failover-timeout', 20_000)),
        },
      ];
    }),
};
