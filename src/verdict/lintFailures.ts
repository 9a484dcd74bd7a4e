/** The findings of `check` that stand against a PASS. */

import { allowsDataLoss } from '../domain/deployment/allowedRules.ts';
import { APPLICATION_RULE } from '../domain/deployment/applicationWiring.ts';
import { isAsLoaded, type PreparedRun } from '../domain/scenario/preparedRun.ts';
import { notCheckedInRun } from '../domain/verdict/notChecked.ts';
import type { KnownFailure } from '../domain/verdict/verdict.ts';
import { applicationWiringsOf } from '../lint/applicationWirings.ts';
import { outcomeOfFinding } from '../lint/findingOutcome.ts';
import type { LintContext } from '../lint/lintContext.ts';
import { allowIdOf, remarkOutsideCheck } from '../lint/runRules.ts';
import type { Position } from '../util/parsing/diagnostic.ts';
import { pathKind } from '../util/parsing/readFiles.ts';
import { withoutFullStop } from '../util/text/format.ts';
import { lintDeployment } from './check/findings.ts';
import { LIVE_RULES } from './check/snapshotRules.ts';

export function lintFailures(prepared: PreparedRun, context: LintContext | null): KnownFailure[] {
  const { deployment } = prepared.scenario;
  if (context === null && isAsLoaded(prepared) && pathKind(prepared.path) === 'missing')
    return notCheckedInRun(deployment, 'files', 'the rules of check, because the files are gone');
  if (context === null) return [];
  const applicationAt = ({ file, line }: Position) =>
    applicationWiringsOf(context).find(({ route: { at } }) => at.file === file && at.line === line)?.name;
  const { findings } = lintDeployment(context);
  return findings.flatMap((finding): KnownFailure[] => {
    const { rule, severity, statement, at, causedBy } = finding;
    // A consequence would take the place of its allowed cause.
    const covered = [finding, ...findings.filter((each) => each.causedBy === rule)];
    const allow = [...new Set(covered.map(allowIdOf))].join(',');
    if (LIVE_RULES.includes(rule) && severity !== 'note')
      return [{ source: 'snapshot', code: rule.id, text: `The snapshot has a finding: ${statement}`, allow }];
    const outcome = outcomeOfFinding(finding);
    if (outcome === undefined || causedBy !== undefined) return [];
    const text =
      severity === 'error'
        ? `check reports the error ${rule.id}: ${statement}`
        : `${withoutFullStop(statement)} (${rule.id}).`;
    // Only loading knows whether a start error stops a node, or another service.
    const failure: KnownFailure = {
      source: 'check',
      code: rule.id,
      text,
      at,
      allow,
      fix: remarkOutsideCheck(finding) === undefined ? finding.fixWithoutRemark : finding.fix,
      outcome: outcome === 'cannot-start' ? 'writes-stop' : outcome,
      ...(rule.id === APPLICATION_RULE && { subject: applicationAt(at) }),
    };
    if (severity === 'error') return [{ ...failure, isError: true }];
    // The runs of a topology show its other risks by themselves.
    const isAccepted =
      (context.draft.isTopology && !('notSimulated' in rule && rule.notSimulated === 'not-simulated')) ||
      (outcome === 'data-lost' && allowsDataLoss(deployment));
    return isAccepted ? [] : [failure];
  });
}
