/**
 * Works out which nodes survive a failure and whether they are enough, from the configuration alone and
 * without simulating.
 */

import { votesNeeded } from '../../../models/sentinel/quorum.ts';
import type { Deployment } from '../../domain/deployment/deployment.ts';
import { podOfNode } from '../../domain/deployment/platforms/pods.ts';
import { firstMaster, masterGroupsOf } from '../../simulation/run/masterGroups.ts';
import { formatList, pluralize } from '../../util/text/format.ts';
import type { Component, Failure, FailureMode } from './failures.ts';

export interface Survivors {
  readonly isMasterLost: boolean;
  /** True if enough surviving Sentinels can reach each other to perform a failover. */
  readonly canFailOver: boolean;
  /** The reason why writes must fail. Null if the node counts do not explain an outage. */
  readonly why: string | null;
}

/** True if Kubernetes brings the component back while the failure lasts, or may do so. */
function comesBack({ kind, ends }: Component, form: FailureMode, deployment: Deployment): boolean {
  const placed = podOfNode(deployment, ends[0]![0]!);
  if (placed === undefined) return false;
  if (form !== 'crash' && form !== 'silence') return true;
  if (kind !== 'process') return false;
  return form === 'crash' || placed.pod.containers.some(({ livenessProbe }) => livenessProbe !== undefined);
}

export function analyzeSurvivors({ parts, form }: Failure, deployment: Deployment): Survivors {
  const [group] = masterGroupsOf(deployment);
  const master = firstMaster(deployment);
  const hit = parts.filter(({ kind }) => kind !== 'link');
  const failedNodes = new Set(
    hit.flatMap((part) => (comesBack(part, form, deployment) ? [] : part.ends.flat())),
  );
  const failedLinks = parts.filter(({ kind }) => kind === 'link').map(({ ends }) => ends);
  const canReach = (one: string, other: string) =>
    !failedLinks.some(
      ([a = [], b = []]) => (a.includes(one) && b.includes(other)) || (a.includes(other) && b.includes(one)),
    );
  const surviving = (names: readonly string[] = []) => names.filter((name) => !failedNodes.has(name));
  const maxReachable = (names: readonly string[]) =>
    Math.max(0, ...names.map((one) => names.filter((other) => canReach(one, other)).length));

  const sentinels = group?.sentinels ?? [];
  const reachableSentinels = maxReachable(surviving(sentinels));
  const quorum = Math.max(
    ...deployment.sentinels.flatMap(({ config }) =>
      config.masters.filter(({ name }) => name === group?.name).map((each) => each.quorum),
    ),
    1,
  );
  const requiredVotes = votesNeeded(sentinels.length, quorum);
  const canFailOver = sentinels.length > 0 && reachableSentinels >= requiredVotes;

  const isMasterLost = failedNodes.has(master);
  const servers = surviving(group?.servers ?? [master]);
  const writable = isMasterLost ? servers : [master];
  const replicasOf = (name: string) =>
    servers.filter((other) => other !== name && canReach(name, other)).length;
  const replicaCounts = deployment.redis
    .filter(({ name }) => writable.includes(name))
    .map(({ name, config }) => ({ asked: config.minReplicasToWrite, has: replicasOf(name) }));

  const why = () => {
    if (servers.length === 0) return 'No server with the data is left.';
    if (isMasterLost && sentinels.length === 0) return 'There is no Sentinel to promote a replica.';
    if (isMasterLost && !canFailOver)
      return `No leader can be elected: it needs ${pluralize(requiredVotes, 'vote')}, and only ${reachableSentinels} of ${pluralize(sentinels.length, 'Sentinel')} can vote.`;
    return replicaCounts.every(({ asked, has }) => has < asked)
      ? `Too few replicas are connected for min-replicas-to-write ${formatList([...new Set(replicaCounts.map(({ asked }) => String(asked)))])}.`
      : null;
  };
  const isMasterHit = hit.some(({ ends }) => ends.flat().includes(master));
  return { isMasterLost: isMasterHit, canFailOver, why: why() };
}
