/** What the sandbox says at an instant: whether writes succeed, with the reason or the cost, and what happens. */

import { sum } from 'es-toolkit';
import type { Trace } from '../explain/trace/recordTrace.ts';
import type { UnmetCondition } from '../simulation/conditions/breakdown.ts';
import { groupBy } from '../util/sorted.ts';
import { capitalizeWord, formatDowntime, formatList, joinSentences, pluralize } from '../util/text/format.ts';
import type { CrashForecast } from './crashForecast.ts';
import { focusedMasterAt, isDownAt, sentinelViewModel, trackEntryAt } from './nodeViewModels.ts';
import type { TracedAnalysis } from './runView.ts';
import { EVENT_SHOWN_MS, stepAt } from './sandbox.ts';
import { quorumAndMajorityAt } from './tallies.ts';
import { describeUnhealthyNodes } from './unhealthyNodes.ts';

export interface LiveStatus {
  /** The clients whose writes do not succeed. `downtimeMs` is the length of the outage so far. */
  readonly stopped: readonly (UnmetCondition & { readonly client: string; readonly downtimeMs: number })[];
  readonly writing: readonly string[];
  readonly masters: readonly string[];
  /** The writes that the latest single master lacks. */
  readonly lostWrites: number;
  /** The writes that it has, and that an earlier master lacked. */
  readonly returnedWrites: number;
  /** The step that has just happened. */
  readonly event: string | undefined;
  /** There is one master, writes succeed, and no step is being told. */
  readonly isCalm: boolean;
}

export interface LiveSentence {
  readonly verdict: string;
  readonly detail: string;
  /** Some client's writes do not succeed, writes have been lost, or there is a split brain. */
  readonly isHarmed: boolean;
}

/** How long the verdict names the length of an outage that has ended. */
const DOWNTIME_SHOWN_MS = 10_000;
const MAX_PROBLEMS = 2;

const gapsOf = ({ document }: Trace, client: string): Trace['document']['clients'][number]['gaps'] =>
  document.clients.find(({ name }) => name === client)?.gaps ?? [];

export function liveStatusAt(view: TracedAnalysis, t: number): LiveStatus {
  const { trace, narration, conditions = {}, missingWrites } = view;
  const writers = Object.keys(conditions).filter(
    (client) => client in trace.clients && trackEntryAt(trace.clients[client]!, t).snapshot.everyMs !== null,
  );
  const stopped = writers.flatMap((client) => {
    const gap = gapsOf(trace, client).find(
      ([from, to]) => from <= t && (t < to || to >= trace.document.durationMs),
    );
    const unmet = trackEntryAt(conditions[client]!, t).snapshot;
    return gap === undefined || unmet === null ? [] : { ...unmet, client, downtimeMs: t - gap[0] };
  });
  const masters = Object.entries(trace.servers).flatMap(([name, track]) => {
    const { role, status } = trackEntryAt(track, t).snapshot;
    return role === 'master' && status === 'running' ? name : [];
  });
  const step = stepAt(narration, t);
  const isRecent = step !== undefined && t - step.t < EVENT_SHOWN_MS;
  const missing = missingWrites === undefined ? {} : trackEntryAt(missingWrites, t).snapshot;
  const lostWrites = sum(Object.values(missing));
  const everLost = trace.losses.reduce((sum, { count, foundAt }) => (foundAt! <= t ? sum + count : sum), 0);
  return {
    stopped,
    writing: writers.filter((name) => !stopped.some(({ client }) => client === name)),
    masters,
    lostWrites,
    returnedWrites: everLost - lostWrites,
    event: isRecent ? joinSentences(step.sentences.map(({ text }) => text)) : undefined,
    isCalm: !isRecent && stopped.length === 0 && masters.length > 0 && !hasSplitBrain(trace, masters),
  };
}

/** A deployment can have several masters by design. */
function hasSplitBrain({ sentinels }: Trace, masters: readonly string[]): boolean {
  const monitored = new Set(Object.values(sentinels).flatMap((histories) => Object.keys(histories)));
  return masters.length > Math.max(1, monitored.size);
}

function describeMasters(masters: readonly string[]): string {
  if (masters.length === 0) return 'no master is running';
  return `${formatList(masters)} ${masters.length === 1 ? 'is the master' : 'are masters'}`;
}

function feedsNoReplica({ servers }: Trace, name: string, t: number): boolean {
  const tracks = Object.values(servers);
  return (
    tracks.length > 1 &&
    !tracks.some((track) => {
      const { master, status, link, isMasterReachable } = trackEntryAt(track, t).snapshot;
      return master === name && status === 'running' && link === 'up' && isMasterReachable;
    })
  );
}

