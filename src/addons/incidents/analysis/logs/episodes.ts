/** Cuts each Sentinel's log into episodes, and groups those of different Sentinels into incidents. */
import { parseInstance, parseSwitch } from '../../../../domain/runResult/eventPayloads.ts';
import type { RunEvent } from '../../../../domain/runResult/runDocument.ts';
import { firstIndex, groupBy } from '../../../../util/sorted.ts';
import type { LogView } from './logView.ts';

/** What one Sentinel logged about one master, from the first sign of trouble to its end. */
export interface Episode {
  readonly node: string;
  readonly master: string;
  /** The server that this Sentinel had for the master. */
  readonly host: string;
  readonly events: RunEvent[];
  /** `reset`: the Sentinel ended, restarted or forgot the master. `open`: the log does not show the end. */
  end: 'switched' | 'recovered' | 'reset' | 'open';
  /** The last time at which the episode is known to have lasted. */
  endT: number;
  /** The server that this Sentinel switched to, or else promoted. */
  to: string | null;
  isDown: boolean;
  isAttempting: boolean;
}

export interface LogIncident {
  readonly master: string;
  readonly host: string;
  /** The new master. Null if the logs show none. */
  readonly to: string | null;
  readonly episodes: Episode[];
  startT: number;
  endT: number;
}

/** Events of an election that do not name their master. */
const UNNAMED = new Set([
  '+new-epoch',
  '+vote-for-leader',
  'vote-received',
  'next-failover-delay',
  'user-failover',
]);
const OWN_ATTEMPT =
  /^(?:\+try-failover|\+elected-leader|\+selected-slave|\+promoted-slave|[+-]failover-|[+-]slave-reconf-)/;
const ENDS_EVERY_EPISODE = new Set(['exited', 'simulated-crash']);
const FORGETS_MASTER = new Set(['+monitor', '-monitor', '+reset-master']);
/** Events about one master that are this close belong to one incident. */
const INCIDENT_GAP_MS = 60_000;
/** A Sentinel that was partitioned learns of a failover late. */
const MAX_SWITCH_DELAY_MS = 600_000;

/** Whether only a Sentinel that tries a failover itself logs the event. */
export const isOwnAttempt = ({ event }: RunEvent) => OWN_ATTEMPT.test(event);
export const isAbort = ({ event }: RunEvent) => event.startsWith('-failover-abort');

/** The master that an event is about and its server, if the event is part of an episode. */
function subjectOf(each: RunEvent, open: ReadonlyMap<string, Episode>): readonly [string, string] | null {
  const { event, message } = each;
  if (event === '+switch-master') return [parseSwitch(message).master, parseSwitch(message).from];
  const { type, master, masterHost } = parseInstance(message);
  const isState = type === 'master' && /^[+-][so]down$/.test(event) && (event[0] === '+' || open.has(master));
  // A master that recovers at the start of an excerpt was down before it.
  const isPart =
    isState ||
    isOwnAttempt(each) ||
    event === '+config-update-from' ||
    (event === '-sdown' && type === 'master');
  return isPart && master !== '' ? [master, masterHost] : null;
}

function advance(episode: Episode, each: RunEvent): void {
  const { event, message } = each;
  episode.events.push(each);
  episode.endT = each.t;
  if (event === '+sdown' || event === '+odown') episode.isDown = true;
  else if (event === '-sdown') episode.isDown = false;
  else if (isOwnAttempt(each)) episode.isAttempting = !isAbort(each);
  if (event === '+promoted-slave') episode.to = parseInstance(message).host;
  if (event === '+switch-master') {
    episode.to = parseSwitch(message).to;
    episode.end = 'switched';
  } else if ((event === '-sdown' || isAbort(each)) && !episode.isDown && !episode.isAttempting) {
    // An excerpt may begin after the +sdown, so only a -sdown shows a recovery.
    if (episode.events.findLast((e) => e.event.endsWith('sdown')) !== undefined) episode.end = 'recovered';
  }
}

