/** Assigns nodes to the columns of the diagram, so that each site, host and pod covers adjacent columns. */

import { nodeNamesOf } from '../domain/deployment/deployment.ts';
import type { Scenario } from '../domain/scenario/scenario.ts';
import { failureDomainsOf, type SelectableDomain } from './failureDomains.ts';

/** The names in one column. The client is one that runs on the column's host. */
type HostColumn = Readonly<Record<'sentinel' | 'server' | 'client', string | undefined>>;

interface DomainSpan {
  readonly domain: SelectableDomain;
  /** The number of domains around it. */
  readonly depth: number;
  /** Its columns, `to` excluded. */
  readonly from: number;
  readonly to: number;
  /** Set for a pod with one node, which covers only that node's row so that two such pods fit in a column. */
  readonly row?: 'sentinel' | 'server';
}

/**
 * Outer domains precede inner ones. Of two that overlap in part, as `boxes` allows, the later is left out.
 * The domains of the nodes in `last` get the last columns.
 */
export function columnsOf(
  { deployment, clients }: Scenario,
  isShown: (node: string) => boolean = () => true,
  hasFrames = true,
  last: readonly string[] = [],
): {
  readonly columns: readonly HostColumn[];
  readonly spans: readonly DomainSpan[];
} {
  const columns: HostColumn[] = [];
  const spans: DomainSpan[] = [];
  const addColumns = (nodes: readonly string[]) => {
    const servers = deployment.redis.filter(({ name }) => isShown(name) && nodes.includes(name));
    const sentinels = deployment.sentinels.filter(({ name }) => isShown(name) && nodes.includes(name));
    const local = clients.filter(({ name, at }) => isShown(name) && at !== null && nodes.includes(at));
    for (let index = 0; index < Math.max(servers.length, sentinels.length, local.length); index++)
      columns.push({
        server: servers[index]?.name,
        sentinel: sentinels[index]?.name,
        client: local[index]?.name,
      });
  };
  const place = (nodes: readonly string[], domains: readonly SelectableDomain[], depth: number) => {
    let rest = nodes;
    for (const domain of domains) {
      if (!domain.nodes.every((node) => rest.includes(node))) continue;
      const from = columns.length;
      place(
        domain.nodes,
        domains.filter((each) => each !== domain),
        depth + 1,
      );
      spans.push({ domain, depth, from, to: columns.length });
      rest = rest.filter((node) => !domain.nodes.includes(node));
    }
    addColumns(rest);
  };
  const rankOf = ({ nodes }: SelectableDomain): number => Number(nodes.every((node) => last.includes(node)));
  const all = failureDomainsOf(deployment)
    .filter(({ nodes }) => nodes.some(isShown))
    .sort((a, b) => rankOf(a) - rankOf(b));
  const smallPods = all.filter(({ kind, nodes }) => kind === 'pod' && nodes.length === 1);
  place(
    nodeNamesOf(deployment),
    all.filter((domain) => !smallPods.includes(domain)),
    0,
  );
  for (const domain of smallPods) {
    const node = domain.nodes[0]!;
    const from = columns.findIndex(({ server, sentinel }) => server === node || sentinel === node);
    const depth = spans.filter((span) => span.domain.nodes.includes(node)).length;
    spans.push({
      domain,
      depth,
      from,
      to: from + 1,
      row: columns[from]!.server === node ? 'server' : 'sentinel',
    });
  }
  return { columns, spans: hasFrames ? spans.sort((a, b) => a.depth - b.depth) : [] };
}

/** The side of a partition whose whole columns would divide another side. */
export function dividingSideOf(
  scenario: Scenario,
  sides: readonly (readonly string[])[],
): readonly string[] | undefined {
  if (sides.length !== 2) return undefined;
  const { columns } = columnsOf(scenario);
  return sides.find((side) => {
    const isInside = columns.map(({ server, sentinel }) =>
      [server, sentinel].every((node) => node === undefined || side.includes(node)),
    );
    return !isInside[0] && isInside.includes(true) && isInside.includes(false, isInside.indexOf(true));
  });
}
