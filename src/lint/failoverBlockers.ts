/** Selects the findings that explain why a master can never be replaced. */

import type { LintContext, ReplicationGroup } from './lintContext.ts';
import type { LintRule } from './rule.ts';
import { commandRenamed } from './rules/commandRenamed.ts';
import { masterNotFound } from './rules/masterNotFound.ts';
import { missingAuthPass } from './rules/missingAuthPass.ts';
import { networkPolicyBlocks } from './rules/networkPolicyBlocks.ts';
import { noReplica } from './rules/noReplica.ts';
import { passwordsDiffer } from './rules/passwordsDiffer.ts';
import { priorityZero } from './rules/priorityZero.ts';
import { quorumNeedsAll } from './rules/quorumNeedsAll.ts';
import { quorumUnreachable } from './rules/quorumUnreachable.ts';
import { replicaMonitored } from './rules/replicaMonitored.ts';
import { replicaUnusable } from './rules/replicaUnusable.ts';
import { sentinelConfigShared } from './rules/sentinelConfigShared.ts';
import { sentinelsAnnounceWrongAddress } from './rules/sentinelsAnnounceWrongAddress.ts';
import { sentinelsClosed } from './rules/sentinelsClosed.ts';
import { tlsOneSided } from './rules/tlsOneSided.ts';
import type { LintFinding } from './runRules.ts';
import type { BrokenLinks, WriteObstacle } from './writeObstacles.ts';
import { findWriteObstacles } from './writeObstacles.ts';

/** Root causes come before the rules that report their effects. */
export const BLOCKER_RULES: readonly LintRule[] = [
  masterNotFound,
  replicaMonitored,
  tlsOneSided,
  networkPolicyBlocks,
  quorumUnreachable,
  missingAuthPass,
  replicaUnusable,
  noReplica,
  passwordsDiffer,
  sentinelsClosed,
  sentinelsAnnounceWrongAddress,
  sentinelConfigShared,
  commandRenamed,
  priorityZero,
  quorumNeedsAll,
];

/** What stops the failover after a crash of the first master, because of this finding and the others of its rule. */
export function failoverObstaclesOf(
  { rule, consequence }: LintFinding,
  findings: readonly LintFinding[],
  context: LintContext,
  group: ReplicationGroup,
): WriteObstacle['cause'][] {
  if (typeof consequence !== 'object') return [];
  const obstaclesWith = (defects: readonly LintFinding[]) =>
    findWriteObstacles(context, group, { isBroken: linksBrokenBy(defects) }).filter(
      ({ cause, lost, master }) =>
        cause !== 'min-replicas' && lost.kind === 'server' && master === group.master,
    );
  const before = obstaclesWith([]);
  const obstacles =
    'explains' in consequence
      ? before.filter(consequence.explains)
      : obstaclesWith(findings.filter((each) => each.rule === rule)).filter(({ cause }) =>
          before.every((each) => each.cause !== cause),
        );
  return obstacles.map(({ cause }) => cause);
}

export function linksBrokenBy(findings: readonly LintFinding[]): BrokenLinks {
  const links = findings.flatMap(({ consequence }) =>
    typeof consequence === 'object' && 'breaks' in consequence ? consequence.breaks : [],
  );
  return (from, to) => links.some((breaks) => breaks(from, to));
}
