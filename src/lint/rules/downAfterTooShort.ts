import { masterStalls } from '../../domain/causes/sentinelCauses.ts';
import { formatExactMs } from '../../util/text/format.ts';
import { adviseValue } from '../advice.ts';
import { groupOfMonitor, sentinelOptionPosition } from '../lintContext.ts';
import { DOWN_AFTER_MS } from '../repairs/table.ts';
import type { SimulatedRule } from '../rule.ts';

export const downAfterTooShort: SimulatedRule = {
  id: 'down-after-too-short',
  severity: 'warning',
  when: 'down-after-milliseconds is 1 s or less.',
  costs: 'A slow command, a fork or a busy host causes a false failover.',
  cause: masterStalls,
  repairs: ['down-after'],
  source: 'sentinelCheckSubjectivelyDown; S-SDOWN-2',
  find: (context) =>
    context.monitorSets.flatMap(({ name, monitors }) => {
      const offender = monitors.find(({ master }) => master.downAfterMs <= 1000);
      if (offender === undefined) return [];
      const { downAfterMs } = offender.master;
      const rawValue = offender.sentinel.places.get(`down-after-milliseconds ${name}`)?.words[3]?.text ?? '';
      const unitNote = /^\d+\D/.test(rawValue)
        ? `reads ${rawValue} as ${formatExactMs(downAfterMs)}, and `
        : '';
      return [
        {
          at: sentinelOptionPosition(offender, 'down-after-milliseconds'),
          message: `Sentinel ${unitNote}marks ${name} as down after only ${formatExactMs(downAfterMs)} without a reply.`,
          detail: `A slow command or a busy host can cause a false failover.`,
          advice: adviseValue('down-after-milliseconds', downAfterMs, DOWN_AFTER_MS),
          fault: { outage: 'stall', group: groupOfMonitor(context, offender) },
        },
      ];
    }),
};
