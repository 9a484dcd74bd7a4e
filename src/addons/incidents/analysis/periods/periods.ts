/** Finds the periods in which the states of several nodes together meet a condition. */

import type { ImportedLine } from '../../../../domain/runResult/importedLogs.ts';
import { sortSteps, step } from '../../../../explain/explanation.ts';
import type { DraftFinding } from '../../../../explain/replies/diagnosis/requests.ts';
import { formatMs } from '../../../../util/text/format.ts';
import { addressOf } from '../causes/nodeLogs.ts';
import type { LoggedSpan } from '../history/history.ts';

export interface Period {
  readonly fromT: number;
  toT: number;
  /** The last of the largest sets of spans that met the condition. */
  spans: readonly LoggedSpan[];
  /** Absent if a log breaks off first. */
  endedBy?: ImportedLine | undefined;
}

/** Shorter periods are part of any change of roles, or come from the difference between two clocks. */
export const MIN_PERIOD_MS = 2000;
const MAX_PERIODS = 10;

/** `select` returns those of the spans of one instant that meet the condition, or none. Keeps the last periods. */
export function periodsOf(
  spans: readonly LoggedSpan[],
  select: (now: LoggedSpan[]) => readonly LoggedSpan[],
): Period[] {
  const changes = spans
    .flatMap((span) => [span.line.t, span.toT].map((t) => ({ t, span })))
    .sort((a, b) => a.t - b.t);
  const now = new Set<LoggedSpan>();
  const periods: Period[] = [];
  let previous: readonly LoggedSpan[] = [];
  for (const [index, { t, span }] of changes.entries()) {
    if (!now.delete(span)) now.add(span);
    if (changes[index + 1]?.t === t) continue;
    const selected = select([...now]);
    if (previous.length === 0 && selected.length > 0) periods.push({ fromT: t, toT: t, spans: selected });
    else if (previous.length > 0) {
      const period = periods.at(-1)!;
      period.toT = t;
      period.endedBy =
        previous.find((each) => each.endedBy?.t === t)?.endedBy ?? (now.has(span) ? span.line : undefined);
      if (selected.length >= period.spans.length) period.spans = selected;
    }
    previous = selected;
  }
  return periods
    .filter(({ fromT, toT, endedBy }) => !endedBy || toT - fromT >= MIN_PERIOD_MS)
    .slice(-MAX_PERIODS);
}

export const nodesOf = (spans: readonly LoggedSpan[]): string[] =>
  [...new Set(spans.map(({ line }) => line.node))].sort();

/** A lower bound, because the states before and after a period may be unknown. */
export function lengthOf({ fromT, toT, endedBy }: Period): string {
  return endedBy ? ` for at least ${formatMs(toT - fromT)}` : ' when last logged';
}

/** A node logs nothing while nothing changes, so the last lines of several logs count as simultaneous. */
export const withSlack = (span: LoggedSpan): LoggedSpan =>
  span.endedBy ? span : { ...span, toT: span.toT + MIN_PERIOD_MS };

function stateText({ aspect, value, event }: LoggedSpan): string {
  if (aspect === 'mark') return `marks ${addressOf(event!)} as ${value}`;
  const verbs: Partial<Record<LoggedSpan['aspect'], string>> = {
    process: 'is',
    role: 'is a',
    master: 'follows',
    'refused-by': 'is refused by',
  };
  return `${verbs[aspect] ?? `has ${aspect}`} ${value}`;
}

export function periodFinding(
  { fromT, toT, spans, endedBy }: Period,
  texts: Partial<DraftFinding> & Pick<DraftFinding, 'title'>,
): DraftFinding {
  const steps = spans.map((span) =>
    step(span.line.t, span.line.node, stateText(span), {
      importance: span.line.t < fromT ? 'medium' : 'high',
    }),
  );
  return {
    kind: 'period',
    subject: spans[0]!.event?.master ?? spans[0]!.line.node,
    at: fromT,
    until: endedBy ? toT : null,
    steps: sortSteps(steps),
    ahead: null,
    follows: [],
    toChange: [],
    unknown: [],
    ...texts,
  };
}
