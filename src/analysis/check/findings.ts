/** Runs all lint rules on a deployment and returns the findings, the most severe first. */

import { allowedIn, type Finding, type Found, find } from '../../input/lint/find.ts';
import type { Severity } from '../../input/lint/rule.ts';
import type { LintContext } from '../../input/lint/site.ts';
import { suggestion } from '../../util/parsing/nearest.ts';
import { addError, type Problems, throwErrors } from '../../util/parsing/problems.ts';
import { child } from '../../util/parsing/yamlTree.ts';
import { explainDuration, parseDuration } from '../../util/text/durations.ts';
import { RULES } from './catalogue.ts';
import { costOf } from './played.ts';

const SEVERITIES: readonly Severity[] = ['error', 'warning', 'note'];

/**
 * Validates the `x-sentinelsim` section. Otherwise a misspelled id under `allow` would suppress nothing, and
 * a `promise` that is not a duration would count as met.
 */
function validateExtension(context: LintContext): void {
  const problems: Problems = [];
  const ids = RULES.map(({ id }) => id);
  for (const { id, at } of allowedIn(context)) {
    if (ids.includes(id)) continue;
    const details = { found: id, expected: 'a rule of sentinelsim check', hint: suggestion(id, ids) };
    addError(problems, at, `there is no rule ${id}`, details);
  }
  const promise = child(context.compose?.project.extension ?? undefined, 'promise');
  const text = promise?.kind === 'scalar' ? promise.text : '';
  if (promise !== undefined && parseDuration(text) === null) {
    addError(problems, promise.at, explainDuration(text), {
      found: text,
      expected: 'a duration, such as 10s',
    });
  }
  throwErrors(problems);
}

function withCost(finding: Finding, context: LintContext): Finding {
  const cost = finding.fault === null ? null : costOf(context, finding.fault);
  return cost === null ? finding : { ...finding, played: cost };
}

/**
 * Returns the findings with their simulated cost. Only findings for which `isReported` holds are simulated.
 */
export function findingsOf(
  context: LintContext,
  isReported: (finding: Finding) => boolean = () => true,
): Found {
  validateExtension(context);
  const { findings, allowed } = find(context, RULES);
  const ordered = SEVERITIES.flatMap((severity) =>
    findings.filter((finding) => finding.severity === severity),
  );
  return {
    findings: ordered.map((finding) => (isReported(finding) ? withCost(finding, context) : finding)),
    allowed,
  };
}
