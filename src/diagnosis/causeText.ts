/** Formats a Cause as text. Separate from cause.ts, so that printing a Cause does not load the search. */

import { effectsText, valuesText } from '../explain/figures.ts';
import { groupBy } from '../util/sorted.ts';
import { formatList, joinSentences } from '../util/text/format.ts';
import type { RunCause } from './cause.ts';
import { defectsText, evidenceText, isAboutSetting } from './defects/defect.ts';
import type { Reason } from './harmReasons.ts';
import type { StepOmission } from './trigger.ts';

/** For omissions that each have the same effect. */
function withoutText(omissions: readonly StepOmission[]): string {
  const names = omissions.map(({ steps }) => {
    const list = formatList(steps.map(({ name }) => name));
    if (steps.length === 1) return list;
    return `${steps.length === 2 ? 'both' : 'all of'} ${list}`;
  });
  if (names.length > 2) return `without any one of ${formatList(names)}`;
  return `without ${names.length === 2 ? 'either ' : ''}${names.join(' or ')}`;
}

function omissionTexts({ trigger, followUp }: RunCause): string[] {
  const groups = groupBy(
    trigger?.omissions ?? [],
    ({ steps, effect }) => `${steps.length} ${valuesText(effect)}`,
  );
  const texts = [...groups.values()].map((alike, index) => {
    const { effect } = alike[0]!;
    return `${withoutText(alike)}: ${index === 0 ? effectsText([effect]) : valuesText(effect)}`;
  });
  if (followUp === undefined) return texts;
  return [
    ...texts,
    `${withoutText(followUp.trigger.omissions)}, ${followUp.text} would be no worse than before`,
  ];
}

/** The trigger and the reasons as text, without the defects. */
export function reasonsText(cause: RunCause): string {
  const { trigger, reasons } = cause;
  const steps = [trigger?.step, ...(trigger?.omissions.flatMap((each) => each.steps) ?? [])];
  const beginsWithStep = steps.some(
    (step) => step !== undefined && step.atMs === reasons[0]?.masterFaultAtMs,
  );
  const start = beginsWithStep ? undefined : trigger?.step?.text;
  const shownReasons = reasons.filter(({ isSelfEvident }) => !isSelfEvident || start === undefined);
  return joinSentences([start, ...shownReasons.map(({ text }) => text), ...omissionTexts(cause)]);
}

/** The Cause as text, without a final full stop. Defects come first. Undefined if nothing is known. */
export function causeText(cause: RunCause): string | undefined {
  const named = cause.defects.filter((each) => each.cause !== undefined);
  const isRepeat = ({ subject, eventsAtMs }: Reason): boolean =>
    subject !== undefined &&
    named.some((each) => isAboutSetting(each, subject)) &&
    eventsAtMs.every((atMs) => atMs === cause.trigger?.step?.atMs);
  const reasons = cause.reasons.filter((each) => !isRepeat(each));
  return (
    joinSentences([defectsText(cause), reasonsText({ ...cause, reasons }), evidenceText(cause)]) || undefined
  );
}
