/** The shortages of memory and disk as findings. */
import { notCheckedId } from '../domain/deployment/allowedRules.ts';
import { resourceShortagesOf, type Shortage } from '../domain/scenario/resourceShortages.ts';
import { bareScenarioOf } from '../domain/scenario/runConditions.ts';
import { memoize } from '../util/memoize.ts';
import { groupBy } from '../util/sorted.ts';
import {
  deploymentOf,
  directivePosition,
  type LintContext,
  type ReplicationGroup,
  serversOf,
} from './lintContext.ts';
import type { SimulatedHit } from './rule.ts';

const shortagesOf = memoize((context: LintContext) =>
  resourceShortagesOf(bareScenarioOf(deploymentOf(context))),
);

/** One for each effect, because the servers of a group mostly have the same limits. */
export function shortageHits(
  context: LintContext,
  group: ReplicationGroup,
  rule: Shortage['rule'],
): SimulatedHit[] {
  const servers = new Map(serversOf(group).map((server) => [server.node.name, server]));
  const own = shortagesOf(context).filter((each) => each.rule === rule && servers.has(each.node.name));
  return [...groupBy(own, ({ effect, notChecked = '' }) => effect + notChecked).values()].map((alike) => {
    const { node, at, message, fix, effect, certainty, notChecked } = alike[0]!;
    // With a shortage of the stated data, the cluster may be down before any fault.
    const isCrash =
      effect === 'kill' && ['likely', 'possible'].includes(certainty) && context.compose !== null;
    return {
      at: typeof at === 'string' ? directivePosition(servers.get(node.name)!, at) : at,
      message,
      fix,
      ...(notChecked && { allowId: notCheckedId(notChecked) }),
      ...(certainty === 'certain' && { consequence: effect === 'eviction' ? 'loses-data' : 'stops-writes' }),
      fault: isCrash ? { outage: 'crash', group, nodes: alike.map((each) => each.node.name) } : null,
    };
  });
}
