/** Formats one finding of `explain`: its title, steps and notes, 100 columns wide. */

import { type Finding, type Step, stepSentence } from '../../explain/explanation.ts';
import { lineText } from '../../util/parsing/diagnostic.ts';
import { capitalizeAdvice, withoutFullStop } from '../../util/text/format.ts';
import type { Paint } from '../../util/text/terminalColours.ts';
import { PAGE_WIDTH, withLabelColumn, wrapKeepingUnits } from '../../util/text/wrap.ts';
import { headlineOf } from '../screen.ts';
import type { TimeFormatter } from './logCoverageText.ts';

/** A labelled sentence about a finding. */
export interface Note {
  readonly label: 'Cause:' | 'Follows:' | 'Fix:' | 'Outlook:' | 'Unknown:';
  readonly text: string;
}

const MIN_TIME_WIDTH = 10;
const GAP = '  ';

/** Returns the notes of a finding. A configuration problem comes first, because no other fix helps without it. */
export function notesOf({
  kind,
  lasting,
  toChange,
  ahead,
  follows = [],
  unknown,
  causes = [],
}: Finding): Note[] {
  const notes = (label: Note['label'], texts: readonly string[]) => texts.map((text) => ({ label, text }));
  // The fixes of several candidates depend on the answer to the open question. So do those for replies.
  if (causes.length > 1 || kind === 'state')
    return [
      ...notes('Follows:', follows),
      ...notes('Unknown:', unknown),
      ...notes('Fix:', toChange.map(capitalizeAdvice)),
    ];

  return [
    ...(lasting === undefined
      ? []
      : [
          ...notes('Cause:', [`${lasting.why} (${lineText(lasting.at)})`]),
          ...notes('Fix:', [withoutFullStop(lasting.fix)]),
        ]),

    ...notes('Follows:', follows),
    ...notes('Fix:', toChange.map(capitalizeAdvice)),
    ...notes('Outlook:', ahead === null ? [] : [ahead.text]),
    ...notes('Unknown:', unknown),
  ];
}

export function titleLines({ kind, title }: Finding, paint: Paint): string[] {
  const isFailure = kind === 'no-failover' || kind === 'lost-writes';
  const { lines, rest } = headlineOf({ verdict: null, result: title }, paint);
  return [
    ...(isFailure ? lines.map(paint.red) : lines),
    ...rest.flatMap((text) => wrapKeepingUnits(text, PAGE_WIDTH - GAP.length)).map((line) => GAP + line),
  ];
}

/** The steps and notes below a title. */
export function bodyLines(
  steps: readonly Step[],
  notes: readonly Note[],
  paint: Paint,
  clock: TimeFormatter,
): string[] {
  const timeOf = ({ at }: Step) => (at === null ? '' : clock(at));
  const width = steps.reduce((widest, each) => Math.max(widest, timeOf(each).length + 1), MIN_TIME_WIDTH);
  const row = (label: string, text: string) =>
    withLabelColumn(
      label.padStart(width),
      wrapKeepingUnits(text, PAGE_WIDTH - width - GAP.length),
      width + GAP.length,
    );
  return [
    ...steps.flatMap((each) => {
      const reason = each.because === '' ? '' : `: ${each.because}`;
      if (each.rule === null) return row(timeOf(each), `${stepSentence(each)}${reason}`);
      const rule = `[${each.rule}]`;
      const lines = row(timeOf(each), `${stepSentence(each)}${reason} ${rule}`);
      return lines.map((line) => line.replace(rule, paint.dim(rule)));
    }),
    ...notes.flatMap(({ label, text }) => row(label, text)),
  ];
}
