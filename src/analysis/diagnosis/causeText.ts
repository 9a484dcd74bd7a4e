/** The words of a Cause. They load without the search for it. */

import { joinSentences } from '../../util/text/format.ts';
import type { RunCause } from './cause.ts';
import { defectsText } from './defects/defect.ts';

/** What the run shows, without the defects. */
export function reasonsText({ trigger, reasons }: RunCause): string {
  const start = reasons[0]?.masterFaultAtMs === trigger?.atMs ? undefined : trigger?.text;
  return joinSentences([start, ...reasons.map(({ text }) => text)]);
}

/** Clauses without a final full stop. A guess comes last, and any other defect first. Undefined if nothing is known. */
export function causeText(cause: RunCause): string | undefined {
  const clauses = [defectsText(cause), reasonsText(cause)];
  const isNamed = cause.evidence !== 'likely' && cause.defects.some((each) => each.cause !== undefined);
  return joinSentences(isNamed ? clauses : clauses.toReversed()) || undefined;
}
