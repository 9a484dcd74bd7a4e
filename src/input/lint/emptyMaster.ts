/** Finds the ways in which the master of a pod may come back without its data. A run must confirm each. */
import { capitalize, formatExactMs } from '../../util/text/format.ts';
import { ENABLE_AOF } from './advice.ts';
import { hasPersistence } from './dataFolders.ts';
import { directivePosition, type LintContext, nameOf, type ReplicationGroup } from './lintContext.ts';
import { podDataFolder } from './podDetails.ts';
import type { SimulatedHit } from './rule.ts';

export function findEmptyPodMaster(context: LintContext, group: ReplicationGroup): readonly SimulatedHit[] {
  const { master, replicas } = group;
  const folder = podDataFolder(context, master);
  if (folder === undefined || replicas.length === 0) return [];
  const name = nameOf(master);
  const { appendonly, save } = master.node.config;
  const needsClaim = folder.kind !== 'persistent';
  const [aofStep, claimStep] =
    context.draft.chart === undefined
      ? ['set appendonly yes on every server', `mount a volume from volumeClaimTemplates at ${folder.path}`]
      : ['add appendonly yes to commonConfiguration', 'set replica.persistence.enabled: true'];
  const steps = [...(appendonly ? [] : [aofStep]), ...(needsClaim ? [claimStep] : [])];
  if (steps.length === 0) return [];
  const shared = {
    fix: `${capitalize(steps.join(', and '))}.`,
    advice: appendonly ? [] : [ENABLE_AOF],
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
    severity: isEmpty ? 'error' : 'warning',
    message: isEmpty
      ? `${name} ${cause}. After a crash, its container is back as an empty master before a failover, and the replicas resync from it.`
      : `After a crash, the container of ${name} is back as master before a failover, with its last RDB snapshot. The replicas resync from it, which loses up to ${formatExactMs(oldestMs)} of writes.`,
    fault: { outage: 'container-crash', group },
  };
  const afterDeletion: SimulatedHit = {
    ...shared,
    at: folder.mount?.at ?? master.node.at,
    severity: 'error',
    message: `${name} keeps its data in an emptyDir. If the pod is killed and replaced quickly, the new one starts as an empty master before a failover, and the replicas resync from it.`,
    fault: { outage: 'quick-replacement', group },
  };
  return [
    ...(isEmpty || !appendonly ? [afterCrash] : []),
    ...(!isEmpty && needsClaim ? [afterDeletion] : []),
  ];
}
