/**
 * Makes a finding an error if, after one fault or none, writes stop until repair or earlier data is lost. Rules only
 * state their consequence.
 */
import { DATA_LOSS_RULE } from '../../domain/deployment/allowedRules.ts';
import { type LintContext, nameOf } from '../../input/lint/lintContext.ts';
import type { LintFinding } from '../../input/lint/runRules.ts';
import { type BrokenLinks, findWriteObstacles, type WriteObstacle } from '../../input/lint/writeObstacles.ts';

const brokenLinksOf = (findings: readonly LintFinding[]): readonly BrokenLinks[] =>
  findings.flatMap(({ consequence }) =>
    typeof consequence === 'object' && 'breaks' in consequence ? consequence.breaks : [],
  );

const keyOf = ({ cause, master, lost }: WriteObstacle) => `${cause} ${nameOf(master)} ${lost.name}`;

function isFatal(finding: LintFinding, findings: readonly LintFinding[], context: LintContext): boolean {
  const { consequence, fault, rule } = finding;
  if (consequence === undefined) return false;
  if (consequence === 'stops-writes') return true;
  if (consequence === 'loses-data') return !context.draft.allowed?.some(({ id }) => id === DATA_LOSS_RULE);
  const obstaclesWith = (defects: readonly LintFinding[]) => {
    const links = brokenLinksOf(defects);
    const isBroken: BrokenLinks = (from, to) => links.some((breaks) => breaks(from, to));
    return (fault?.group === undefined ? context.groups : [fault.group]).flatMap((group) =>
      findWriteObstacles(context, group, { isBroken }),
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
