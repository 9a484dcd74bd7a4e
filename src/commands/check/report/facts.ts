/** Chooses what the default screen of `check` lists: one entry for each fact, and only those that matter most. */

import { NOT_CHECKED_RULE } from '../../../domain/deployment/allowedRules.ts';
import type { LintFinding } from '../../../lint/runRules.ts';
import { ownFirst } from '../../../verdict/check/reportOrder.ts';

/** The findings that one change removes. The first is the most severe, and stands for all. */
export type FindingGroup = readonly [LintFinding, ...LintFinding[]];

/** Besides the errors. */
const MAX_LISTED = 3;

const needsMoreNodes = ({ rule, repairs }: LintFinding): boolean =>
  repairs.length > 0 && (rule.repairs ?? []).some((id) => id === 'add-replica' || id === 'majority-quorum');

function isSameFact(first: LintFinding, other: LintFinding): boolean {
  if (other.causedBy !== undefined) return other.causedBy === first.rule;
  const groups = new Set([first, other].flatMap(({ fault }) => fault?.group ?? []));
  if (first.rule === other.rule || groups.size > 1 || other.severity === 'note') return false;
  return (
    first.fixWithoutRemark === other.fixWithoutRemark || (needsMoreNodes(first) && needsMoreNodes(other))
  );
}

/** `findings` come most severe first. */
export function factsOf(findings: readonly LintFinding[]): FindingGroup[] {
  const facts = new Map<LintFinding, [LintFinding, ...LintFinding[]]>();
  for (const finding of findings) {
    const fact = [...facts.values()].findLast((all) => all.some((each) => isSameFact(each, finding)));
    if (fact === undefined) facts.set(finding, [finding]);
    else fact.push(finding);
  }
  return ownFirst([...facts.keys()]).map((first) => facts.get(first)!);
}

/** The selections that a screen may list, the longest first. Each has the first fact and all errors. */
export function selectionsOf(facts: readonly FindingGroup[]): FindingGroup[][] {
  const isRequired = (fact: FindingGroup) => fact === facts[0] || fact[0].severity === 'error';
  const hasOwnError = facts.some(([{ severity, isCommon }]) => severity === 'error' && !isCommon);
  const hasOnlyNotes = facts.every(([{ severity }]) => severity === 'note');
  const unchecked = facts.filter(([{ rule }]) => rule.id === NOT_CHECKED_RULE).slice(0, 1);
  const matters = ([{ severity, isCommon }]: FindingGroup): boolean =>
    severity === 'note' ? hasOnlyNotes : !(isCommon && hasOwnError);
  const optional = [...new Set([...unchecked, ...facts.filter(matters)])].filter((fact) => !isRequired(fact));
  const count = Math.min(optional.length, facts[0]?.[0].severity === 'error' ? MAX_LISTED : MAX_LISTED - 1);
  return Array.from({ length: count + 1 }, (_, dropped) => {
    const listed = optional.slice(0, count - dropped);
    return facts.filter((fact) => isRequired(fact) || listed.includes(fact));
  });
}
