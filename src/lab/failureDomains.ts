/** The sites, hosts and pods of a run: how they nest, their state over time, and the actions that hit them. */

import { type Deployment, nodeNamesOf } from '../domain/deployment/deployment.ts';
import { placementOf } from '../domain/deployment/placement.ts';
import { podsOf } from '../domain/deployment/platforms/pods.ts';
import { describeAction, isFault, isRepair, meaningOf } from '../domain/runResult/actions/classifyActions.ts';
import type { RunAction } from '../domain/runResult/runDocument.ts';
import { actionRowOf, isPowerLoss } from '../domain/scenario/actionTable.ts';
import type { Scenario, Target } from '../domain/scenario/scenario.ts';
import type { Trace } from '../explain/trace/recordTrace.ts';
import { isDownAt, isolationAt } from './nodeViewModels.ts';

export interface SelectableDomain {
  readonly kind: 'site' | 'host' | 'pod';
  readonly name: string;
  /** Its servers and Sentinels. */
  readonly nodes: readonly string[];
  readonly target: Target;
}

/** Sites, then hosts, then pods. */
export function failureDomainsOf(deployment: Deployment): SelectableDomain[] {
  const { sites, hosts } = placementOf(deployment);
  const pods = [...podsOf(deployment)].map(([name, { nodes }]) => ({ name, nodes, target: nodes }));
  const known = nodeNamesOf(deployment);
  const withKind = (kind: SelectableDomain['kind'], groups: readonly Omit<SelectableDomain, 'kind'>[]) =>
    groups.map(({ name, nodes, target }) => ({
      kind,
      name,
      target,
      nodes: nodes.filter((node) => known.includes(node)),
    }));
  return [...withKind('site', sites), ...withKind('host', hosts), ...withKind('pod', pods)].filter(
    ({ nodes }) => nodes.length > 0,
  );
}

/** `site east`, but `host-1` for a name that says what it is. */
export function domainLabel({ kind, name }: Pick<SelectableDomain, 'kind' | 'name'>): string {
  return name.startsWith(kind) ? name : `${kind} ${name}`;
}

export type DomainState = 'up' | 'down' | 'partitioned';

export function domainStateAt(trace: Trace, { kind, nodes }: SelectableDomain, t: number): DomainState {
  const running = nodes.filter((node) => !isDownAt(trace, node, t));
  if (running.length > 0)
    return running.every((node) => isolationAt(trace, node, t) !== 0) ? 'partitioned' : 'up';
  // A host whose processes have all crashed is still up.
  const isPoweredOff = (node: string) =>
    isPowerLoss(
      trace.document.actions.findLast(
        ({ t: at, do: name, args }) =>
          at <= t && (isPowerLoss(name) || name === 'start') && args.includes(node),
      )?.do ?? '',
    );
  return kind === 'pod' || nodes.every(isPoweredOff) ? 'down' : 'up';
}

/** Describes an action on exactly the nodes of one site or host. Null for any other action. */
export function describeDomainAction(
  action: RunAction,
  { deployment, timeline }: Scenario,
): { readonly text: string; readonly nodes: readonly string[] } | null {
  if (!isFault(action) && !isRepair(action)) return null;
  const nodes = nodeNamesOf(deployment).filter((node) => action.args.includes(node));
  const matches = failureDomainsOf(deployment).filter(
    (each) =>
      each.kind !== 'pod' &&
      each.nodes.length === nodes.length &&
      nodes.every((node) => each.nodes.includes(node)),
  );
  // A site with one host has the same nodes as that host, so the timeline decides.
  const targets = timeline.flatMap(({ verb }) => ('target' in verb ? verb.target : []));
  const domain = matches.find(({ name }) => targets.includes(name)) ?? matches.at(-1);
  if (domain === undefined) return null;
  const label = domainLabel(domain);
  if (actionRowOf(action.do).affectsMachines)
    return { nodes, text: `${label} ${describeAction({ do: action.do, args: action.args })}` };
  if (nodes.length === 1 || action.pods?.length === 1) return null;
  const { partText, aside } = meaningOf(action) ?? {};
  return {
    nodes,
    text: partText
      ? `${label}: each ${partText}${aside}`
      : `every node of ${label} ${describeAction(action)}`,
  };
}
