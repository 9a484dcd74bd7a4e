/** The connections that the nodes of a group need, before and after a failover. */

import type { HostPort } from '../../models/network/address.ts';
import { defaultAnnouncedPort } from '../../models/tls.ts';
import { arrivalPortOf } from '../domain/deployment/addressResolution.ts';
import type { NodeDraft } from '../domain/deployment/deploymentDraft.ts';
import { faultRelyingOnReplicas, faultRelyingOnSentinels } from './findingFault.ts';
import { type LintContext, nameOf, type ReplicationGroup, serversOf } from './lintContext.ts';
import type { SimulatedHit } from './rule.ts';
import { possibleMastersOf } from './writeObstacles.ts';

export interface NodeLink {
  readonly from: NodeDraft;
  readonly to: NodeDraft;
  /** Empty if `to` announces none. */
  readonly host: string;
  /** The port of `to` at which the connection arrives. */
  readonly port: number;
}

function announcedBy({ node: { kind, config } }: NodeDraft): HostPort {
  const [host, port] =
    kind === 'redis'
      ? [config.replicaAnnounceIp, config.replicaAnnouncePort]
      : [config.announceIp, config.announcePort];
  return { host: host ?? '', port: port || defaultAnnouncedPort(config) };
}

/** The links to the first master come first. */
export function linksOf({ draft }: LintContext, group: ReplicationGroup): readonly NodeLink[] {
  const { master, replicas, monitors } = group;
  const sentinels = monitors.map(({ sentinel }) => sentinel);
  const link = (from: NodeDraft, to: NodeDraft, endpoint = announcedBy(to)): NodeLink => ({
    from,
    to,
    host: endpoint.host,
    port: arrivalPortOf(endpoint, to.node, draft.wiring),
  });
  const between = (callers: readonly NodeDraft[], targets: readonly NodeDraft[]) =>
    targets.flatMap((to) => callers.flatMap((from) => (from === to ? [] : link(from, to))));
  return [
    ...monitors.map((each) => link(each.sentinel, master, each.master)),
    ...replicas.map((each) => link(each, master, each.node.config.replicaof ?? undefined)),
    ...between(sentinels, [...replicas, ...sentinels]),
    ...between(serversOf(group), possibleMastersOf(group).slice(1)),
  ];
}

/** What follows from a link that never works, as a clause. */
export function effectOf({ from, to }: NodeLink): string {
  if (from.node.kind === 'redis') return `${nameOf(from)} cannot replicate from ${nameOf(to)}`;
  return `${nameOf(from)} ${to.node.kind === 'redis' ? 'cannot monitor' : 'gets no vote from'} ${nameOf(to)}`;
}

/** A server that cannot replicate never rejoins, which is an error even if writes go on. */
export function outcomeOf(
  broken: readonly NodeLink[],
  group: ReplicationGroup,
): Pick<SimulatedHit, 'severity' | 'consequence' | 'fault'> {
  const { from, to } = broken[0]!;
  const replica = group.replicas.find((each) => each === from || each === to);
  const sentinels = broken
    .filter((each) => each.from.node.kind === 'sentinel')
    .map((each) => nameOf(each.from));
  const fault =
    replica === undefined
      ? faultRelyingOnSentinels(group, sentinels)
      : faultRelyingOnReplicas(group, [nameOf(replica)]);
  return {
    ...(broken.some((each) => each.to.node.kind === 'redis') && { severity: 'error' }),
    consequence: { breaks: (one, other) => broken.some((each) => each.from === one && each.to === other) },
    fault:
      from === group.master
        ? { outage: 'old-master-rejected', group, nextMasterCandidates: [nameOf(to)] }
        : fault,
  };
}
