import { NOT_CHECKED_RULE, notCheckedId } from '../../domain/deployment/allowedRules.ts';
import { uncheckedDirectivesOf } from '../../domain/deployment/config/uncheckedDirectives.ts';
import { directivePositionsOf } from '../../domain/deployment/deploymentDraft.ts';
import { uncheckedVersionsOf } from '../../domain/deployment/versions/uncheckedVersions.ts';
import { addVersionNotes } from '../../domain/deployment/versions/versionNote.ts';
import { needsValue } from '../../domain/verdict/notChecked.ts';
import type { Diagnostic } from '../../util/parsing/diagnostic.ts';
import { uniqueDiagnostics } from '../../util/parsing/problems.ts';
import { capitalizeWord, withoutFullStop } from '../../util/text/format.ts';
import { deploymentOf, type LintContext } from '../lintContext.ts';
import type { StaticRule } from '../rule.ts';
import { uncheckedContainersOf } from '../uncheckedContainers.ts';

/** Everything that loading the deployment would report as not checked, including what the user allows. */
export function uncheckedNotesOf(context: LintContext): readonly Diagnostic[] {
  const { draft } = context;
  const problems = [...context.problems, ...uncheckedContainersOf(context)];
  addVersionNotes({ ...draft, problems });
  const redis = draft.redis.map(({ node, places }) =>
    draft.isTopology ? node : { ...node, lines: directivePositionsOf(places) },
  );
  const deployment = { ...deploymentOf(context), redis };
  const all = [...problems, ...uncheckedVersionsOf(deployment), ...uncheckedDirectivesOf(deployment)];
  return uniqueDiagnostics(all.filter((each) => each.notChecked !== undefined));
}

export const notChecked: StaticRule = {
  id: NOT_CHECKED_RULE,
  severity: 'warning',
  when: 'A part of the input can matter to a failover, but is not simulated.',
  costs: 'Unknown. No command gives a plain PASS.',
  fix: 'Remove it, or verify it yourself and allow the item.',
  source: 'docs/reference/not-checked.md',
  notSimulated: 'not-simulated',
  find: (context) =>
    uncheckedNotesOf(context).map((note) => {
      const { at, message, hint, notChecked: item } = note;
      const allowId = notCheckedId(item!);
      const accept = needsValue(note)
        ? 'Give the value, because it can decide the verdict.'
        : `Verify it yourself, and then allow ${allowId}.`;
      return {
        at,
        allowId,
        message: `${capitalizeWord(withoutFullStop(message))}.`,
        fix: hint === '' ? accept : `${accept} Or ${hint}`,
      };
    }),
};
