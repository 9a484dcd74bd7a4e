import { formatExactMs } from '../../../util/text/format.ts';
import { sentinelOptionEdits } from '../edits.ts';
import { groupOfMonitor, sentinelOptionPosition } from '../lintContext.ts';
import type { SimulatedRule } from '../rule.ts';

export const downAfterTooShort: SimulatedRule = {
  id: 'down-after-too-short',
  severity: 'warning',
  when: 'down-after-milliseconds is 1 s or less.',
  costs:
    'A long command, a fork or a busy machine starts a failover, with its lost writes and cut connections.',
  fix: 'sentinel down-after-milliseconds <master> 5000',
  source: 'sentinelCheckSubjectivelyDown; S-SDOWN-2',
  find: (context) =>
    context.monitorSets.flatMap(({ name, monitors }) => {
      const offender = monitors.find(({ master }) => master.downAfterMs <= 1000);
      if (offender === undefined) return [];
      const { downAfterMs } = offender.master;
      const rawValue = offender.sentinel.places.get(`down-after-milliseconds ${name}`)?.words[3]?.text ?? '';
      const unitNote = /^\d+\D/.test(rawValue)
        ? `${rawValue} means ${formatExactMs(downAfterMs)} to a Sentinel. `
        : '';
      return [
        {
          at: sentinelOptionPosition(offender, 'down-after-milliseconds'),
          message: `${unitNote}After ${formatExactMs(downAfterMs)} of silence ${name} counts as dead: a long command or a busy machine is enough for a failover.`,
          fix: `sentinel down-after-milliseconds ${name} 5000`,
          fault: { outage: 'stall', group: groupOfMonitor(context, offender) },
          edits: monitors.flatMap((monitor) => sentinelOptionEdits(monitor, 'down-after-milliseconds', 5000)),
        },
      ];
    }),
};
