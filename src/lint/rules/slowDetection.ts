import { MAX_FAULT_MS } from '../../domain/scenario/timeSpans.ts';
import { formatExactMs } from '../../util/text/format.ts';
import { adviseValue } from '../advice.ts';
import { hitsFromDiagnostics } from '../hits.ts';
import { groupOfMonitor, sentinelOptionPosition } from '../lintContext.ts';
import { DOWN_AFTER_MS } from '../repairs/table.ts';
import type { SimulatedRule } from '../rule.ts';
import { readLineAt } from '../sourceLine.ts';
import type { BrokenLinks } from '../writeObstacles.ts';

const SLOW_THRESHOLD_MS = 20_000;
const LONGEST_DEFAULT_MS = 60_000;

export const slowDetection: SimulatedRule = {
  id: 'slow-detection',
  severity: 'warning',
  when: 'down-after-milliseconds is 20 s or more (default: 30 s; Bitnami: 60 s).',
  costs: 'A failover takes that long, plus 1 or 2 s.',
  fix: 'Lower down-after-milliseconds to 5000.',
  repairs: ['down-after'],
  source: 'sentinelCheckSubjectivelyDown; S-SDOWN-2',
  find: (context) => {
    // If a down-after-milliseconds line is invalid, the intended timeout is unknown, so report nothing.
    if (hitsFromDiagnostics(context, 'bad-directive').some(({ at }) => /down-after/.test(readLineAt(at))))
      return [];
    return context.monitorSets.flatMap(({ name, monitors }) => {
      // A quorum of Sentinels must mark the master as down, so the quorum-th shortest timeout decides.
      const byTimeout = [...monitors].sort((a, b) => a.master.downAfterMs - b.master.downAfterMs);
      // `test` repairs every fault before these act.
      const idle = byTimeout.filter(({ master }) => master.downAfterMs >= MAX_FAULT_MS);
      const breaks: BrokenLinks = (from, to) =>
        to.node.kind === 'sentinel' && idle.some(({ sentinel }) => sentinel === from || sentinel === to);
      const { downAfterMs } = (
        idle[0] ?? byTimeout[Math.min(byTimeout.length, monitors[0].master.quorum) - 1]!
      ).master;
      if (downAfterMs < SLOW_THRESHOLD_MS) return [];
      const offender = monitors.find(({ master }) => master.downAfterMs === downAfterMs)!;
      return [
        {
          at: sentinelOptionPosition(offender, 'down-after-milliseconds'),
          message:
            idle.length > 0
              ? `${offender.sentinel.node.name} waits ${formatExactMs(downAfterMs)} before it marks ${name} as down, and until then does not count for the quorum.`
              : `Sentinel waits ${formatExactMs(downAfterMs)} before it marks ${name} as down, so a failover ${context.isOneFile ? 'that needs its opinion' : 'after a crash'} takes at least that long.`,
          isUnusual: downAfterMs > LONGEST_DEFAULT_MS,
          advice: adviseValue('down-after-milliseconds', downAfterMs, DOWN_AFTER_MS),
          ...(idle.length > 0 && { consequence: { breaks } }),
          fault: { outage: 'crash', group: groupOfMonitor(context, offender) },
        },
      ];
    });
  },
};