function successText(trace: Trace, { writing, masters }: LiveStatus, t: number): string {
  const servers = masters.filter((name) =>
    writing.some((client) => trackEntryAt(trace.clients[client]!, t).snapshot.server === name),
  );
  const success = servers.length === 0 ? 'writes succeed' : `writes succeed on ${formatList(servers)}`;
  const downtimesMs = writing
    .flatMap((client) => gapsOf(trace, client))
    .filter(([, to]) => to <= t && t - to < DOWNTIME_SHOWN_MS)
    .map(([from, to]) => to - from);
  if (hasSplitBrain(trace, masters)) {
    const others = masters.filter((name) => name !== servers[0]);
    const rivals = others.length === 1 ? `${others[0]} is a master too` : describeMasters(masters);
    return `${success}, but ${rivals}: a split brain`;
  }
  if (downtimesMs.length > 0)
    return `${success}, after ${formatDowntime(Math.max(...downtimesMs))} of downtime`;
  if (servers.length === 1 && feedsNoReplica(trace, servers[0]!, t))
    return `${success}, but no replica gets them`;
  return success;
}

function verdictOf(trace: Trace, status: LiveStatus, t: number): string {
  const { stopped, writing, masters } = status;
  const [first] = stopped;
  if (first === undefined)
    return writing.length === 0 ? describeMasters(masters) : successText(trace, status, t);
  const whose = writing.length + stopped.length > 1 ? ` of ${first.client}` : '';
  return `no write${whose} succeeds: ${first.text}`;
}

function problemsText(trace: Trace, t: number): string {
  const cutOff = trackEntryAt(trace.partitions, t).snapshot.sides.slice(1).flat();
  if (cutOff.length === 0)
    return describeUnhealthyNodes(trace, t).slice(0, MAX_PROBLEMS).join('; ') || 'all nodes are up';
  const down = Object.keys({ ...trace.servers, ...trace.sentinels }).filter((name) =>
    isDownAt(trace, name, t),
  );
  const partition = `a partition cuts off ${formatList(cutOff)}`;
  if (down.length === 0) return partition;
  return `${partition}; ${formatList(down)} ${down.length === 1 ? 'is' : 'are'} down`;
}

/** Such as "s1 reports r1 as master; s2 and s3 report r2 as master". */
function reportsText(trace: Trace, t: number): string {
  const master = focusedMasterAt(trace, t);
  const running = Object.keys(trace.sentinels).filter((name) => !isDownAt(trace, name, t));
  const namesByHost = groupBy(running, (name) => sentinelViewModel(trace, name, master, t).host);
  return [...namesByHost]
    .map(([host, names]) => `${formatList(names)} report${names.length === 1 ? 's' : ''} ${host} as master`)
    .join('; ');
}

function forecastText({ master, survives, obstacle }: CrashForecast): string {
  // The trial waits until the cluster has settled, so a crash at this instant can end otherwise.
  if (survives) return `if nothing changes, the cluster would survive a later crash of ${master}`;
  const why = obstacle === undefined ? '' : `: ${obstacle}`;
  return `if nothing changes, the cluster would not survive a later crash of ${master}${why}`;
}

/** The reason of `run` counts votes, but without the quorum no Sentinel asks for them. */
function missedQuorumText(trace: Trace, t: number): string | undefined {
  const [agreement, votes] = quorumAndMajorityAt(trace, t);
  if (agreement === undefined || agreement.isIdle || !votes?.isIdle) return undefined;
  const quorum = agreement.thresholds[0]!.count;
  return agreement.count < quorum ? `no election begins while quorum ${quorum} is not met` : undefined;
}

function detailOf(trace: Trace, status: LiveStatus, t: number, forecast: CrashForecast | null): string {
  const { stopped, event, isCalm, masters } = status;
  const [first] = stopped;
  if (event !== undefined) return event;
  if (first?.condition === 'too-few-sentinels')
    return joinSentences([first.reason, missedQuorumText(trace, t)]);
  if (first !== undefined && first.reason !== first.text) return first.reason;
  if (hasSplitBrain(trace, masters)) return joinSentences([problemsText(trace, t), reportsText(trace, t)]);
  return joinSentences([
    problemsText(trace, t),
    isCalm && forecast !== null ? forecastText(forecast) : undefined,
  ]);
}

export function liveSentenceAt(
  view: TracedAnalysis,
  t: number,
  forecast: CrashForecast | null = null,
): LiveSentence {
  const status = liveStatusAt(view, t);
  const { lostWrites, returnedWrites } = status;
  const returned = `the master has ${pluralize(returnedWrites, 'write')} that an earlier one lacked`;
  const cost = `${pluralize(lostWrites, 'write')} ${lostWrites === 1 ? 'has' : 'have'} been lost`;
  const verdict = joinSentences([
    verdictOf(view.trace, status, t),
    lostWrites > 0 ? cost : undefined,
    returnedWrites > 0 && status.masters.length === 1 ? returned : undefined,
  ]);
  return {
    verdict: `${capitalizeWord(verdict)}.`,
    detail: `${capitalizeWord(detailOf(view.trace, status, t, forecast))}.`,
    isHarmed: status.stopped.length > 0 || lostWrites > 0 || hasSplitBrain(view.trace, status.masters),
  };
}
