/** Runs all lint rules on a deployment and returns the findings, the most severe first. */

import { notCheckedId } from '../../domain/deployment/allowedRules.ts';
import { SURVIVES_RESTARTS, SURVIVES_ROLLOUT } from '../../domain/scenario/operations.ts';
import { outcomeRankOf } from '../../domain/verdict/outcomes.ts';
import { isInApplication } from '../../input/compose/applicationErrors.ts';
import type { FindingFault } from '../../input/lint/findingFault.ts';
import { outcomeOfFinding } from '../../input/lint/findingOutcome.ts';
import type { LintContext } from '../../input/lint/lintContext.ts';
import type { Hit, Severity } from '../../input/lint/rule.ts';
import { type LintFinding, type LintResult, runRules } from '../../input/lint/runRules.ts';
import { memoize } from '../../util/memoize.ts';
import { addError, type Problems, throwIfErrors } from '../../util/parsing/problems.ts';
import { typoSuggestion } from '../../util/parsing/typoSuggestion.ts';
import { child } from '../../util/parsing/yamlTree.ts';
import { describeInvalidDuration, parseDuration } from '../../util/text/durations.ts';
import { LINT_RULES } from './checkRules.ts';
import { withConsequencesUnderCauses } from './consequences.ts';
import { mergeRepeats } from './mergeRepeats.ts';
import { costRankOf, withSeverities, withWarningsByHarm } from './severity.ts';
import { simulateCost } from './simulateCost.ts';
import { rulesForSnapshot, withAssumedMark } from './snapshotRules.ts';

const SEVERITIES: readonly Severity[] = ['error', 'warning', 'note'];

/**
 * Validates the compose file's `x-sentinelsim` section. Otherwise a misspelled rule id under `allow` would
 * suppress nothing, and a `promise` (the downtime limit) that is not a duration would count as met.
 */
function validateExtension(context: LintContext): void {
  const problems: Problems = [];
  const ids = [...LINT_RULES.map(({ id }) => id), SURVIVES_RESTARTS, SURVIVES_ROLLOUT];
  for (const { id, at } of context.draft.allowed ?? []) {
    if (ids.includes(id) || id.startsWith(notCheckedId(''))) continue;
    const details = { found: id, expected: 'a rule of sentinelsim check', hint: typoSuggestion(id, ids) };
    addError(problems, at, `unknown rule ${id}`, details);
  }
  const promise = child(context.compose?.project.extension ?? undefined, 'promise');
  const text = promise?.kind === 'scalar' ? promise.text : '';
  if (promise !== undefined && parseDuration(text) === null) {
    addError(problems, promise.at, describeInvalidDuration(text), {
      found: text,
      expected: 'a duration, such as 10s',
    });
  }
  throwIfErrors(problems);
}

export function bySeverity(findings: readonly LintFinding[]): LintFinding[] {
  return SEVERITIES.flatMap((severity) => findings.filter((finding) => finding.severity === severity));
}

function withCost(finding: LintFinding, context: LintContext): LintFinding {
  const cost = finding.fault === null ? null : simulateCost(context, finding.fault);
  return cost === null ? finding : { ...finding, played: cost };
}

function lint(context: LintContext, isWorthProving: (fault: FindingFault, hit: Hit) => boolean): LintResult {
  const { snapshot } = context.draft;
  const { findings, allowed } = runRules(
    context,
    snapshot === undefined ? LINT_RULES : rulesForSnapshot(snapshot),
    (fault, hit) => isWorthProving(fault, hit) && simulateCost(context, fault, true) !== null,
  );
  const marked = withSeverities(findings, context).map((finding) => withAssumedMark(finding, context));
  const { services = [], inactive = [] } = context.compose?.project ?? {};
  const isAboutOthers = ({ rule, at }: LintFinding) =>
    rule.id === 'does-not-start' && isInApplication(at, [...services, ...inactive]);
  const rankOf = memoize((finding: LintFinding) => {
    if (isAboutOthers(finding)) return Number.MAX_SAFE_INTEGER;
    return finding.severity === 'error' ? costRankOf(finding, marked, context) : 0;
  });
  const outcomeRank = (finding: LintFinding) =>
    outcomeRankOf(
      finding.severity === 'error' && !isAboutOthers(finding) && !finding.keepsSnapshot
        ? outcomeOfFinding(finding)
        : undefined,
    );
  const ordered = mergeRepeats(marked, context).toSorted(
    (a, b) => outcomeRank(a) - outcomeRank(b) || rankOf(a) - rankOf(b),
  );
  return { findings: withConsequencesUnderCauses(bySeverity(ordered)), allowed };
}

/** For other commands: simulates no costs, and proves only what the files suggest and what would be an error. */
export function lintDeployment(context: LintContext): LintResult {
  return lint(context, ({ isSpotCheck }, { consequence }) => consequence !== undefined && !isSpotCheck);
}

/** Simulates nothing, so it includes the findings that a run might refute. */
export const unprovenFindingsOf = (context: LintContext): readonly LintFinding[] =>
  runRules(context, LINT_RULES, () => true).findings;

/**
 * Returns the findings with their simulated cost: downtime or lost writes. Only findings for which
 * `isReported` holds are simulated.
 */
export function checkDeployment(
  context: LintContext,
  isReported: (finding: LintFinding) => boolean = () => true,
): LintResult {
  validateExtension(context);
  const { findings, allowed } = lint(context, () => true);
  const costed = findings.map((finding) => (isReported(finding) ? withCost(finding, context) : finding));
  // What the replies of a snapshot show has happened, so it stays in front.
  return { findings: context.draft.snapshot ? costed : withWarningsByHarm(costed), allowed };
}
