/** The run along the axis of time, as spans: faults, masters, opinions, writes, and where the time goes. */

import type { Opinion, Trace } from '../../../analysis/trace/film.ts';
import type { ServerShot } from '../../../analysis/trace/shots.ts';
import { meaningOf } from '../../../domain/document/actions/actions.ts';
import type { RunAction, RunClient } from '../../../domain/document/runDocument.ts';
import { FIGURES } from '../../../domain/metrics/figures.ts';
import { count, list, span } from '../../../util/text/numbers.ts';
import type { Showing } from '../showing.ts';

export interface Span {
  readonly from: number;
  readonly to: number;
  readonly look:
    | 'good'
    | 'good hatched'
    | 'good soft'
    | 'bad'
    | 'bad hatched'
    /** Grows from nothing. */
    | 'wedge'
    /** A line with two ends. */
    | 'gap'
    | 'gone'
    | 'grey'
    | 'grey gap'
    | 'phase';
  readonly text: string;
}

export interface Lane {
  readonly label: string;
  readonly kind: 'master' | 'opinion' | 'writes' | 'phases';
  readonly spans: readonly Span[];
}

export interface Mark {
  readonly t: number;
  readonly text: string;
}

export function marksOf({ actions }: Pick<Trace['document'], 'actions'>): Mark[] {
  return actions.map((action) => ({ t: action.t, text: markText(action) }));
}

function markText(action: RunAction): string {
  const words = action.args.flat().map(String);
  if (action.do === 'command') return words.join(' ');
  const [happens] = (meaningOf(action)?.happens ?? action.do).split(/[:,]/);
  return `${list(words.filter((word) => !/^\d/.test(word)))} ${happens}`;
}

/** From each entry of a track to the next, or to the end. */
function pieces<Shot>(track: readonly { readonly t: number; readonly shot: Shot }[], end: number) {
  return track.map(({ t, shot }, index) => ({ from: t, to: track[index + 1]?.t ?? end, shot }));
}

function joined(spans: readonly Span[]): Span[] {
  const result: Span[] = [];
  for (const each of spans) {
    const last = result.at(-1);
    if (last !== undefined && last.to === each.from && last.look === each.look && last.text === each.text)
      result[result.length - 1] = { ...last, to: each.to };
    else result.push(each);
  }
  return result;
}

function masterLanes({ servers, document }: Trace): Lane[] {
  const isMaster = ({ life, role }: ServerShot) => life !== 'down' && life !== 'booting' && role === 'master';
  const all = Object.entries(servers).flatMap(([name, track]) => {
    const spans = pieces(track, document.durationMs).flatMap(({ from, to, shot }): Span[] => {
      if (!isMaster(shot)) return [];
      if (shot.refuses !== null || shot.life === 'stopped')
        return [
          {
            from,
            to,
            look: 'good hatched',
            text: `${name} ${shot.life === 'stopped' ? 'hangs' : 'refuses writes'}`,
          },
        ];
      return [{ from, to, look: shot.isolation === 0 ? 'good' : 'bad', text: name }];
    });
    return spans.length === 0 ? [] : [joined(spans)];
  });
  all.sort((a, b) => a[0]!.from - b[0]!.from);
  // Masters that follow each other share a lane.
  const lanes: Span[][] = [];
  for (const spans of all) {
    const free = lanes.find((lane) => !lane.some((a) => spans.some((b) => a.from < b.to && b.from < a.to)));
    if (free === undefined) lanes.push([...spans]);
    else free.push(...spans);
  }
  return lanes.map((spans, index) => ({ label: index === 0 ? 'Master' : '', kind: 'master', spans }));
}

function opinionSpans({ track, silences }: Opinion, end: number): Span[] {
  const states = pieces(track, end);
  const held = states.flatMap(({ from, to, shot }): Span[] => {
    if (shot === null) return [{ from, to, look: 'gone', text: '' }];
    if (!shot.sdown) return [];
    return [{ from, to, look: shot.odown ? 'bad' : 'bad hatched', text: '' }];
  });
  const wedges = silences.flatMap(([from, to]): Span[] => {
    const held = states.find(({ from: at, shot }) => shot?.sdown && at >= from && at <= to)?.from ?? to;
    return [{ from, to: held, look: 'wedge', text: '' }];
  });
  return [...wedges, ...joined(held)];
}

function opinionLanes({ sentinels, document }: Trace, master: string): Lane[] {
  return Object.entries(sentinels).map(([name, opinions], index) => ({
    label: index === 0 ? `Opinion of ${name}` : name,
    kind: 'opinion',
    spans: opinions[master] === undefined ? [] : opinionSpans(opinions[master], document.durationMs),
  }));
}

function writeSpans({ gaps, lost }: RunClient, startAt: number, end: number): Span[] {
  const spans: Span[] = [];
  let from = startAt;
  for (const [gapFrom, gapTo] of gaps) {
    if (gapFrom > from) spans.push({ from, to: gapFrom, look: 'good soft', text: '' });
    const isOpen = gapTo >= end - 1;
    spans.push({
      from: Math.max(startAt, gapFrom),
      to: gapTo,
      look: 'gap',
      text: isOpen ? 'no write to the end' : `no write for ${span(gapTo - gapFrom)}`,
    });
    from = gapTo;
  }
  if (from < end) spans.push({ from, to: end, look: 'good soft', text: '' });
  if (lost === null || lost.count === 0) return spans;
  const text = `${count(lost.count, 'write')} acknowledged, then lost`;
  return [
    ...spans,
    { from: lost.first!, to: Math.max(lost.last!, lost.first! + 1), look: 'bad hatched', text },
  ];
}

function phaseSpans({ phases }: Showing): Span[] {
  if (phases === null) return [];
  let at = phases.startAt;
  return phases.phases.map(({ name, ms }) => {
    const from = at;
    at += ms;
    return { from, to: at, look: 'phase', text: `${FIGURES[name].label} ${span(ms)}` };
  });
}

/** One lane for each client; `lookOf` says how a span looks there. */
export function writesLanes(
  { clients, durationMs }: Pick<Trace['document'], 'clients' | 'durationMs'>,
  startAt: number,
  label: string,
  lookOf: (span: Span) => Span['look'],
): Lane[] {
  return clients.map((client) => ({
    label: clients.length > 1 ? `${label}: ${client.name}` : label,
    kind: 'writes',
    spans: writeSpans(client, startAt, durationMs).map((each) => ({ ...each, look: lookOf(each) })),
  }));
}

export function lanesOf(showing: Showing, original: Showing | null, master: string, startAt: number): Lane[] {
  const { film } = showing;
  const before = original?.film.document ?? { clients: [], durationMs: 0 };
  const spent = phaseSpans(showing);
  return [
    ...masterLanes(film),
    ...opinionLanes(film, master),
    ...writesLanes(film.document, startAt, 'Writes', ({ look }) => look),
    ...writesLanes(before, startAt, 'Originally', ({ look }) => (look === 'gap' ? 'grey gap' : 'grey')),
    ...(spent.length === 0 ? [] : [{ label: 'Time goes to', kind: 'phases', spans: spent } as const]),
  ];
}
