/** Finds the ways in which the master of a pod may come back without its data. A run must confirm each. */

import type { RedisDraft } from '../domain/deployment/deploymentDraft.ts';
import { formatExactMs } from '../util/text/format.ts';
import { ENABLE_AOF } from './advice.ts';
import { hasPersistence } from './dataFolders.ts';
import type { OutageName } from './findingFault.ts';
import { directivePosition, type LintContext, nameOf, type ReplicationGroup } from './lintContext.ts';
import { podDataFolder, podOf } from './podDetails.ts';
import type { SimulatedHit } from './rule.ts';
import { possibleMastersOf } from './writeObstacles.ts';

function findUnsafeStorage(
  context: LintContext,
  group: ReplicationGroup,
  master: RedisDraft,
): readonly SimulatedHit[] {
  const folder = podDataFolder(context, master);
  if (folder === undefined) return [];
  const name = nameOf(master);
  const { appendonly, save } = master.node.config;
  const needsClaim = folder.kind !== 'persistent';
  if (appendonly && !needsClaim) return [];
  const shared = {
    advice: appendonly ? [] : [ENABLE_AOF],
    repairs: ['enable-aof', 'data-volumes'],
    needsProof: true,
  } as const;
  const isEmpty = !hasPersistence(master) || folder.kind === 'container';
  const cause = hasPersistence(master)
    ? `keeps its data in ${folder.path}, which is on no volume`
    : 'has no persistence';
  const oldestMs = 1000 * Math.max(0, ...save.map(({ seconds }) => seconds));
  const afterCrash: SimulatedHit = {
    ...shared,
    at: directivePosition(master, 'appendonly', 'save'),
    message: isEmpty
      ? `${name} ${cause}.`
      : `After a crash, the container of ${name} is back as master before a failover, with its last RDB snapshot.`,
    detail: isEmpty
      ? 'After a crash, its container is back as an empty master before a failover, and the replicas resync from it.'
      : `The replicas resync from it, which loses up to ${formatExactMs(oldestMs)} of writes.`,
    fault: { outage: 'container-crash', group },
  };
  const afterDeletion: SimulatedHit = {
    ...shared,
    at: folder.mount?.at ?? master.node.at,
    message: `${name} keeps its data in an emptyDir.`,
    detail: `If the pod is killed and replaced quickly, the new one starts as an empty master before a failover, and the replicas resync from it.`,
    fault: { outage: 'quick-replacement', group },
  };
  if (master !== group.master)
    return isEmpty || !appendonly
      ? [{ ...afterCrash, fault: { outage: 'new-master-forgets', group, nextMasterCandidates: [name] } }]
      : [];
  return [...(isEmpty || !appendonly ? [afterCrash] : []), ...(needsClaim ? [afterDeletion] : [])];
}

/** The hits are alternatives, the likeliest first. The last ones repeat the faults of `run`, since a script can lose data too. */
export function findEmptyPodMaster(context: LintContext, group: ReplicationGroup): readonly SimulatedHit[] {
  const { master, replicas } = group;
  const container = podOf(context, master)?.container;
  if (container === undefined || replicas.length === 0) return [];
  const [suspected = []] = possibleMastersOf(group)
    .map((server) => findUnsafeStorage(context, group, server))
    .filter((hits) => hits.length > 0);
  const spotCheck = (outage: OutageName, event: string): SimulatedHit => ({
    ...(suspected[0] ?? {
      at: container.at,
      fix: 'Make the start script keep the data directory, and ask the Sentinels for the master, as in examples/kubernetes.',
    }),
    message: `If ${event}, data from well before that can be lost.`,
    fault: { outage, group, isSpotCheck: true },
    needsProof: true,
  });
  return [
    ...suspected,
    spotCheck('container-crash', `the container of ${nameOf(master)} crashes`),
    spotCheck('pod-deletion', `the pod of ${nameOf(master)} is deleted`),
  ].map((hit) => ({ ...hit, alternativeOf: group }));
}
