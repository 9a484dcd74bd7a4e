/** What a client waited for while nothing came to it, what ended that, and what would have ended it sooner. */

import { mendsOf } from '../../domain/clients/mends.ts';
import type { RunClient } from '../../domain/document/runDocument.ts';
import { longestOutageMs } from '../../domain/metrics/outage.ts';
import { count, span } from '../../util/text/numbers.ts';
import type { Evidence } from './evidence.ts';
import { type Finding, type Step, step } from './explanation.ts';
import type { ClientWait } from './observe.ts';
import type { Waker } from './overhear.ts';

type Gap = readonly [number, number];

interface Long {
  readonly gap: Gap;
  readonly waits: readonly ClientWait[];
  readonly text: string;
}

/** Only of a run that was simulated: nobody else hears a client wait. */
export function waitFindings(evidence: Evidence, client: RunClient): Finding[] {
  return longWaitsOf(evidence, client).map((each) => waitFinding(evidence, client, each));
}

/** Client → what it waited for, gap by gap, in short. */
export function waitsInShort(evidence: Evidence): ReadonlyMap<string, readonly string[]> {
  const { clients } = evidence.document;
  return new Map(
    clients.map((client) => [client.name, longWaitsOf(evidence, client).map(({ text }) => text)]),
  );
}

function longWaitsOf(evidence: Evidence, client: RunClient): Long[] {
  const lines = evidence.run?.waits.get(client.name) ?? [];
  return gapsOf(client).flatMap((gap) => {
    const [waits = []] = lines
      .map((own) => own.filter((wait) => isIn(wait, gap)))
      .sort((one, other) => longest(other) - longest(one));
    return isMostOf(waits, gap) ? [{ gap, waits, text: inShort(waits, evidence.document.durationMs) }] : [];
  });
}

function inShort(waits: readonly ClientWait[], durationMs: number): string {
  const worst = waits.find((wait) => lengthOf(wait) === longest(waits))!;
  const lasts = span((worst.until ?? durationMs) - worst.from);
  return `waited ${lasts} ${whatFor(worst)}${worst.until === null ? ', to the end' : ''}`;
}

function gapsOf({ gaps, received }: Pick<RunClient, 'gaps' | 'received'>): readonly Gap[] {
  return [...gaps, ...(received?.gaps ?? [])].sort((a, b) => a[0] - b[0]);
}

function isIn({ from, until }: ClientWait, [start, end]: Gap): boolean {
  return from < end && (until === null || until > start);
}

/** Where it mostly asked, and was refused, that is told with the refusals. */
function isMostOf(waits: readonly ClientWait[], [start, end]: Gap): boolean {
  const within = waits.map(({ from, until }) => Math.min(until ?? end, end) - Math.max(from, start));
  return within.reduce((sum, each) => sum + each, 0) >= (end - start) / 2;
}

const lengthOf = ({ from, until }: ClientWait) => (until ?? Number.MAX_VALUE) - from;
const longest = (waits: readonly ClientWait[]) => Math.max(0, ...waits.map(lengthOf));

function waitFinding(evidence: Evidence, client: RunClient, { gap, waits, text }: Long): Finding {
  const [from, until] = gap;
  return {
    kind: 'waited',
    subject: client.name,
    title: `${client.name}: ${text}`,
    at: from,
    until: until >= evidence.document.durationMs ? null : until,
    steps: runsOf(waits).flatMap(([first, ...others]) => stepsOf(client.name, first!, others)),
    ahead: null,
    toChange: changesFor(evidence, client, gap),
    unknown: [],
  };
}

function whatFor({ awaited }: ClientWait): string {
  if (awaited === null) return 'for its next attempt';
  const { place, what, command } = awaited;
  if (what === 'reply') return `for the reply of ${place} to ${command}`;
  return what === 'connection' ? `for a connection to ${place}` : `for a message from ${place}`;
}

/** Waits in a row that are told as one. */
function runsOf(waits: readonly ClientWait[]): ClientWait[][] {
  const runs: ClientWait[][] = [];
  for (const wait of waits) {
    const last = runs.at(-1);
    const isSame = last !== undefined && whatFor(last[0]!) === whatFor(wait) && last[0]!.waker === wait.waker;
    if (isSame) last.push(wait);
    else runs.push([wait]);
  }
  return runs;
}

/** What ends a wait, in the words for whoever did. */
const ENDS: Readonly<Record<Exclude<Waker, 'timer'>, string>> = {
  answer: 'answers',
  closed: 'closes the connection',
  reset: 'knows nothing of the connection any more, and says so',
  'timed-out': 'has not acknowledged anything for so long that the client’s kernel gives the connection up',
  failed: 'cannot be reached',
};

function stepsOf(client: string, first: ClientWait, others: readonly ClientWait[]): Step[] {
  const { waker, isEndless, awaited } = first;
  const times = others.length === 0 ? '' : `, ${count(others.length + 1, 'time')} in a row`;
  const last = others.at(-1) ?? first;
  const begin = step(first.from, client, `waits ${whatFor(first)}${times}`, {
    because: isEndless && awaited !== null ? 'it has no time-out' : '',
    numbers: { waitMs: Math.min(longest([first, ...others]), Number.MAX_SAFE_INTEGER) },
  });
  if (waker === null || last.until === null) return [begin];
  if (waker !== 'timer') {
    const error = last.error === '' ? '' : `: ${last.error}`;
    // Somebody else's answer: mostly that of a Sentinel.
    const isOther = waker === 'answer' && awaited !== null && last.by !== awaited.place;
    const what = isOther ? `answers, and the client leaves ${awaited.place}` : `${ENDS[waker]}${error}`;
    return [begin, step(last.until, last.by, what)];
  }
  const what = awaited === null ? 'tries again' : `gives up, after ${span(lengthOf(last))}`;
  return [begin, step(last.until, client, what)];
}

/** A change helps that leaves less than half of the gap: found by playing it. */
function changesFor({ run }: Evidence, client: RunClient, [from, to]: Gap): string[] {
  const plan = run!.plans.find(({ name }) => name === client.name)!;
  for (const mend of mendsOf(plan)) {
    const gaps = gapsOf(run!.seenBy(mend.client));
    const left = longestOutageMs.wholeGap(gaps.filter((gap) => gap[0] < to && gap[1] > from));
    if (left < (to - from) / 2) return [`${mend.text}: then the gap is ${left === 0 ? 'gone' : span(left)}`];
  }
  return [];
}
