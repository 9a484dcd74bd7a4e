/**
 * Lint rule: a simulated master crash causes more downtime than the `promise` under `x-sentinelsim` allows.
 */
import type { FindingFault } from '../../input/lint/findingFault.ts';
import { nameOf } from '../../input/lint/lintContext.ts';
import type { SimulatedRule } from '../../input/lint/rule.ts';
import { child } from '../../util/parsing/yamlTree.ts';
import { parseDuration } from '../../util/text/durations.ts';
import { formatExactMs } from '../../util/text/format.ts';
import { simulateCost } from './simulateCost.ts';

export const slowerThanPromised: SimulatedRule = {
  id: 'slower-than-promised',
  severity: 'warning',
  when: 'The compose file promises, under x-sentinelsim, that writes are possible again within a time, and a crash of the master takes longer.',
  costs: 'Whoever relies on the promise waits in vain.',
  fix: 'A shorter down-after-milliseconds, or another promise.',
  source: 'A run of this deployment',
  find: (context) => {
    const node = child(context.compose?.project.extension ?? undefined, 'promise');
    const promisedUs = node?.kind === 'scalar' ? parseDuration(node.text) : null;
    if (node === undefined || promisedUs === null) return [];
    return context.groups.flatMap((group) => {
      const fault: FindingFault = { outage: 'death', group };
      const downtimeMs = simulateCost(context, fault)?.withoutWritesMs;
      if (downtimeMs === undefined || downtimeMs * 1000 <= promisedUs) return [];
      const message = `Writes are promised again ${formatExactMs(promisedUs / 1000)} after ${nameOf(group.master)} dies, and it can take longer.`;
      return [{ at: node.at, message, fault }];
    });
  },
};
