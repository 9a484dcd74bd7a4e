/** Config files name no version. A finding that another version would not have says so. */

import { draftWithServer } from '../../domain/deployment/changes/serverChange.ts';
import { formatVersion, SIMULATED_VERSION } from '../../domain/deployment/versions/serverVersion.ts';
import { isVersionAtLeast } from '../../domain/deployment/versions/versions.ts';
import { FILE_RULES } from '../../lint/allRules.ts';
import { createLintContext, type LintContext } from '../../lint/lintContext.ts';
import type { LintFinding } from '../../lint/runRules.ts';
import { lineText } from '../../util/parsing/diagnostic.ts';

/** Those that Linux distributions ship beside 7.0. */
const OTHER_VERSIONS = ['6.2', '6.0', '8.0'];

export function withVersionMarks(
  findings: readonly LintFinding[],
  context: LintContext,
): readonly LintFinding[] {
  const { draft, boxes, compose } = context;
  if (draft.isTopology || draft.redis.some(({ node }) => node.server && !node.server.isGuess))
    return findings;
  // A version that was guessed from a directive is the first that has it.
  const guess = draft.redis[0]?.node.server;
  const plausible = OTHER_VERSIONS.filter(
    (version) => guess === undefined || !isVersionAtLeast(guess, version),
  );
  const others = plausible.map((version) => {
    const changed = draftWithServer(draft, [{ name: 'server', value: `redis:${version}` }]);
    return { ...context, ...createLintContext(changed, boxes, compose), problems: context.problems, version };
  });
  return findings.map((finding) => {
    const { rule, at, message } = finding;
    if (!FILE_RULES.includes(rule)) return finding;
    const other = others.find((each) => rule.find(each).every((hit) => lineText(hit.at) !== lineText(at)));
    if (other === undefined) return finding;
    const mark = `This assumes ${formatVersion(guess ?? SIMULATED_VERSION)}, and does not hold with --change server=redis:${other.version}.`;
    return { ...finding, message: `${message} ${mark}` };
  });
}
