/** Runs all lint rules on a deployment and returns the findings, the most severe first. */

import { NOT_CHECKED_RULE } from '../../domain/deployment/allowedRules.ts';
import { APPLICATION_RULE } from '../../domain/deployment/applicationWiring.ts';
import { ruleOfId } from '../../domain/deployment/ids.ts';
import { FOLLOW_UP_FAULTS } from '../../domain/runResult/followUp.ts';
import { SURVIVES_NEXT_CRASH } from '../../domain/runResult/nextCrash.ts';
import { SURVIVES_RESTARTS, SURVIVES_ROLLOUT } from '../../domain/scenario/operations.ts';
import { RUN_RULES } from '../../domain/verdict/acceptance.ts';
import { outcomeRankOf } from '../../domain/verdict/outcomes.ts';
import { FILE_RULES } from '../../lint/allRules.ts';
import type { FindingFault } from '../../lint/findingFault.ts';
import { outcomeOfFinding } from '../../lint/findingOutcome.ts';
import type { LintContext } from '../../lint/lintContext.ts';
import type { Hit, Severity } from '../../lint/rule.ts';
import {
  breaksLinks,
  findAll,
  type LintFinding,
  type LintResult,
  losesData,
  runRules,
} from '../../lint/runRules.ts';
import { isRefutable } from '../../lint/unknownRoles.ts';
import { memoize } from '../../util/memoize.ts';
import { addError, type Problems, throwIfErrors } from '../../util/parsing/problems.ts';
import { typoSuggestion } from '../../util/parsing/typoSuggestion.ts';
import { child } from '../../util/parsing/yamlTree.ts';
import { describeInvalidDuration, parseDuration } from '../../util/text/durations.ts';
import { DEFECT_RULES, LINT_RULES } from './checkRules.ts';
import { withConsequencesUnderCauses } from './consequences.ts';
import { failoverTestFails } from './failoverTestFails.ts';
import { mergeRepeats } from './mergeRepeats.ts';
import { RULES_WITH_SEVERAL_HARMS, withNarrowIds } from './narrowIds.ts';
import { inReportOrder, isAboutApplication } from './reportOrder.ts';
import { costRankOf, withSeverities } from './severity.ts';
import { simulateCost } from './simulateCost.ts';
import { rulesForSnapshot, withAssumedMark } from './snapshotRules.ts';

const SEVERITIES: readonly Severity[] = ['error', 'warning', 'note'];

/**
 * Validates the compose file's `x-sentinelsim` section. Otherwise a misspelled rule id under `allow` would
 * suppress nothing, and a `promise` (the downtime limit) that is not a duration would count as met.
 */
function validateExtension(context: LintContext): void {
  const problems: Problems = [];
  const ofRuns = [
    SURVIVES_RESTARTS,
    SURVIVES_ROLLOUT,
    SURVIVES_NEXT_CRASH,
    FOLLOW_UP_FAULTS,
    ...Object.values(RUN_RULES),
  ];
  const ids = [...LINT_RULES.map(({ id }) => id), ...ofRuns];
  for (const { id, at } of context.draft.allowed ?? []) {
    if (ids.includes(id) || [NOT_CHECKED_RULE, ...RULES_WITH_SEVERAL_HARMS, ...ofRuns].includes(ruleOfId(id)))
      continue;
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
  const found = runRules(
    context,
    snapshot === undefined ? DEFECT_RULES : rulesForSnapshot(snapshot),
    (fault, hit) => isWorthProving(fault, hit) && simulateCost(context, fault, true) !== null,
  );
  const { findings, allowed } = withNarrowIds(
    { ...found, findings: withSeverities(found.findings, context) },
    context,
  );
  const marked = findings.map((finding) => withAssumedMark(finding, context));
  const isAboutOthers = (finding: LintFinding) => isAboutApplication(finding, context);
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
export const lintDeployment = memoize(
  (context: LintContext): LintResult =>
    lint(context, ({ isSpotCheck }, { consequence }) => consequence !== undefined && !isSpotCheck),
);

/** Simulates nothing, so it includes the findings that a run might refute. */
export const unprovenFindingsOf = (context: LintContext): readonly LintFinding[] =>
  runRules(context, DEFECT_RULES, () => true).findings;

/** True if an error stops the cluster itself. One that the user allows counts only if it prevents every failover. */
function explainsFailedTest(context: LintContext, { findings, allowed }: LintResult): boolean {
  const errorsOf = (all: readonly LintFinding[]) =>
    all.filter((each) => each.severity === 'error' && !losesData(each) && each.rule.id !== APPLICATION_RULE);
  if (errorsOf(findings).some((each) => breaksLinks(each) || costRankOf(each, findings, context) < 2))
    return true;
  const all = allowed === 0 ? [] : withSeverities(findAll(context, FILE_RULES), context);
  return errorsOf(all).some((each) => costRankOf(each, all, context) === 0);
}

/**
 * Returns the findings with their simulated cost: downtime or lost writes. Only findings for which
 * `isReported` holds are simulated.
 */
export function checkDeployment(
  context: LintContext,
  isReported: (finding: LintFinding) => boolean = () => true,
): LintResult {
  validateExtension(context);
  const defects = lint(context, () => true);
  const needsTest = !context.draft.snapshot && !explainsFailedTest(context, defects);
  const tested = runRules(context, needsTest ? [failoverTestFails] : []);
  const findings = [...tested.findings, ...defects.findings];
  const allowed = tested.allowed + defects.allowed;
  const canSimulate = !isRefutable(failoverTestFails.id, context.problems);
  const costed = findings.map((finding) =>
    canSimulate && isReported(finding) ? withCost(finding, context) : finding,
  );
  // What the replies of a snapshot show has happened, so it stays in front.
  return {
    findings: context.draft.snapshot ? costed : inReportOrder(costed, context),
    allowed,
  };
}
