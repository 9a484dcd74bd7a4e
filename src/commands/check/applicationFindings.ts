/** Adds to the findings of `check` the applications that only a run shows to be unable to write. */

import { bySeverity } from '../../analysis/check/findings.ts';
import { gatherEvidence } from '../../analysis/verdict/evidence.ts';
import { applicationWiringsOf } from '../../input/lint/applicationWirings.ts';
import type { LintContext } from '../../input/lint/lintContext.ts';
import { clientNotFollowing } from '../../input/lint/rules/clientNotFollowing.ts';
import { findAll, type LintResult } from '../../input/lint/runRules.ts';
import { prepare } from '../../input/load/prepare.ts';
import { unlessInputError } from '../../util/parsing/diagnostic.ts';
import type { CheckRequest } from './arguments.ts';

export function withApplicationFindings(
  found: LintResult,
  context: LintContext,
  request: CheckRequest,
): LintResult {
  const prepared =
    applicationWiringsOf(context).length > 0 && unlessInputError(() => prepare(request.target, request));
  if (!prepared) return found;
  const reported = found.findings
    .filter(({ rule }) => rule === clientNotFollowing)
    .flatMap(({ at, repeats }) => [at, ...repeats.map((each) => each.at)]);
  const hits = gatherEvidence('check', { prepared })
    .filter(({ application }) => application!.neverWrites || reported.length === 0)
    .filter(({ at }) => !reported.some(({ file, line }) => file === at!.file && line === at!.line))
    .map(({ at, text, application }) => ({
      at: at!,
      message: text,
      fix: `Give ${application!.name} the Sentinels' addresses, the master name and the passwords of this deployment, and a network that it shares with each node.`,
      fault: null,
    }));
  const added = findAll(context, [{ ...clientNotFollowing, find: () => hits }]);
  return {
    ...found,
    findings: bySeverity([
      ...added.map((each) => ({ ...each, rule: clientNotFollowing })),
      ...found.findings,
    ]),
  };
}
