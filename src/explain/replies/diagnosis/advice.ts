/** A fix that changes a role stays marked until the report is concluded, because doubtful evidence removes it. */

import { type Cause, type CauseNames, withNames } from '../../../domain/causes/cause.ts';
import { denialAdvice } from '../../../domain/causes/denialAdvice.ts';
import type { ManualRepair } from '../../../domain/causes/manualRepairs.ts';
import { withoutFullStop } from '../../../util/text/format.ts';
import type { Fact } from './fact.ts';

export type DiagnosisAdvice = string | { readonly text: string; readonly changesRole: true };

export const adviceText = (advice: DiagnosisAdvice): string =>
  typeof advice === 'string' ? advice : advice.text;

export const changesRole = (advice: DiagnosisAdvice): boolean =>
  typeof advice !== 'string' && advice.changesRole;

export function reworded(advice: DiagnosisAdvice, reword: (text: string) => string): DiagnosisAdvice {
  return typeof advice === 'string' ? reword(advice) : { ...advice, text: reword(advice.text) };
}

/** Fills in the names, and drops the full stop. */
export function adviceWith(
  repair: ManualRepair | undefined,
  text: string,
  names?: CauseNames,
): DiagnosisAdvice {
  const filled = withoutFullStop(withNames(text, names));
  return repair?.changesRole ? { text: filled, changesRole: true } : filled;
}

export function adviceFor(cause: Cause, names?: CauseNames, isConfirmed = true): DiagnosisAdvice {
  if (isConfirmed || cause.cautiousFix === undefined) return adviceWith(cause.repair, cause.fix, names);
  return adviceWith(cause.cautiousRepair, cause.cautiousFix, names);
}

/** Grants what the facts show to be denied. Undefined if they show nothing for this cause. */
export function adviceOnDenials({ confirmedBy = [] }: Cause, facts: readonly Fact[]): string | undefined {
  const denials = facts.flatMap(({ kind, denial }) => (denial && confirmedBy.includes(kind) ? denial : []));
  return denials.length === 0 ? undefined : denialAdvice(...denials);
}
