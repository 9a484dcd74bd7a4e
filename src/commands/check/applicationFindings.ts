/** Adds to the findings of `check` the applications that only a run shows to be unable to write. */

import { applicationWiringsOf } from '../../lint/applicationWirings.ts';
import type { LintContext } from '../../lint/lintContext.ts';
import { clientNotFollowing } from '../../lint/rules/clientNotFollowing.ts';
import { findAll, type LintResult } from '../../lint/runRules.ts';
import { prepare } from '../../load/prepare.ts';
import { lineText, unlessInputError } from '../../util/parsing/diagnostic.ts';
import { bySeverity } from '../../verdict/check/findings.ts';
import { EVIDENCE, gatherEvidence } from '../../verdict/evidence.ts';
import type { CheckRequest } from './arguments.ts';

export function withApplicationFindings(
  found: LintResult,
  context: LintContext,
  request: CheckRequest,
): LintResult {
  const prepared =
    applicationWiringsOf(context).length > 0 && unlessInputError(() => prepare(request.target, request));
  if (!prepared) return found;
  const rule = clientNotFollowing;
  const reported = found.findings.flatMap((each) => (each.rule === rule ? lineText(each.at) : []));
  const added = gatherEvidence('check', { prepared }, [EVIDENCE.applications]).flatMap(
    ({ at, text: message, fix, application, allow }) => {
      // The rule itself finds the applications that write until a fault.
      if (reported.some((line) => !application!.neverWrites || line === lineText(at!))) return [];
      const hit = { at: at!, message, fix, fault: null, allowId: allow };
      return findAll(context, [{ ...rule, find: () => [hit] }]);
    },
  );
  return { ...found, findings: bySeverity([...added, ...found.findings]) };
}
