/** Spans in which a master was away, or was held for down by at least one Sentinel. */

import { isRepair, meaningOf } from '../../domain/document/actions/actions.ts';
import type { RunAction } from '../../domain/document/runDocument.ts';
import { type DownSpan, downSpans } from '../../domain/document/states.ts';
import { list } from '../../util/text/numbers.ts';
import { actionsOn } from './downSteps.ts';
import { type Evidence, masterNodeAt } from './evidence.ts';

export interface Episode {
  readonly master: string;
  readonly host: string;
  readonly from: number;
  /** Null: to the end of the run. */
  readonly until: number | null;
  /** When the trouble itself was over; the last Sentinel may hold the node for down a little longer. */
  readonly troubleUntil: number | null;
  /** What was done to the node, in order; empty: nothing that the document tells. */
  readonly actions: readonly RunAction[];
  /** What became of it, for a title: `was down`, `was frozen`, … */
  readonly trouble: string;
  /** Each time that a Sentinel held it for down. */
  readonly sdowns: readonly DownSpan[];
}

interface Trouble {
  readonly host: string;
  readonly from: number;
  readonly until: number | null;
  readonly words: string;
  readonly troubleUntil: number | null;
}

/** Troubles closer than this are one. */
const NEAR_MS = 1000;

/** The episodes of one master, in order. */
export function episodesOf(evidence: Evidence, master: string): Episode[] {
  const sdowns = downSpans(evidence.document.events).filter(
    ({ began, type, master: name }) => began.event === '+sdown' && type === 'master' && name === master,
  );
  const troubles = [
    ...faultTroubles(evidence, master),
    ...stateTroubles(evidence, master),
    ...sdowns.map(({ host, from, until }) => trouble(host, from, until, '')),
  ];
  troubles.sort((a, b) => a.from - b.from);
  const merged: Trouble[] = [];
  for (const trouble of troubles) {
    const index = merged.findIndex(
      ({ host, until }) => host === trouble.host && (until === null || trouble.from <= until + NEAR_MS),
    );
    if (index < 0) merged.push(trouble);
    else merged[index] = join(merged[index]!, trouble);
  }
  return merged.map(({ host, from, until, words, troubleUntil }) => ({
    master,
    host,
    from,
    until,
    trouble: words,
    troubleUntil,
    actions: actionsOn(evidence, host, from, until ?? evidence.document.durationMs),
    sdowns: sdowns.filter(
      (span) => span.host === host && span.from >= from - 0.02 && span.from <= (until ?? Infinity),
    ),
  }));
}

function join(a: Trouble, b: Trouble): Trouble {
  const until = latest(a.until, b.until);
  if (b.words === '') return { ...a, until };
  if (a.words === '') {
    const words = b.from - a.from < NEAR_MS ? b.words : `was held for down, then ${b.words}`;
    return { ...a, until, words, troubleUntil: b.troubleUntil };
  }
  const words = a.words.endsWith(b.words) ? a.words : `${a.words}, then ${b.words}`;
  return { ...a, until, words, troubleUntil: latest(a.troubleUntil, b.troubleUntil) };
}

/** Null: the end of the run. */
function latest(a: number | null, b: number | null): number | null {
  return a === null || b === null ? null : Math.max(a, b);
}

function faultTroubles(evidence: Evidence, master: string): Trouble[] {
  return evidence.document.actions.flatMap((action): Trouble[] => {
    const host = masterNodeAt(evidence, master, action.t);
    if (host === null || !action.args.flat().includes(host)) return [];
    if (action.do === 'command') return sleepTrouble(action, host);
    const meaning = meaningOf(action);
    if (meaning?.effect !== 'fault') return [];
    const end = actionsOn(evidence, host, action.t, evidence.document.durationMs).find(
      (other) => isRepair(other) && other.do === meaning.endedBy,
    );
    const until = meaning.endedBy === null ? action.t : (end?.t ?? null);
    return [trouble(host, action.t, until, awayWords(action, host, meaning.meanwhile))];
  });
}

function trouble(host: string, from: number, until: number | null, words: string): Trouble {
  return { host, from, until, words, troubleUntil: until };
}

function awayWords(action: RunAction, host: string, meanwhile: string): string {
  const others = action.args.filter((arg) => Array.isArray(arg) && !arg.includes(host)).flat();
  return others.length === 0 ? meanwhile : `${meanwhile} from ${list(others.map(String))}`;
}

/** DEBUG SLEEP freezes a server without any fault of the machine. */
function sleepTrouble({ t, args, reply }: RunAction, host: string): Trouble[] {
  const [node, ...words] = args.map(String);
  const [, seconds] = /^DEBUG SLEEP ([\d.]+)$/i.exec(words.join(' ')) ?? [];
  const isRefused = typeof reply === 'string' && reply !== 'OK';
  if (node !== host || seconds === undefined || isRefused) return [];
  return [trouble(host, t, t + Number(seconds) * 1000, `slept for ${seconds} s (DEBUG SLEEP)`)];
}

/** What begins with one event of the master and ends with another. */
const STATES = [
  ['loading', 'loaded', 'was loading its data'],
  ['exited', 'ready', 'was down'],
] as const;

function stateTroubles(evidence: Evidence, master: string): Trouble[] {
  return STATES.flatMap(([began, ended, words]) =>
    (evidence.story.byEvent.get(began) ?? []).flatMap(({ t, node }) => {
      if (t < 0 || masterNodeAt(evidence, master, t) !== node) return [];
      const end = evidence.story.byEvent.get(ended)?.find((event) => event.node === node && event.t >= t);
      const until = end?.t ?? null;
      return until !== null && until - t < NEAR_MS ? [] : [trouble(node, t, until, words)];
    }),
  );
}
