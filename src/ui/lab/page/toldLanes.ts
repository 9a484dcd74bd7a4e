/** The lanes of a run that nobody filmed: whom the Sentinels named, whom they held for down, what clients saw. */
import { parseSwitch } from '../../../domain/document/payload.ts';
import type { RunDocument } from '../../../domain/document/runDocument.ts';
import { type DownSpan, downSpans } from '../../../domain/document/states.ts';
import { type Lane, type Span, writesLanes } from './lanes.ts';

/** From the first Sentinel's +switch-master of each change on. */
function namedLanes({ events, durationMs }: RunDocument, startAt: number): Lane[] {
  const spans = new Map<string, Span[]>();
  for (const { t, event, message } of events) {
    if (event !== '+switch-master') continue;
    const { master, from, to } = parseSwitch(message);
    const own = spans.get(master) ?? [{ from: startAt, to: durationMs, look: 'good soft', text: from }];
    spans.set(master, own);
    const last = own.at(-1)!;
    if (last.text === to) continue;
    own[own.length - 1] = { ...last, to: t };
    own.push({ from: t, to: durationMs, look: 'good soft', text: to });
  }
  return [...spans].map(([master, own]) => ({
    label: spans.size > 1 ? `Named for ${master}` : 'Named as master',
    kind: 'master',
    spans: own,
  }));
}

function downSpan({ from, until, began }: DownSpan, end: number, text: string): Span {
  const isAgreed = began.event === '+odown';
  return { from, to: until ?? end, look: isAgreed ? 'bad' : 'bad hatched', text: isAgreed ? '' : text };
}

/** Masters alone: the rest is in the story. */
function heldLanes({ events, durationMs }: RunDocument): Lane[] {
  const held = downSpans(events).filter(({ type }) => type === 'master');
  const sentinels = [...new Set(held.map(({ sentinel }) => sentinel))].sort();
  const isSeveral = new Set(held.map(({ host }) => host)).size > 1;
  return sentinels.map((sentinel, index) => ({
    label: index === 0 ? `Down, says ${sentinel}` : sentinel,
    kind: 'opinion',
    spans: held
      .filter((span) => span.sentinel === sentinel)
      .map((span) => downSpan(span, durationMs, isSeveral ? span.host : '')),
  }));
}

export function toldLanes(document: RunDocument, startAt: number): Lane[] {
  return [
    ...namedLanes(document, startAt),
    ...heldLanes(document),
    ...writesLanes(document, startAt, 'Writes', ({ look }) => look),
  ];
}
