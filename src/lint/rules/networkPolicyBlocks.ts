import { isNumeric, leadsBack } from '../../../models/network/address.ts';
import { servicePortOf } from '../../../models/tls.ts';
import { machineOf } from '../../domain/deployment/addressResolution.ts';
import type { BlockedTraffic } from '../../domain/deployment/platforms/kubernetes.ts';
import { oncePerLine } from '../hits.ts';
import { type LintContext, nameOf, type ReplicationGroup } from '../lintContext.ts';
import { effectOf, linksOf, type NodeLink, outcomeOf } from '../nodeLinks.ts';
import type { SimulatedHit, SimulatedRule } from '../rule.ts';

function hitsIn(
  context: LintContext,
  group: ReplicationGroup,
  blocked: readonly BlockedTraffic[],
): SimulatedHit[] {
  const podOf = (node: NodeLink['from']) => machineOf(nameOf(node), context.draft.wiring);
  const blockOf = ({ from, to, host, port }: NodeLink) => {
    const needsDns = host !== '' && !isNumeric(host) && !leadsBack(host) && podOf(from) !== podOf(to);
    return blocked.find(
      (each) =>
        each.from === podOf(from) &&
        (each.to === null ? needsDns : each.to === podOf(to) && each.port === port),
    );
  };
  const broken = linksOf(context, group).filter(blockOf);
  return broken.map((link) => {
    const { policy, at, to, port } = blockOf(link)!;
    const target = to === null ? 'DNS (UDP port 53)' : `port ${port} of ${to}`;
    const stopsClients = blocked.some(
      (each) => each.from === null && each.to === to && each.port === servicePortOf(link.to.node.config),
    );
    return {
      at,
      message: `The NetworkPolicy ${policy} does not let ${podOf(link.from)} reach ${target}, so ${effectOf(link)}.`,
      detail: stopsClients ? 'No application can reach that port either.' : undefined,
      ...outcomeOf(broken, group),
    };
  });
}

export const networkPolicyBlocks: SimulatedRule = {
  id: 'network-policy-blocks',
  severity: 'warning',
  when: 'A NetworkPolicy drops connections between nodes, or the DNS queries for them.',
  costs: 'Replicas cannot sync, or Sentinels cannot fail over.',
  fix: 'Allow the ports of Redis and Sentinel between all their pods, for ingress and egress, and egress to UDP port 53.',
  source: 'Kubernetes documentation, "Network Policies"',
  find: (context) => {
    const blocked = context.draft.kubernetes?.blockedTraffic;
    return blocked ? oncePerLine(context.groups.flatMap((group) => hitsIn(context, group, blocked))) : [];
  },
};