function episodesOf(view: LogView, node: string): Episode[] {
  const episodes: Episode[] = [];
  const open = new Map<string, Episode>();
  let pending: RunEvent[] = [];
  const close = (episode: Episode | undefined, each: RunEvent) => {
    if (episode === undefined) return;
    episode.end = 'reset';
    episode.endT = each.t;
    episode.events.push(each);
    open.delete(episode.master);
  };
  for (const each of view.eventsByNode.get(node) ?? []) {
    const subject = subjectOf(each, open);
    if (ENDS_EVERY_EPISODE.has(each.event)) for (const episode of [...open.values()]) close(episode, each);
    else if (FORGETS_MASTER.has(each.event)) close(open.get(parseInstance(each.message).master), each);
    else if (subject === null) {
      const isPart = UNNAMED.has(each.event) || each.event === '+config-update-from';
      const [only, other] = open.values();
      if (isPart && only !== undefined && other === undefined && isActive(only, each)) only.events.push(each);
      else if (isPart) pending.push(each);
    } else {
      const [master, host] = subject;
      let episode = open.get(master);
      // A forced failover that was aborted is over, although no line says that the master is up.
      if (episode?.host !== host || !isActive(episode, each)) {
        episode = {
          node,
          master,
          host,
          events: [],
          end: 'open',
          endT: each.t,
          to: null,
          isDown: false,
          isAttempting: false,
        };
        episodes.push(episode);
        open.set(master, episode);
      }
      for (const earlier of pending) if (earlier.t >= each.t - INCIDENT_GAP_MS) episode.events.push(earlier);
      pending = [];
      advance(episode, each);
      if (episode.end !== 'open') open.delete(master);
    }
  }
  for (const episode of open.values()) if (episode.isDown) episode.endT = view.extents.get(node)!.toT;
  return episodes;
}

function isActive({ isDown, isAttempting, endT }: Episode, { t }: RunEvent): boolean {
  return isDown || isAttempting || t - endT <= INCIDENT_GAP_MS;
}

const startOf = ({ events }: Episode) => events[0]!.t;
const resultTimeOf = ({ events, endT }: Episode) =>
  events.find(({ event }) => event === '+promoted-slave')?.t ?? endT;

function join(incident: LogIncident, episode: Episode): void {
  incident.episodes.push(episode);
  incident.startT = Math.min(incident.startT, startOf(episode));
  incident.endT = Math.max(incident.endT, episode.endT);
}

function incidentOf(episode: Episode): LogIncident {
  const { master, host, to, endT } = episode;
  return { master, host, to, episodes: [episode], startT: startOf(episode), endT };
}

/** In order of the promotion, or of the first switch. */
function failoversOf(view: LogView, episodes: readonly Episode[]): LogIncident[] {
  const failovers: LogIncident[] = [];
  const lastByTarget = new Map<string | null, LogIncident>();
  for (const episode of episodes
    .filter(({ to }) => to !== null)
    .sort((a, b) => resultTimeOf(a) - resultTimeOf(b))) {
    const last = lastByTarget.get(episode.to);
    const isMixed = view.extents.get(episode.node)!.isMixed;
    const hasSwitched = ({ node, end }: Episode) => node === episode.node && end === 'switched';
    // Sentinel repeats the switch while the new master's name does not resolve (S-SWITCH-2).
    const isRepeat = last === failovers.at(-1) && (isMixed || episode.events.length === 1);
    const isSame =
      last !== undefined &&
      resultTimeOf(episode) - last.endT <= MAX_SWITCH_DELAY_MS &&
      (isRepeat ||
        (!last.episodes.some(hasSwitched) &&
          (last === failovers.at(-1) || !episode.events.some(isOwnAttempt))));
    if (isSame) join(last, episode);
    else {
      failovers.push(incidentOf(episode));
      lastByTarget.set(episode.to, failovers.at(-1)!);
    }
  }
  return failovers;
}

function incidentsOfMaster(view: LogView, episodes: readonly Episode[]): LogIncident[] {
  const failovers = failoversOf(view, episodes);
  const byHost = groupBy(failovers, ({ host }) => host);
  const others: LogIncident[] = [];
  const lastByHost = new Map<string, LogIncident>();
  for (const episode of episodes.filter(({ to }) => to === null).sort((a, b) => startOf(a) - startOf(b))) {
    const later = byHost.get(episode.host) ?? [];
    const next = later[firstIndex(later, ({ endT }) => endT >= startOf(episode))];
    const last = lastByHost.get(episode.host);
    if (next !== undefined && next.startT <= episode.endT + INCIDENT_GAP_MS) next.episodes.push(episode);
    else if (last !== undefined && startOf(episode) <= last.endT + INCIDENT_GAP_MS) join(last, episode);
    else {
      others.push(incidentOf(episode));
      lastByHost.set(episode.host, others.at(-1)!);
    }
  }
  return [...failovers, ...others];
}

/** In order of their start. */
export function logIncidentsOf(view: LogView): LogIncident[] {
  const episodes = view.sentinels.flatMap((node) => episodesOf(view, node));
  return [...groupBy(episodes, ({ master }) => master).values()]
    .flatMap((own) => incidentsOfMaster(view, own))
    .sort((a, b) => a.startT - b.startT);
}

/** The events of an incident in order of time. */
export function eventsOfIncident({ episodes }: LogIncident): RunEvent[] {
  return episodes.flatMap(({ events }) => events).sort((a, b) => a.t - b.t);
}
