/**
 * Lint rule: a simulated master crash causes more downtime than the `promise` under `x-sentinelsim` allows.
 */
import { adviseValue } from '../../lint/advice.ts';
import type { FindingFault } from '../../lint/findingFault.ts';
import { nameOf } from '../../lint/lintContext.ts';
import type { SimulatedRule } from '../../lint/rule.ts';
import { child } from '../../util/parsing/yamlTree.ts';
import { parseDuration } from '../../util/text/durations.ts';
import { formatExactMs } from '../../util/text/format.ts';
import { simulateCost } from './simulateCost.ts';

export const slowerThanPromised: SimulatedRule = {
  id: 'slower-than-promised',
  severity: 'warning',
  when: 'A master crash causes more write downtime than x-sentinelsim.promise allows.',
  costs: 'The downtime target is missed.',
  fix: 'Lower down-after-milliseconds, or raise x-sentinelsim.promise.',
  source: 'A simulation',
  find: (context) => {
    const node = child(context.compose?.project.extension ?? undefined, 'promise');
    const promisedUs = node?.kind === 'scalar' ? parseDuration(node.text) : null;
    if (node === undefined || promisedUs === null) return [];
    return context.groups.flatMap((group) => {
      const fault: FindingFault = { outage: 'crash', group };
      const downtimeMs = simulateCost(context, fault)?.withoutWritesMs;
      if (downtimeMs === undefined || downtimeMs * 1000 <= promisedUs) return [];
      const message = `A crash of ${nameOf(group.master)} causes more write downtime than the ${formatExactMs(promisedUs / 1000)} that x-sentinelsim.promise allows.`;
      const downAfterMs = Math.max(0, ...group.monitors.map(({ master }) => master.downAfterMs));
      const advice = adviseValue('down-after-milliseconds', downAfterMs, Math.ceil(downAfterMs / 2));
      return [{ at: node.at, message, fault, advice }];
    });
  },
};
