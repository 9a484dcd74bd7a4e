/** View models for the cluster diagram: the labels and the shape of each node at a given time. */

import type { ClientSnapshot, SentinelSnapshot, ServerSnapshot } from '../explain/trace/nodeSnapshots.ts';
import type { Trace, Track } from '../explain/trace/recordTrace.ts';
import { firstIndex } from '../util/sorted.ts';
import { formatRoughTime } from '../util/text/format.ts';

export type Tone = 'plain' | 'good' | 'bad';

export interface NodeViewModel {
  readonly head: string;
  readonly detail: string;
  /** A short label for the compact layout. */
  readonly brief: string;
  /** For a card in which `brief` does not fit. */
  readonly briefest?: string | undefined;
  readonly tone: Tone;
  /** A Sentinel's epoch, while it matters. */
  readonly epoch?: { readonly number: number; readonly text: string; readonly votedFor?: string } | undefined;
}

interface Described {
  /** The detail as it follows the node's name in a sentence, if that needs other words. */
  readonly predicate?: string | undefined;
}

export interface ServerViewModel extends NodeViewModel, Described {
  readonly shape: 'dead' | 'replica' | 'writable' | 'refuses';
}

export interface SentinelViewModel extends NodeViewModel, Described {
  readonly isUp: boolean;
  /** The node that the Sentinel reports as master. */
  readonly host: string;
  readonly isLeading: boolean;
  /** Time without a valid reply as a fraction of `down-after-milliseconds`, from 0 to 1. */
  readonly silence: number;
}

type NodeTexts = Pick<NodeViewModel, 'detail'> & Described;

const withVerb = (verb: string, detail: string): NodeTexts => ({ detail, predicate: `${verb} ${detail}` });

export function trackEntryAt<Snapshot>(
  track: Track<Snapshot>,
  t: number,
): { readonly t: number; readonly snapshot: Snapshot } {
  const next = firstIndex(track, (entry) => entry.t > t);
  return track[Math.max(0, next - 1)]!;
}

/** The state of a node or client. Null for a Sentinel that is down, undefined for one without a master. */
function processAt(trace: Trace, name: string, t: number) {
  const track =
    trace.servers[name] ?? trace.clients[name] ?? Object.values(trace.sentinels[name] ?? {})[0]?.track;
  return (
    track && trackEntryAt<{ readonly isolation: number; readonly status?: string } | null>(track, t).snapshot
  );
}

export function isDownAt(trace: Trace, name: string, t: number): boolean {
  const state = processAt(trace, name, t);
  return state === null || state?.status === 'down';
}

/** What the sandbox shows with the whole card of a node. */
export function cardStateAt(trace: Trace, name: string, t: number): 'down' | 'paused' | 'master' | undefined {
  if (isDownAt(trace, name, t)) return 'down';
  if (processAt(trace, name, t)?.status === 'stopped') return 'paused';
  const server = name in trace.servers ? trackEntryAt(trace.servers[name]!, t).snapshot : undefined;
  return server?.role === 'master' ? 'master' : undefined;
}

/** The id of the isolated group that a node or client is in, or 0. */
export function isolationAt(trace: Trace, name: string, t: number): number {
  return processAt(trace, name, t)?.isolation ?? 0;
}

export function isBlockedAt({ partitions }: Trace, from: string, to: string, t: number): boolean {
  return trackEntryAt(partitions, t).snapshot.blocked[from]?.includes(to) ?? false;
}

/**
 * Chooses which monitored master to display if there are several: the one whose state most recently changed
 * on any Sentinel.
 */
export function focusedMasterAt({ sentinels }: Trace, t: number): string {
  let focused = '';
  let latest = Number.NEGATIVE_INFINITY;
  for (const histories of Object.values(sentinels)) {
    for (const [master, { track }] of Object.entries(histories)) {
      const since = track.length < 2 ? Number.NEGATIVE_INFINITY : trackEntryAt(track, t).t;
      if (focused !== '' && since <= latest) continue;
      focused = master;
      latest = since;
    }
  }
  return focused;
}

