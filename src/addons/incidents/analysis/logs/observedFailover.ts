/** The finding for a failover that logs show, also if they lack its leader, its start or its end. */

import { parseInstance, parseVote } from '../../../../domain/runResult/eventPayloads.ts';
import type { RunEvent } from '../../../../domain/runResult/runDocument.ts';
import { ask, type DraftFinding } from '../../../../explain/replies/diagnosis/requests.ts';
import { formatRoughTime } from '../../../../util/text/format.ts';
import { type Episode, eventsOfIncident, isAbort, type LogIncident } from './episodes.ts';
import { incidentSteps } from './incidentContext.ts';
import { covers, eventsOf, type LogView, writerOf } from './logView.ts';

/** The episode of the Sentinel that promoted `to`, if its log is there. */
export function leaderOf({ episodes, to }: LogIncident): Episode | undefined {
  return episodes.find((episode) => {
    const promoted = episode.events.findLast(({ event }) => event === '+promoted-slave');
    if (promoted !== undefined) return parseInstance(promoted.message).host === to;
    return episode.to === to && episode.events.at(-2)?.event === '+failover-end';
  });
}

/** The SDOWN and the new master in one log, so that no second clock enters. */
export function timedEpisodeOf(
  view: LogView,
  incident: LogIncident,
): { node: string; downT: number; doneT: number } | null {
  const { node, events } = leaderOf(incident) ?? incident.episodes[0]!;
  const down = events.findLast(({ event }) => event === '+sdown');
  const done = events.find(({ event }) => event === '+promoted-slave' || event === '+switch-master');
  return view.isTimed && down && done && done.t > down.t ? { node, downT: down.t, doneT: done.t } : null;
}

/** The events of a leader's last attempt, from the command that forced it if there is one. */
function lastAttempt({ events }: Episode): RunEvent[] {
  const start = events.findLastIndex(({ event }) => event === '+try-failover');
  if (start < 0 || events.slice(start).some(isAbort)) return [];
  const command = events.slice(Math.max(0, start - 2), start).find(({ event }) => event === 'user-failover');
  return [...(command === undefined ? [] : [command]), ...events.slice(start)];
}

const RECENT_START_MS = 120_000;

function withoutLeader(view: LogView, incident: LogIncident, events: readonly RunEvent[]) {
  const { to } = incident;
  const update = incident.episodes
    .filter((episode) => episode.to === to)
    .map((episode) => episode.events.at(-2))
    .find((each) => each?.event === '+config-update-from');
  if (update === undefined) {
    const unknown = ask(
      'which Sentinel led the failover',
      `The Sentinel log with +promoted-slave for ${to}`,
      'all Sentinel logs',
    );
    return { suffix: '', follows: [], unknown: [unknown] };
  }
  const sender = update.message.split(' ')[1]!;
  const vote = events.findLast(({ event }) => event === '+vote-for-leader');
  const isLikely = vote !== undefined && parseVote(vote.message).candidate === sender;
  const hint = isLikely ? `Probably ${sender}, which got a vote and announced the result. ` : '';
  const name = writerOf(view, update.node);
  const { events: own, host } = incident.episodes.find((episode) => episode.events.includes(update))!;
  const monitor = eventsOf(view, update.node, update.t - RECENT_START_MS, update.t).findLast(
    ({ event, message }) => event === '+monitor' && parseInstance(message).master === incident.master,
  );
  const start = monitor !== undefined && parseInstance(monitor.message).host === host ? monitor : undefined;
  // A Sentinel that starts with an outdated address also learns of old failovers, even of its own.
  const isWitness =
    own.some(({ event }) => event === '+vote-for-leader') || (start === undefined && own[0] !== update);
  return {
    suffix: isWitness ? ', led by another Sentinel' : ', learned from another Sentinel',
    follows: isWitness
      ? [
          `${name} learned of the new master from a peer, so another Sentinel had completed the promotion of ${to}`,
        ]
      : start === undefined
        ? []
        : [`${name} had just begun to monitor ${host}, so the failover may be much older than these lines`],
    unknown: [
      ask(
        `who led it, and why ${to} was selected`,
        `${hint}The Sentinel log with +promoted-slave`,
        'all Sentinel logs',
      ),
    ],
  };
}

function withLeader(view: LogView, { master }: LogIncident, leader: Episode) {
  const name = writerOf(view, leader.node);
  const attempt = lastAttempt(leader);
  const isWhole = attempt.length > 0 && covers(view, leader.node, attempt[0]!.t, attempt.at(-1)!.t);
  const isForced = isWhole && attempt[0]!.event === 'user-failover';
  return {
    suffix: `, led by ${name}`,
    follows: isForced ? ['a client requested this failover with SENTINEL FAILOVER'] : [],
    unknown:
      leader.end !== 'switched'
        ? [
            ask(
              `whether ${name} completed the failover and the other Sentinels learned of it`,
              `Their logs, or SENTINEL GET-MASTER-ADDR-BY-NAME ${master} on each,`,
              'all Sentinel logs',
            ),
          ]
        : [],
  };
}

/** Says from which SDOWN the time counts, if the first one would give another figure. */
function durationText(view: LogView, incident: LogIncident): string {
  const timed = timedEpisodeOf(view, incident);
  if (timed === null) return '';
  const duration = formatRoughTime(timed.doneT - timed.downT);
  const earlier = eventsOfIncident(incident).filter(({ event, t }) => event === '+sdown' && t < timed.downT);
  if (earlier.every(({ t }) => formatRoughTime(timed.doneT - t) === duration))
    return ` ${duration} after SDOWN`;
  const sdown = earlier.some(({ node }) => node === timed.node) ? 'the last SDOWN' : 'SDOWN';
  return ` ${duration} after ${sdown} on ${writerOf(view, timed.node)}`;
}

export function observedFailoverFinding(view: LogView, incident: LogIncident): DraftFinding {
  const { master, to, startT, endT, episodes } = incident;
  const events = eventsOfIncident(incident);
  const leader = leaderOf(incident);
  const host = leader?.host ?? incident.host;
  const { suffix, follows, unknown } =
    leader === undefined ? withoutLeader(view, incident, events) : withLeader(view, incident, leader);
  const hasSwitched = episodes.some((episode) => episode.end === 'switched' && episode.to === to);
  const result = hasSwitched ? `${to} replaced ${host}` : `${to} was promoted to replace ${host}`;
  return {
    kind: 'failover',
    subject: master,
    title: `Failover of ${master}${durationText(view, incident)}: ${result}${suffix}`,
    at: startT,
    until: hasSwitched ? endT : null,
    steps: incidentSteps(view, incident),
    ahead: null,
    toChange: [],
    follows,
    unknown: [
      ...(to === host
        ? [
            ask(
              `whether two servers hide behind ${to}, or Sentinel lists the master as its own replica`,
              `SENTINEL REPLICAS ${master}`,
              'SENTINEL REPLICAS',
            ),
          ]
        : []),
      ...unknown,
    ],
  };
}
