/** What is wrong with a deployment, by all rules, the gravest first. */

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

/** A rule that is allowed by a wrong name would go on being told, and a promise that is no time would count as kept. */
function checkExtension(site: LintContext): void {
  const problems: Problems = [];
  const ids = RULES.map(({ id }) => id);
  for (const { id, at } of allowedIn(site)) {
    if (ids.includes(id)) continue;
    const details = { found: id, expected: 'a rule of sentinelsim check', hint: suggestion(id, ids) };
    addError(problems, at, `there is no rule ${id}`, details);
  }
  const promise = child(site.compose?.project.extension ?? undefined, 'promise');
  const text = promise?.kind === 'scalar' ? promise.text : '';
  if (promise !== undefined && parseDuration(text) === null) {
    addError(problems, promise.at, explainDuration(text), {
      found: text,
      expected: 'a duration, such as 10s',
    });
  }
  throwErrors(problems);
}

function withCost(finding: Finding, site: LintContext): Finding {
  const played = finding.fault === null ? null : costOf(site, finding.fault);
  return played === null ? finding : { ...finding, played };
}

/** `isTold`: what nobody reads need not be played. */
export function findingsOf(site: LintContext, isTold: (finding: Finding) => boolean = () => true): Found {
  checkExtension(site);
  const { findings, allowed } = find(site, RULES);
  const ordered = SEVERITIES.flatMap((severity) =>
    findings.filter((finding) => finding.severity === severity),
  );
  return {
    findings: ordered.map((finding) => (isTold(finding) ? withCost(finding, site) : finding)),
    allowed,
  };
}
