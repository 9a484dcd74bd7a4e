/** Says how to place a master's nodes so that a failover survives the loss of any one host or site. */
import { majority } from '../../../models/sentinel/quorum.ts';
import { spellCount } from '../../util/text/format.ts';
import type { Deployment } from './deployment.ts';
import { type Placement, placementOf, siteNounOf, zonesOf } from './placement.ts';

export const MIN_SENTINELS = 3;

/** The nodes of one master. */
interface Members {
  readonly servers: readonly string[];
  readonly sentinels: readonly string[];
  readonly quorum: number;
}

interface Level {
  readonly kind: 'zone' | 'site' | 'host';
  readonly domains: Placement['sites'];
  /** With the zones that have no node. */
  readonly count: number;
}

/** Sites come first, because spreading over sites also spreads over hosts. */
function levelsOf(deployment: Deployment): readonly Level[] {
  const { sites, hosts } = placementOf(deployment);
  const hostLevel: Level = { kind: 'host', domains: hosts, count: hosts.length };
  if (sites.length === 0) return [hostLevel];
  const count = zonesOf(deployment)?.count ?? sites.length;
  return [{ kind: siteNounOf(deployment), domains: sites, count }, hostLevel];
}

const countIn = (nodes: readonly string[], names: readonly string[]) =>
  names.filter((name) => nodes.includes(name)).length;

/** Null if every host and site leaves enough Sentinels for the quorum and for a majority. */
export function sentinelPlacementAdvice(
  deployment: Deployment,
  { sentinels, quorum }: Omit<Members, 'servers'>,
): string | null {
  const levels = levelsOf(deployment);
  const { length } = sentinels;
  if (length < MIN_SENTINELS)
    return `Run three Sentinels ${levels[0]!.kind === 'host' ? 'on three separate hosts' : `in three ${levels[0]!.kind}s`}, with quorum 2.`;
  const fewestLeft = ({ domains }: Level) =>
    length - Math.max(...domains.map(({ nodes }) => countIn(nodes, sentinels)));
  const crowded = levels.find((level) => fewestLeft(level) < majority(length));
  if (crowded === undefined)
    return levels.some((level) => fewestLeft(level) < quorum)
      ? `Set the quorum to ${majority(length)}.`
      : null;
  const { kind, count } = crowded;
  // Of four Sentinels in three places, one place has two, and the other two are no majority.
  const total = length === 4 && count < 4 ? 5 : length;
  const most = total - majority(total);
  const additions = [
    ...(count === 2 ? [`a third ${kind}`] : []),
    ...(total > length ? ['a fifth Sentinel'] : []),
  ];
  const opening = additions.length === 0 ? 'Spread' : `Add ${additions.join(' and ')}, and spread`;
  const quorumStep = quorum > majority(total) ? ` Set the quorum to ${majority(total)}.` : '';
  return `${opening} the Sentinels over ${spellCount(Math.ceil(total / most))} ${kind}s, with at most ${spellCount(most)} per ${kind}.${quorumStep}`;
}

/** Null unless several servers share a host or site whose loss leaves no master with enough replicas. */
export function serverPlacementAdvice(deployment: Deployment, servers: readonly string[]): string | null {
  const promotable = deployment.redis.filter(
    ({ name, config }) => servers.includes(name) && config.replicaPriority > 0,
  );
  for (const { kind, domains } of levelsOf(deployment)) {
    for (const { name, nodes } of domains.filter((each) => countIn(each.nodes, servers) > 1)) {
      const outside = promotable.filter((server) => !nodes.includes(server.name));
      const required = Math.max(
        0,
        ...(outside.length > 0 ? outside : promotable).map(({ config }) =>
          config.minReplicasMaxLagSec === 0 ? 0 : config.minReplicasToWrite,
        ),
      );
      if (required > 0 && servers.length - countIn(nodes, servers) <= required)
        return `Move or add servers so that ${spellCount(required + 1)} remain without any one ${kind}, as min-replicas-to-write ${required} requires.`;
      if (outside.length === 0) return `Run a replica that may be promoted outside the ${kind} ${name}.`;
    }
  }
  return null;
}

/** Null if the placement is not what stops a failover. */
export function placementAdvice(deployment: Deployment, members: Members): string | null {
  const steps = [
    sentinelPlacementAdvice(deployment, members),
    serverPlacementAdvice(deployment, members.servers),
  ];
  return steps.filter((step) => step !== null).join(' ') || null;
}
