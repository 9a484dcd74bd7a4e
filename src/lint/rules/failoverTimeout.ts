import { formatExactMs } from '../../util/text/format.ts';
import { adviseValue } from '../advice.ts';
import { groupOfMonitor, sentinelOptionPosition } from '../lintContext.ts';
import { FAILOVER_TIMEOUT_MS } from '../repairs/table.ts';
import type { SimulatedRule } from '../rule.ts';

/**
 * Interval at which the leader polls the promoted replica's role. With a shorter timeout it gives up between
 * two polls.
 */
const MIN_TIMEOUT_MS = 1000;
/** Two ticks of Sentinel. With less, as with a value meant as seconds, attempts abort again and again. */
const MIN_PROMOTION_MS = 200;
const DEFAULT_TIMEOUT_MS = 180_000;

export const failoverTimeout: SimulatedRule = {
  id: 'failover-timeout',
  severity: 'warning',
  when: 'failover-timeout is below 1 s, or 60 s or more (default: 180 s).',
  costs: 'Failovers abort, or a failed one is retried late.',
  fix: 'Set failover-timeout to 20000.',
  repairs: ['failover-timeout'],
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
          ...(failoverTimeoutMs < MIN_TIMEOUT_MS
            ? {
                message: `failover-timeout of ${name} is only ${formatExactMs(failoverTimeoutMs)}.`,
                detail: 'The leader often aborts the failover before it has confirmed the promotion.',
              }
            : {
                message: `If a failover of ${name} fails, Sentinel retries only after ${formatExactMs(2 * failoverTimeoutMs)} (twice failover-timeout).`,
              }),
          isUnusual: failoverTimeoutMs < MIN_TIMEOUT_MS || failoverTimeoutMs > DEFAULT_TIMEOUT_MS,
          advice: adviseValue('failover-timeout', failoverTimeoutMs, FAILOVER_TIMEOUT_MS),
          ...(failoverTimeoutMs < MIN_PROMOTION_MS && { consequence: 'stops-writes' as const }),
          // A long timeout costs nothing unless the first failover attempt fails.
          fault: {
            outage: failoverTimeoutMs < MIN_TIMEOUT_MS ? 'crash' : 'late-replicas',
            group: groupOfMonitor(context, offender),
          },
        },
      ];
    }),
};
