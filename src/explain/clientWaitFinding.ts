/**
 * Explains a client's long waits: what it waited for, and what ended the wait.
 */

import { sum } from 'es-toolkit';
import type { Gap } from '../domain/metrics/writeOutage.ts';
import type { RunClient } from '../domain/runResult/runDocument.ts';
import { formatMs, pluralize } from '../util/text/format.ts';
import type { RunEvidence } from './evidence.ts';
import { type Finding, type Step, sortSteps, step, withImportance } from './explanation.ts';
import type { ClientWait } from './observeRun.ts';
import type { WaitEndCause } from './traceClient.ts';

interface GapWaits {
  readonly gap: Gap;
  readonly waits: readonly ClientWait[];
  readonly text: string;
}

/**
 * Returns the findings for a client's long waits. Only simulated runs have any, because run results do not
 * record waits.
 */
export function waitFindings(evidence: RunEvidence, client: RunClient): Finding[] {
  return longWaitsOf(evidence, client).map((each) => waitFinding(evidence, client, each));
}

/** Returns, by client name, a one-line summary of the longest wait in each gap. */
export function waitSummaries(evidence: RunEvidence): ReadonlyMap<string, readonly string[]> {
  const { clients } = evidence.document;
  return new Map(
    clients.map((client) => [client.name, longWaitsOf(evidence, client).map(({ text }) => text)]),
  );
}

function longWaitsOf(evidence: RunEvidence, client: RunClient): GapWaits[] {
  const waitsByConnection = evidence.run?.waits.get(client.name) ?? [];
  return gapsOf(client).flatMap((gap) => {
    const [waits = []] = waitsByConnection
      .map((connectionWaits) => connectionWaits.filter((wait) => overlapsGap(wait, gap)))
      .sort((one, other) => longestWaitMs(other) - longestWaitMs(one));
    return coverMostOfGap(waits, gap)
      ? [{ gap, waits, text: summarizeWaits(waits, evidence.document.durationMs) }]
      : [];
  });
}

function summarizeWaits(waits: readonly ClientWait[], durationMs: number): string {
  const worst = waits.find((wait) => lengthOf(wait) === longestWaitMs(waits))!;
  const durationText = formatMs((worst.until ?? durationMs) - worst.from);
  return `waited ${durationText} ${waitTargetText(worst)}${worst.until === null ? ', until the end of the run' : ''}`;
}

function gapsOf({ gaps, received }: Pick<RunClient, 'gaps' | 'received'>): readonly Gap[] {
  return [...gaps, ...(received?.gaps ?? [])].sort((a, b) => a[0] - b[0]);
}

function overlapsGap({ from, until }: ClientWait, [start, end]: Gap): boolean {
  return from < end && (until === null || until > start);
}

/**
 * True if the waits cover at least half of the gap. Otherwise the client mostly retried and was refused,
 * which the refused-writes finding explains.
 */
function coverMostOfGap(waits: readonly ClientWait[], [start, end]: Gap): boolean {
  const within = waits.map(({ from, until }) => Math.min(until ?? end, end) - Math.max(from, start));
  return sum(within) >= (end - start) / 2;
}

const lengthOf = ({ from, until }: ClientWait) => (until ?? Number.MAX_VALUE) - from;
const longestWaitMs = (waits: readonly ClientWait[]) => Math.max(0, ...waits.map(lengthOf));

function waitFinding(evidence: RunEvidence, client: RunClient, { gap, waits, text }: GapWaits): Finding {
  const [from, until] = gap;
  return {
    kind: 'waited',
    subject: client.name,
    title: `${client.name} ${text}`,
    at: from,
    until: until >= evidence.document.durationMs ? null : until,
    steps: withImportance(
      'high',
      sortSteps([
        ...groupSimilarWaits(waits).flatMap(([first, ...others]) => stepsOf(client.name, first!, others)),
        ...ignoredSwitchSteps(evidence, client.name, waits),
      ]),
    ),
    ahead: null,
    toChange: [],
    unknown: [],
  };
}