/** Whether the server is acknowledging writes at time `t` that will later be lost. */
function isLosingWrites(trace: Trace, server: string, t: number): boolean {
  return trace.losses.some(({ client, first, last }) => {
    if (t < first || t > last) return false;
    return trackEntryAt(trace.clients[client]!, t).snapshot.server === server;
  });
}

/** `showsLaterLoss` is false while the loss of writes would give away the answer to a question. */
export function serverViewModel(
  trace: Trace,
  name: string,
  t: number,
  showsLaterLoss = true,
): ServerViewModel {
  const { snapshot } = trackEntryAt(trace.servers[name]!, t);
  const { status, role, master } = snapshot;
  if (status === 'down') {
    const detail = downSinceText(trace.servers[name]!, t);
    const predicate = detail === '' ? 'is down' : `has been down ${detail}`;
    return { shape: 'dead', head: 'down', detail, predicate, brief: 'down', tone: 'bad' };
  }
  if (status === 'booting')
    return {
      shape: 'dead',
      head: 'starting',
      detail: '',
      predicate: 'is starting',
      brief: 'starting',
      tone: 'plain',
    };
  const pausedText = status === 'stopped' ? 'paused' : '';
  if (role === 'master') return masterViewModel(trace, name, t, snapshot, pausedText, showsLaterLoss);
  return {
    shape: 'replica',
    head: 'replica',
    ...(pausedText === '' ? replicationTexts(snapshot) : withVerb('is', pausedText)),
    brief: snapshot.isResyncing
      ? 'full resync'
      : snapshot.link === 'up'
        ? pausedText || 'replica'
        : `no ${master === null ? 'master' : 'link'}`,
    tone: pausedText === '' ? 'plain' : 'bad',
  };
}

/** Returns "since <time>", or an empty string if the server has been down since the trace began. */
function downSinceText(track: Track<ServerSnapshot>, t: number): string {
  const lastUpIndex = track.findLastIndex((each) => each.t <= t && each.snapshot.status !== 'down');
  return lastUpIndex < 0 ? '' : `since t = ${formatRoughTime(track[lastUpIndex + 1]!.t)}`;
}

function replicationTexts({ master, link, isMasterReachable, isResyncing }: ServerSnapshot): NodeTexts {
  if (master === null) return { detail: '' };
  if (isResyncing) return withVerb('is in a', `full resync from ${master}`);
  if (link !== 'up') return withVerb('has', `no link to ${master}`);
  return isMasterReachable
    ? { detail: `replicates from ${master}` }
    : withVerb('receives', `no data from ${master}`);
}

const REFUSALS: Readonly<Record<NonNullable<ServerSnapshot['refuses']>, NodeTexts>> = {
  NOREPLICAS: { detail: 'rejects writes (NOREPLICAS)' },
  LOADING: withVerb('is', 'loading its dataset'),
  MISCONF: { detail: 'rejects writes (MISCONF)' },
  OOM: { detail: 'rejects writes (OOM)' },
  READONLY: { detail: 'rejects writes' },
};

