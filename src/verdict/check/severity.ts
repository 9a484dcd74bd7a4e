/**
 * Makes a finding an error if, after one fault or none, writes stop until repair or earlier data is lost. Rules only
 * state their consequence.
 */

import { DATA_LOSS_RULE } from '../../domain/deployment/allowedRules.ts';
import { failoverObstaclesOf, linksBrokenBy } from '../../lint/failoverBlockers.ts';
import { type LintContext, nameOf } from '../../lint/lintContext.ts';
import type { LintFinding } from '../../lint/runRules.ts';
import { findWriteObstacles, type WriteObstacle } from '../../lint/writeObstacles.ts';

const keyOf = ({ cause, master, lost }: WriteObstacle) => `${cause} ${nameOf(master)} ${lost.name}`;

function isFatal(finding: LintFinding, findings: readonly LintFinding[], context: LintContext): boolean {
  const { consequence, fault, rule } = finding;
  if (consequence === undefined) return false;
  if (consequence === 'stops-writes') return true;
  if (consequence === 'loses-data') return !context.draft.allowed?.some(({ id }) => id === DATA_LOSS_RULE);
  const obstaclesWith = (defects: readonly LintFinding[]) => {
    const isBroken = linksBrokenBy(defects);
    return (fault?.group === undefined ? context.groups : [fault.group]).flatMap((group) =>
      findWriteObstacles(context, group, { isBroken }).filter(({ lost }) => lost.condition === undefined),
    );
  };
  if ('explains' in consequence) return obstaclesWith([]).some(consequence.explains);
  // Defects that are tolerated one by one can be fatal together.
  const own = findings.filter((each) => each.rule === rule);
  return [[], findings.filter((each) => each.rule !== rule)].some((others) => {
    const before = new Set(obstaclesWith(others).map(keyOf));
    return obstaclesWith([...others, ...own]).some((obstacle) => !before.has(keyOf(obstacle)));
  });
}

export function withSeverities(
  findings: readonly LintFinding[],
  context: LintContext,
): readonly LintFinding[] {
  return findings.map((finding) =>
    finding.severity !== 'error' && isFatal(finding, findings, context)
      ? { ...finding, severity: 'error' }
      : finding,
  );
}

/** Orders errors of one outcome: no failover at all, a node or client that never works, then outages under some faults. */
export function costRankOf(
  finding: LintFinding,
  findings: readonly LintFinding[],
  context: LintContext,
): number {
  const { consequence, fault } = finding;
  if (finding.keepsSnapshot) return 2;
  if (typeof consequence === 'object') {
    const groups = fault?.group === undefined ? context.groups : [fault.group];
    const isBlocker = groups.some(
      (group) => failoverObstaclesOf(finding, findings, context, group).length > 0,
    );
    return isBlocker || groups.length === 0 ? 0 : 2;
  }
  const needsOneFault = (fault?.nodes?.length ?? 1) === 1;
  return fault?.outage === 'master-does-not-start' || (fault?.outage === 'no-failover' && needsOneFault)
    ? 0
    : 1;
}
