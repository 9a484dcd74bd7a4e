/**
 * Finds the single failures after which writes stop until repair, by counting votes and replicas. Like `test`, it
 * tries each server that may be promoted as the master, and the loss of each server, host and site.
 */
import { votesNeeded } from '../../models/sentinel/quorum.ts';
import type { NodeDraft, RedisDraft } from '../domain/deployment/deploymentDraft.ts';
import { findNodeName } from '../domain/deployment/deploymentDraft.ts';
import { placementOf, siteNounOf, zoneConditionOf } from '../domain/deployment/placement.ts';
import {
  deploymentOf,
  type LintContext,
  type Monitor,
  nameOf,
  type ReplicationGroup,
  serversOf,
} from './lintContext.ts';

/** Whether a server cannot replicate from another, or a Sentinel cannot use a server or ask another Sentinel. */
export type BrokenLinks = (from: NodeDraft, to: NodeDraft) => boolean;

/** The links of nodes that take no part at all. */
export function allLinksOf(names: readonly string[]): BrokenLinks {
  return (from, to) => names.includes(nameOf(from)) || names.includes(nameOf(to));
}

export function sentinelLinksTo(nodes: readonly NodeDraft[]): BrokenLinks {
  return (from, to) => from.node.kind === 'sentinel' && nodes.includes(to);
}

export interface FailureUnit {
  readonly kind: 'server' | 'host' | 'site' | 'zone';
  readonly name: string;
  readonly nodes: readonly string[];
  /** Set for a zone whose nodes rest on an assumption: a clause that says so. Its loss is no error. */
  readonly condition?: string;
}

export interface WriteObstacle {
  readonly cause: 'too-few-votes' | 'nothing-to-promote' | 'min-replicas';
  readonly master: RedisDraft;
  readonly lost: FailureUnit;
}

/** The sites and hosts, except one that has every node: nothing could survive its loss. */
export function sitesAndHostsOf(context: LintContext): readonly FailureUnit[] {
  const { hosts, sites } = placementOf(deploymentOf(context));
  const names = [...context.draft.redis, ...context.draft.sentinels].map(nameOf);
  const condition = zoneConditionOf(context.draft);
  const kind = siteNounOf(context.draft);
  const siteUnits = sites.map(
    ({ name, nodes }): FailureUnit => ({ kind, name, nodes, ...(condition && { condition }) }),
  );
  const hostUnits = hosts.map(({ name, nodes }): FailureUnit => ({ kind: 'host', name, nodes }));
  // What is certain comes first.
  const units = condition === '' ? [...siteUnits, ...hostUnits] : [...hostUnits, ...siteUnits];
  return units.filter(({ nodes }) => names.some((name) => !nodes.includes(name)));
}

/** A lag of 0 turns min-replicas-to-write off. */
export function requiredReplicas({ node: { config } }: RedisDraft): number {
  return config.minReplicasMaxLagSec === 0 ? 0 : config.minReplicasToWrite;
}

const priorityOf = ({ node }: RedisDraft) => node.config.replicaPriority;

export function possibleMastersOf({ master, replicas }: ReplicationGroup): readonly RedisDraft[] {
  return [master, ...replicas.filter((replica) => priorityOf(replica) > 0)];
}

/** The `known-sentinel` entries at which no node runs. They count for the majority, but never vote. */
export function countRetiredPeers({ draft }: LintContext, { sentinel, master }: Monitor): number {
  return master.knownSentinels.filter(
    (known) =>
      findNodeName(draft, known, nameOf(sentinel)) === null &&
      !draft.sentinels.some(({ node }) => node.config.myId === known.runId),
  ).length;
}

interface WhatIf {
  readonly isBroken?: BrokenLinks;
  readonly required?: (server: RedisDraft) => number;
}

export function findWriteObstacles(
  context: LintContext,
  group: ReplicationGroup,
  { isBroken = () => false, required = requiredReplicas }: WhatIf = {},
): readonly WriteObstacle[] {
  const servers = serversOf(group);
  // Sentinels discover the replicas and each other through the first master.
  const monitors = group.monitors.filter(({ sentinel }) => !isBroken(sentinel, group.master));
  const managed = servers.filter((server) => monitors.some(({ sentinel }) => !isBroken(sentinel, server)));
  const replicasOf = (master: RedisDraft) =>
    (master === group.master ? servers : managed).filter(
      (each) => each !== master && !isBroken(each, master),
    );
  const electorates = monitors.map((monitor) => {
    const {
      sentinel,
      master: { name, quorum },
    } = monitor;
    const peers = monitors.filter(({ master }) => master.name === name).map((peer) => peer.sentinel);
    const voters = peers.filter((peer) => peer === sentinel || !isBroken(sentinel, peer));
    return {
      sentinel,
      voters,
      needed: votesNeeded(peers.length + countRetiredPeers(context, monitor), quorum),
    };
  });

  function causesOf(master: RedisDraft, { nodes }: FailureUnit): WriteObstacle['cause'][] {
    const isUp = (node: NodeDraft) => !nodes.includes(nameOf(node));
    const refusesWrites = (server: RedisDraft) =>
      required(server) > 0 && replicasOf(server).filter(isUp).length < required(server);
    if (isUp(master)) return refusesWrites(master) ? ['min-replicas'] : [];
    const hasLeader = electorates.some(
      ({ sentinel, voters, needed }) => isUp(sentinel) && voters.filter(isUp).length >= needed,
    );
    const candidates = replicasOf(master).filter(
      (each) => isUp(each) && priorityOf(each) > 0 && managed.includes(each),
    );
    const best = Math.min(...candidates.map(priorityOf));
    const causes: WriteObstacle['cause'][] = hasLeader ? [] : ['too-few-votes'];
    if (candidates.length === 0) causes.push('nothing-to-promote');
    if (candidates.some((each) => priorityOf(each) === best && refusesWrites(each)))
      causes.push('min-replicas');
    return causes;
  }

  const names = servers.map(nameOf);
  const units = [
    ...names.map((name): FailureUnit => ({ kind: 'server', name, nodes: [name] })),
    ...sitesAndHostsOf(context).filter(({ nodes }) => nodes.some((name) => names.includes(name))),
  ];
  return possibleMastersOf(group)
    .filter((each) => each === group.master || (managed.includes(each) && !isBroken(each, group.master)))
    .flatMap((master) =>
      units.flatMap((lost) => causesOf(master, lost).map((cause) => ({ cause, master, lost }))),
    );
}

export const lacksVotes = ({ cause }: WriteObstacle) => cause === 'too-few-votes';