function masterViewModel(
  trace: Trace,
  name: string,
  t: number,
  snapshot: ServerSnapshot,
  pausedText: string,
  showsLaterLoss: boolean,
): ServerViewModel {
  if (pausedText !== '')
    return {
      shape: 'refuses',
      head: 'master',
      ...withVerb('is', pausedText),
      brief: pausedText,
      tone: 'bad',
    };
  if (snapshot.refuses !== null)
    return {
      shape: 'refuses',
      head: 'master',
      ...REFUSALS[snapshot.refuses],
      brief: 'rejects writes',
      briefest: 'rejects',
      tone: 'good',
    };
  if (showsLaterLoss && isLosingWrites(trace, name, t))
    return {
      shape: 'writable',
      head: 'master',
      detail: 'its writes will be lost',
      predicate: 'accepts writes that will be lost',
      brief: 'loses writes',
      briefest: 'loses',
      tone: 'bad',
    };
  const isUsed = Object.values(trace.clients).some((track) => {
    const { server, isolation, everyMs, failure } = trackEntryAt(track, t).snapshot;
    return server === name && isolation === snapshot.isolation && everyMs !== null && failure === null;
  });
  const texts = isUsed ? { detail: 'accepts writes' } : withVerb('is', 'ready for writes');
  const tone = snapshot.isolation === 0 ? 'good' : 'bad';
  return { shape: 'writable', head: 'master', ...texts, brief: 'master', tone };
}

/** Shorter gaps between replies are just the normal PING interval. */
export const MIN_SHOWN_SILENCE_MS = 900;

export function silenceMsAt({ sentinels }: Trace, name: string, master: string, t: number): number {
  const silences = sentinels[name]?.[master]?.silences ?? [];
  const span = silences.find(([from, to]) => from <= t && t < to);
  return span === undefined ? 0 : t - span[0];
}

export function sentinelViewModel(trace: Trace, name: string, master: string, t: number): SentinelViewModel {
  const track = trace.sentinels[name]?.[master]?.track;
  const snapshot = track === undefined || track.length === 0 ? null : trackEntryAt(track, t).snapshot;
  if (snapshot === null)
    return {
      isUp: false,
      host: '',
      isLeading: false,
      silence: 0,
      head: name,
      ...withVerb('is', 'down'),
      brief: 'down',
      tone: 'bad',
    };
  const silentMs = silenceMsAt(trace, name, master, t);
  const isLeading = snapshot.state !== 'none' && snapshot.state !== 'wait_start';
  const labels = sentinelLabels(snapshot, silentMs);
  return {
    isUp: true,
    host: snapshot.reportedHost,
    isLeading,
    silence: snapshot.sdown ? 1 : Math.min(1, silentMs < 150 ? 0 : silentMs / snapshot.downAfterMs),
    head: isLeading ? `${name}, leader` : name,
    epoch: epochOf(trace, snapshot, master, t),
    ...labels,
  };
}

/** The vote while the master is in doubt, or else the config epoch while the Sentinels differ in it. */
function epochOf(
  trace: Trace,
  { vote, sdown, state, nextAttemptAt, discovered }: SentinelSnapshot,
  master: string,
  t: number,
): NodeViewModel['epoch'] {
  if (vote !== null && (sdown || state !== 'none' || (nextAttemptAt ?? t) > t))
    return {
      number: vote.epoch,
      text: `voted for ${vote.candidate}, epoch ${vote.epoch}`,
      votedFor: vote.candidate,
    };
  const number = discovered?.configEpoch ?? 0;
  const differs = Object.values(trace.sentinels).some((histories) => {
    const track = histories[master]?.track ?? [];
    return (
      track.length > 0 && (trackEntryAt(track, t).snapshot?.discovered?.configEpoch ?? number) !== number
    );
  });
  return differs ? { number, text: `config epoch ${number}` } : undefined;
}

const FAILOVER_STATE_LABELS: Readonly<Partial<Record<SentinelSnapshot['state'], readonly [string, string]>>> =
  {
    wait_start: ['requests votes', 'candidate'],
    select_slave: ['selects a replica', 'selects'],
    send_slaveof_noone: ['promotes a replica', 'promotes'],
    wait_promotion: ['waits for the promotion', 'promotes'],
  };

