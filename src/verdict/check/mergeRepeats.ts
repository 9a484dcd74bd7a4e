/** Merges the findings that say the same about different lines, nodes or masters. */
import { type LintContext, nameOf } from '../../lint/lintContext.ts';
import type { LintFinding } from '../../lint/runRules.ts';

const WORD = /[\w-]+(?:\.[\w-]+)*/g;

function namesIn({ draft, monitorSets, compose }: LintContext): ReadonlySet<string> {
  const named = [
    ...monitorSets,
    ...(compose?.project.services ?? []),
    ...(draft.kubernetes?.workloads ?? []),
  ];
  return new Set([...[...draft.redis, ...draft.sentinels].map(nameOf), ...named.map(({ name }) => name)]);
}

export function mergeRepeats(findings: readonly LintFinding[], context: LintContext): readonly LintFinding[] {
  const names = namesIn(context);
  const withoutNames = (text: string) => text.replace(WORD, (word) => (names.has(word) ? '' : word));
  const mentioned = ({ message }: LintFinding) =>
    [...new Set(message.match(WORD))].filter((word) => names.has(word));
  const merged = new Map<string, LintFinding>();
  for (const finding of findings) {
    const { rule, severity, at, message, fix, fault, repairs } = finding;
    const key = JSON.stringify([rule.id, severity, withoutNames(message), withoutNames(fix)]);
    const first = merged.get(key);
    if (first === undefined) merged.set(key, finding);
    else {
      const subjects = mentioned(finding).filter((name) => !mentioned(first).includes(name));
      const repeats = [...first.repeats, { at, message, fix, fault, subjects }];
      merged.set(key, { ...first, repeats, repairs: [...first.repairs, ...repairs] });
    }
  }
  return [...merged.values()];
}
