/** Orders the findings of `check`, so that the deployment's own problem leads. */

import { NOT_CHECKED_RULE } from '../../domain/deployment/allowedRules.ts';
import { outcomeRankOf } from '../../domain/verdict/outcomes.ts';
import { isInApplication } from '../../input/compose/applicationErrors.ts';
import { COMMON_RULES } from '../../lint/allRules.ts';
import { isStartError, outcomeOfFinding } from '../../lint/findingOutcome.ts';
import type { LintContext } from '../../lint/lintContext.ts';
import { breaksLinks, type LintFinding } from '../../lint/runRules.ts';
import { groupBy } from '../../util/sorted.ts';
import { failoverTestFails } from './failoverTestFails.ts';
import { costRankOf } from './severity.ts';

const UNCHECKED_RANK = 3;
const COMMON_RANK = 4;

export function isAboutApplication({ rule, at }: LintFinding, { compose }: LintContext): boolean {
  const { services = [], inactive = [] } = compose?.project ?? {};
  return rule.id === 'does-not-start' && isInApplication(at, [...services, ...inactive]);
}

const isHarmless = ({ rule }: LintFinding): boolean =>
  'notSimulated' in rule && ['harmless', 'other-rule'].includes(rule.notSimulated);

const compareHarm = (a: LintFinding, b: LintFinding): number =>
  outcomeRankOf(outcomeOfFinding(a)) - outcomeRankOf(outcomeOfFinding(b)) ||
  Number(!a.played) - Number(!b.played) ||
  (b.played?.withoutWritesMs ?? 0) - (a.played?.withoutWritesMs ?? 0) ||
  (b.played?.lostWrites ?? 0) - (a.played?.lostWrites ?? 0) ||
  Number(isHarmless(a)) - Number(isHarmless(b));

/** First what prevents the start or the built-in failover test, then broken links and unusual values, then the risks that most deployments share. */
function rankOf(finding: LintFinding, findings: readonly LintFinding[], context: LintContext): number {
  const { rule, fault, severity, isUnusual } = finding;
  if (isAboutApplication(finding, context) || isHarmless(finding)) return COMMON_RANK;
  const stopsFailover = severity === 'error' && costRankOf(finding, findings, context) === 0;
  if (rule === failoverTestFails || stopsFailover || isStartError(finding)) return -1;
  if (breaksLinks(finding) || fault?.outage === 'old-master-rejected') return severity === 'error' ? 0 : 1;
  if (rule.id === NOT_CHECKED_RULE) return UNCHECKED_RANK;
  return isUnusual || !COMMON_RULES.includes(rule) ? 2 : COMMON_RANK;
}

/** `findings` come most severe first. Consequences stay under their cause, and their harm counts for it. */
export function inReportOrder(findings: readonly LintFinding[], context: LintContext): LintFinding[] {
  const rootOf = (finding: LintFinding) =>
    findings.slice(0, findings.indexOf(finding) + 1).findLast(({ causedBy }) => !causedBy)!;
  const blocks = [...groupBy(findings, rootOf).values()];
  const of = (severity: LintFinding['severity']) => blocks.filter(([root]) => root!.severity === severity);
  const worstOf = (block: readonly LintFinding[]) => block.toSorted(compareHarm)[0]!;
  const ranks = new Map(
    blocks.map((block) => [block, Math.min(...block.map((each) => rankOf(each, findings, context)))]),
  );
  const byRank = (all: typeof blocks) => all.sort((a, b) => ranks.get(a)! - ranks.get(b)!);
  const warnings = of('warning').sort((a, b) => compareHarm(worstOf(a), worstOf(b)));
  return [...byRank(of('error')), ...byRank(warnings), ...of('note')].flatMap((block) => {
    const isCommon = ranks.get(block)! >= UNCHECKED_RANK || block[0]!.severity === 'note';
    return block.map((finding) => ({ ...finding, isCommon }));
  });
}

/** For people, an own warning comes before a common error. */
export function ownFirst(findings: readonly LintFinding[]): LintFinding[] {
  return [...findings.filter(({ isCommon }) => !isCommon), ...findings.filter(({ isCommon }) => isCommon)];
}
