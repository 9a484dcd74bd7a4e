/** The nodes that a deployment declares, but that join the cluster only during the run. */

import type { Deployment } from '../deployment/deployment.ts';
import { groupsOf } from '../deployment/placement.ts';
import { podOfNode } from '../deployment/platforms/pods.ts';
import { changesMembership } from './actionTable.ts';
import { nodesThat } from './nextVersion.ts';
import type { Scenario } from './scenario.ts';

/** A role stands for the nodes that have it in the files. */
function firstNodesOf(word: string, deployment: Deployment): readonly string[] {
  const { redis, sentinels } = deployment;
  if (word === '@sentinels') return sentinels.map(({ name }) => name);
  if (word !== '@master' && word !== '@replicas') return groupsOf(deployment).get(word) ?? [word];
  return redis.flatMap(({ name, config }) =>
    (config.replicaof === null) === (word === '@master') ? name : [],
  );
}

/** Those that `deploy` adds, and those that `add-node` names before any `remove-node` does. */
export function absentAtStart({ deployment, timeline, next }: Scenario): string[] {
  const firstActions = new Map<string, string>();
  for (const { verb } of timeline.toReversed()) {
    if (!changesMembership(verb.do) || !('target' in verb)) continue;
    const named = verb.target.flatMap((word) => firstNodesOf(word, deployment));
    for (const node of named.flatMap((each) => podOfNode(deployment, each)?.nodes ?? each))
      firstActions.set(node, verb.do);
  }
  const added = [...deployment.redis, ...deployment.sentinels].flatMap(({ name }) =>
    firstActions.get(name) === 'add-node' ? name : [],
  );
  return [...nodesThat('isAdded', next), ...added];
}
