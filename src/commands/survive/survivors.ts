/**
 * Works out which nodes survive a failure and whether they are enough, from the configuration alone and
 * without simulating.
 */

import { votesNeeded } from '../../../models/sentinel/quorum.ts';
import type { Deployment } from '../../domain/deployment/deployment.ts';
import { podOfNode } from '../../domain/deployment/platforms/pods.ts';
import { firstMaster, masterGroupsOf } from '../../simulation/run/masterGroups.ts';
import type { Component, ComponentFailure, FailureMode } from './failures.ts';

export interface Survivors {
  readonly isMasterLost: boolean;
  /** True if enough surviving Sentinels can reach each other to perform a failover. */
  readonly canFailOver: boolean;
}

/** True if Kubernetes brings the component back while the failure lasts, or may do so. */
function comesBack({ kind, ends }: Component, form: FailureMode, deployment: Deployment): boolean {
  const placed = podOfNode(deployment, ends[0]![0]!);
  if (placed === undefined) return false;
  if (form !== 'crash' && form !== 'silence') return true;
  if (kind !== 'process') return false;
  return form === 'crash' || placed.pod.containers.some(({ livenessProbe }) => livenessProbe !== undefined);
}

export function analyzeSurvivors({ parts, form }: ComponentFailure, deployment: Deployment): Survivors {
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

  const isMasterHit = hit.some(({ ends }) => ends.flat().includes(master));
  return { isMasterLost: isMasterHit, canFailOver };
}
