/** Formats a Cause as text. Separate from cause.ts, so that printing a Cause does not load the search. */

import { joinSentences } from '../util/text/format.ts';
import type { RunCause } from './cause.ts';
import { defectsText, isAboutSetting } from './defects/defect.ts';
import type { Reason } from './harmReasons.ts';

/** The trigger and the reasons as text, without the defects. */
export function reasonsText({ trigger, reasons }: RunCause): string {
  const start = reasons[0]?.masterFaultAtMs === trigger?.atMs ? undefined : trigger?.text;
  const shownReasons = reasons.filter(({ isSelfEvident }) => !isSelfEvident || start === undefined);
  return joinSentences([start, ...shownReasons.map(({ text }) => text)]);
}

/** The Cause as text, without a final full stop. Defects come first. Undefined if nothing is known. */
export function causeText(cause: RunCause): string | undefined {
  const named = cause.defects.filter((each) => each.cause !== undefined);
  if (named.length === 0) return joinSentences([reasonsText(cause), defectsText(cause)]) || undefined;
  const isRepeat = ({ subject, eventsAtMs }: Reason): boolean =>
    subject !== undefined &&
    named.some((each) => isAboutSetting(each, subject)) &&
    eventsAtMs.every((atMs) => atMs === cause.trigger?.atMs);
  const reasons = cause.reasons.filter((each) => !isRepeat(each));
  return joinSentences([defectsText(cause), reasonsText({ ...cause, reasons })]);
}
