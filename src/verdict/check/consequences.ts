/** Lists the findings that merely follow from another under that one, without a fix of their own. */

import { outcomeOfFinding } from '../../lint/findingOutcome.ts';
import type { LintFinding } from '../../lint/runRules.ts';
import { lineText } from '../../util/parsing/diagnostic.ts';
import { groupBy } from '../../util/sorted.ts';

const followsFrom = (finding: LintFinding, cause: LintFinding): boolean =>
  cause.entails?.includes(finding.rule.id) === true &&
  new Set([finding, cause].flatMap(({ fault }) => fault?.group ?? [])).size <= 1;

/** `findings` come most severe first. A cause moves up to the place and severity of its first consequence. */
export function withConsequencesUnderCauses(findings: readonly LintFinding[]): LintFinding[] {
  const rootOf = (finding: LintFinding): LintFinding => {
    const cause = findings.find((each) => followsFrom(finding, each));
    return cause === undefined ? finding : rootOf(cause);
  };
  return [...groupBy(findings, rootOf)].flatMap(([root, all]) => {
    const fix = `None of its own: it follows from ${root.rule.id} (${lineText(root.at)}).`;
    const consequences = all
      .filter((each) => each !== root)
      .map((each) => ({
        ...each,
        causedBy: root.rule,
        fix,
        fixWithoutRemark: fix,
        remark: undefined,
        repairs: [],
        advice: [],
        repeats: each.repeats.map((repeat) => ({ ...repeat, fix })),
      }));
    // Verdicts skip consequences, so a cause that is harmless by itself must carry their outcome.
    const outcome = outcomeOfFinding(root) ?? consequences.map(outcomeOfFinding).find(Boolean);
    return [{ ...root, severity: all[0]!.severity, ...(outcome && { outcome }) }, ...consequences];
  });
}