function waitTargetText({ awaited }: ClientWait): string {
  if (awaited === null) return 'before retrying';
  const { endpoint, what, command } = awaited;
  if (what === 'reply') return `for ${endpoint} to reply to ${command}`;
  return what === 'connection' ? `for a connection to ${endpoint}` : `for a message from ${endpoint}`;
}

/** Groups consecutive waits that have the same target and the same end cause. */
function groupSimilarWaits(waits: readonly ClientWait[]): ClientWait[][] {
  const runs: ClientWait[][] = [];
  for (const wait of waits) {
    const last = runs.at(-1);
    const isSame =
      last !== undefined &&
      waitTargetText(last[0]!) === waitTargetText(wait) &&
      last[0]!.endCause === wait.endCause;
    if (isSame) last.push(wait);
    else runs.push([wait]);
  }
  return runs;
}

/** Describes how a wait ended, worded to follow the name of the server. */
const END_CAUSE_TEXTS: Readonly<Record<Exclude<WaitEndCause, 'timer'>, string>> = {
  answer: 'responds',
  closed: 'closes the connection',
  reset: 'resets the connection',
  'timed-out': 'stays unresponsive until the client’s TCP connection times out',
  failed: 'is unreachable',
};

function stepsOf(client: string, first: ClientWait, others: readonly ClientWait[]): Step[] {
  const { endCause, hasNoTimeout, awaited } = first;
  const times = others.length === 0 ? '' : `, ${pluralize(others.length + 1, 'time')} in a row`;
  const last = others.at(-1) ?? first;
  const begin = step(first.from, client, `waits ${waitTargetText(first)}${times}`, {
    because: hasNoTimeout && awaited !== null ? 'no timeout applies to this wait' : '',
    numbers: { waitMs: Math.min(longestWaitMs([first, ...others]), Number.MAX_SAFE_INTEGER) },
  });
  if (endCause === null || last.until === null) return [begin];
  if (endCause !== 'timer') {
    const error = last.error === '' ? '' : ` (${last.error})`;
    // The reply came from another node than the awaited one, usually a Sentinel.
    const isOther = endCause === 'answer' && awaited !== null && last.by !== awaited.endpoint;
    const what = isOther
      ? `responds, and the client stops waiting for ${awaited.endpoint}`
      : `${END_CAUSE_TEXTS[endCause]}${error}`;
    return [begin, step(last.until, last.by, what)];
  }
  const what = awaited === null ? 'retries' : `stops waiting after ${formatMs(lengthOf(last))}`;
  return [begin, step(last.until, client, what)];
}

/** A switch that the client learns of this shortly before its wait ends would not have helped much. */
const MIN_IGNORED_MS = 1000;

/** Says why a subscription to +switch-master did not end one of these waits. Empty if it was not in the way. */
function ignoredSwitchSteps(
  { run, context }: RunEvidence,
  name: string,
  waits: readonly ClientWait[],
): Step[] {
  const plan = run?.plans.find((each) => each.name === name);
  if (!plan?.subscribe || plan.library !== undefined) return [];
  const published = context.byEvent
    .get('+switch-master')
    ?.find(({ t }) =>
      waits.some(
        ({ awaited, from, until }) =>
          awaited?.what === 'reply' && from < t && (until ?? Infinity) > t + MIN_IGNORED_MS,
      ),
    );
  if (published === undefined) return [];
  const because = 'a subscriber closes only an idle connection, so it needs a short timeout too';
  return [step(published.t, name, 'ignores +switch-master while it is waiting for a reply', { because })];
}

/** The same for all clients of a run. */
export function ignoredSwitchesOf(evidence: RunEvidence): Step[] {
  return evidence.document.clients.flatMap((client) =>
    longWaitsOf(evidence, client).flatMap(({ waits }) => ignoredSwitchSteps(evidence, client.name, waits)),
  );
}
