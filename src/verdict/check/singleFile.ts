/** Checks one config file. Only the rules that this file settles are judged, and nothing is simulated. */

import { changedServerOf } from '../../domain/deployment/changes/serverChange.ts';
import type { LoadOptions } from '../../domain/deployment/loadOptions.ts';
import { type ServerVersion, SIMULATED_VERSION } from '../../domain/deployment/versions/serverVersion.ts';
import { type ConfKind, readSingleConfFile } from '../../input/conf/singleConfFile.ts';
import { createLintContext, type LintContext } from '../../lint/lintContext.ts';
import { readAllowSettings } from '../../lint/readAllowed.ts';
import type { LintRule } from '../../lint/rule.ts';
import { type LintResult, runRules } from '../../lint/runRules.ts';
import { LINE_RULES, PARTLY_JUDGED, WHOLE_FILE_RULES } from '../../lint/singleFileRules.ts';
import { reportIgnoredOptions } from '../../load/ignoredOptions.ts';
import { asPlaceholderLimit } from '../../load/setupFiles.ts';
import { UNSUPPORTED_RULE } from '../../util/parsing/problems.ts';
import { capitalizeWord } from '../../util/text/format.ts';
import { withChangesApplied } from './changedContext.ts';
import { LINT_RULES } from './checkRules.ts';
import { bySeverity } from './findings.ts';
import { mergeRepeats } from './mergeRepeats.ts';
import { withNarrowIds } from './narrowIds.ts';

/** The limits of a check of one file. */
export interface SingleFileScope {
  readonly kind: ConfKind;
  /** The version as which the file was read. */
  readonly server: ServerVersion;
  /** The ids of the rules that need other nodes or a Compose file, and that found nothing here. */
  readonly notJudged: readonly string[];
}

export interface SingleFileResult {
  readonly context: LintContext;
  readonly found: LintResult;
  readonly scope: SingleFileScope;
}

export function checkSingleFile(path: string, kind: ConfKind, options: LoadOptions): SingleFileResult {
  reportIgnoredOptions(options, 'a single config file', path);
  const server = changedServerOf(options.change);
  const read = readSingleConfFile(path, kind, server);
  const draft = {
    ...read,
    problems: read.problems.map(asPlaceholderLimit),
    allowed: readAllowSettings(options.set ?? []),
  };
  const changed = withChangesApplied(createLintContext(draft, new Map(), null), options);
  // The rules about a server's own settings look at the master of each group.
  const context = {
    ...changed,
    groups: changed.draft.redis.map((master) => ({ master, replicas: [], monitors: [] })),
  };
  // A part that could not be read may override any setting.
  const isComplete = !draft.problems.some(
    ({ rule, severity }) => rule === UNSUPPORTED_RULE && severity === 'error',
  );
  const judged = [...LINE_RULES, ...(isComplete ? WHOLE_FILE_RULES[kind] : [])];
  const rules = [...judged, ...(isComplete ? PARTLY_JUDGED : [])];
  const withId = (candidates: readonly LintRule[], id: string) => candidates.filter((rule) => rule.id === id);
  const ordered = LINT_RULES.flatMap(({ id }) => withId(rules, id));
  const result = withNarrowIds(runRules(context, ordered), context);
  const findings = bySeverity(result.findings).map((finding) => ({
    ...finding,
    rule: withId(LINT_RULES, finding.rule.id)[0]!,
    statement: capitalizeWord(finding.statement),
    message: capitalizeWord(finding.message),
    fault: null,
  }));
  const settled = new Set([...judged, ...findings.map(({ rule }) => rule)].map(({ id }) => id));
  const { node } = [...context.draft.redis, ...context.draft.sentinels][0]!;
  return {
    context,
    found: { ...result, findings: mergeRepeats(findings, context) },
    scope: {
      kind,
      server: node.server ?? SIMULATED_VERSION,
      notJudged: LINT_RULES.map(({ id }) => id).filter((id) => !settled.has(id)),
    },
  };
}