function sentinelLabels(
  snapshot: SentinelSnapshot,
  silentMs: number,
): NodeTexts & Pick<NodeViewModel, 'brief' | 'briefest' | 'tone'> {
  const { host, status, tilt, state, vote, sdown, odown, agree, known, answersWithErrors } = snapshot;
  const labels = (texts: string | NodeTexts, brief: string, tone: Tone = 'plain', briefest?: string) => ({
    ...(typeof texts === 'string' ? { detail: texts } : texts),
    brief,
    briefest,
    tone,
  });
  const reporting = (master: string) =>
    labels(`reports ${master} as master`, `reports ${master}`, 'plain', `→ ${master}`);
  const suspecting = (texts: string | NodeTexts, brief: string) =>
    vote
      ? labels(texts, `voted for ${vote.candidate}`, 'bad', `for ${vote.candidate}`)
      : labels(texts, brief, 'bad');
  const waiting = (verb: string, what: string, briefest: string) => {
    const time = formatRoughTime(silentMs);
    return labels(
      withVerb(verb, `${what} from ${host} for ${time}`),
      `${briefest} ${time}`,
      'plain',
      briefest,
    );
  };
  const withQuorum = (text: string): NodeTexts => ({
    detail: `ODOWN: ${text}`,
    predicate: `has reached the quorum (ODOWN): ${text}`,
  });
  if (status === 'stopped') return labels(withVerb('is', 'paused'), 'paused', 'bad');
  if (tilt) return labels(withVerb('is', 'in TILT mode'), 'TILT', 'bad');
  if (state === 'wait_start' && odown) return labels(withQuorum('requests votes'), 'candidate');
  const stateLabels = FAILOVER_STATE_LABELS[state];
  if (stateLabels !== undefined) return labels(stateLabels[0], stateLabels[1]);
  if (state !== 'none') return reporting(snapshot.reportedHost);
  if (odown) return suspecting(withQuorum(`${agree} of ${known} agree`), 'ODOWN');
  if (sdown) return suspecting(`marks ${host} as down (SDOWN)`, 'SDOWN');
  if (silentMs > MIN_SHOWN_SILENCE_MS && answersWithErrors)
    return waiting('receives', 'only errors', 'errors');
  if (silentMs > MIN_SHOWN_SILENCE_MS) return waiting('has', 'no reply', 'no reply');
  if (known === 1 && snapshot.discovered?.replicas.length === 0)
    return labels(`knows only the master, ${host}`, `knows only ${host}`);
  return reporting(host);
}

/** Returns a client's view model, based on the outcome of its latest attempts. */
export function clientViewModel(trace: Trace, name: string, t: number): NodeViewModel {
  const { server, everyMs, failure } = trackEntryAt<ClientSnapshot>(trace.clients[name]!, t).snapshot;
  const gaps = trace.document.clients.find((each) => each.name === name)?.gaps ?? [];
  const labels = (detail: string, brief: string, tone: Tone) => ({ head: name, detail, brief, tone });
  // A gap starts at the last acknowledged write, so show it as an outage only once the next write is due.
  const isBeforeEnd = (to: number) => t < to || to >= trace.document.durationMs;
  const isMissed = everyMs !== null && gaps.some(([from, to]) => from + everyMs <= t && isBeforeEnd(to));
  if (everyMs === null ? failure === null : !isMissed) {
    if (server === null) return labels('', '', 'plain');
    return labels(`${everyMs === null ? 'connected' : 'writes'} to ${server}`, `to ${server}`, 'plain');
  }
  if (failure === null) return labels('no write succeeds', 'writes fail', 'bad');
  if (failure === 'UNCONFIRMED') return labels('WAIT times out', 'WAIT times out', 'bad');
  if (failure === 'REFUSED' || failure === 'UNREACHABLE') return labels('cannot connect', 'no link', 'bad');
  if (failure === 'CLOSED') return labels('loses its connection', 'no link', 'bad');
  if (failure === 'NOMASTER') return labels('finds no master', 'no master', 'bad');
  return labels(failure === 'TIMEOUT' ? 'gets no reply' : `gets the error ${failure}`, failure, 'bad');
}
