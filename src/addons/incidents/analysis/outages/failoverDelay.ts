/** Where the time of a slow failover went. All times are from one Sentinel's log, which need not be the leader's. */
import { parseDelay, parseVote } from '../../../../domain/runResult/eventPayloads.ts';
import type { RunEvent } from '../../../../domain/runResult/runDocument.ts';
import { formatList, formatRoughTime } from '../../../../util/text/format.ts';
import { isAbort, type LogIncident } from '../logs/episodes.ts';
import { covers, eventsOf, type LogView } from '../logs/logView.ts';
import { timedEpisodeOf } from '../logs/observedFailover.ts';

/** Each phase of an ordinary failover takes a second or two. */
export const SLOW_PHASE_MS = 5000;
/** "Next failover delay" gives whole seconds, and each Sentinel adds up to one at random. */
const RETRY_SLACK_MS = 2000;
const RETRY_FIX =
  'Lower failover-timeout on every Sentinel. That also leaves less time for a promotion, and for the replicas to resync in turn';

export function failoverDelayOf(
  view: LogView,
  incident: LogIncident,
  all: readonly LogIncident[],
): { follows: string[]; fixes: string[] } | null {
  const timed = timedEpisodeOf(view, incident);
  if (timed === null || !covers(view, timed.node, timed.downT, timed.doneT)) return null;
  const { node, downT, doneT } = timed;
  // The attempt that causes a wait may belong to an earlier outage.
  const events = all
    .flatMap(({ master, episodes }) => (master === incident.master ? episodes : []))
    .flatMap((each) => (each.node === node ? each.events : []))
    .sort((a, b) => a.t - b.t);
  const between = (name: string, fromT: number, toT: number): RunEvent[] =>
    events.filter(({ event, t }) => event === name && t >= fromT && t < toT);
  const electionT = between('+new-epoch', downT, doneT + 1).at(-1)?.t;
  if (electionT === undefined) return null;
  const quorumT = Math.min(
    ...['+odown', '+new-epoch'].map((name) => between(name, downT, electionT)[0]?.t ?? electionT),
  );
  // A switch ends the wait.
  const sinceT = between('+switch-master', -Infinity, downT).at(-1)?.t ?? -Infinity;
  const delay = between('next-failover-delay', sinceT, electionT).at(-1);
  const retryT = Math.max(quorumT, parseDelay(delay?.message ?? '') ?? quorumT);
  const readyT = retryT > quorumT && retryT + RETRY_SLACK_MS >= electionT ? electionT : retryT;
  const attempts = between('+new-epoch', quorumT, electionT - RETRY_SLACK_MS).length;
  const phases = [
    [downT, quorumT, 'without the quorum'],
    [
      quorumT,
      readyT,
      attempts > 1 ? `on ${attempts} failed attempts and the wait after each` : 'waiting to retry',
    ],
    [readyT, electionT, 'between the quorum and the last election'],
    [electionT, doneT, 'between the last election and the new master'],
  ] as const;
  const slow = phases.flatMap(([fromT, toT, text]) => {
    const hasTilt = eventsOf(view, node, fromT, toT).some(({ event }) => event.endsWith('tilt'));
    return toT - fromT < SLOW_PHASE_MS
      ? []
      : `${formatRoughTime(toT - fromT)} ${text}${hasTilt ? ' (with time in TILT mode)' : ''}`;
  });
  if (slow.length === 0) return null;
  const spent = `${node} spent ${formatList(slow)}`;
  if (readyT - quorumT < SLOW_PHASE_MS) return { follows: [spent], fixes: [] };
  const vote = between('+vote-for-leader', sinceT, electionT).at(-1);
  const { candidate, epoch } = parseVote(vote?.message ?? '');
  const cause = vote ? `its vote in epoch ${epoch}` : 'an earlier vote or attempt';
  const request =
    vote && !view.extents.has(candidate)
      ? `. Add the log of ${candidate} to see why that attempt failed`
      : '';
  // A lower timeout cures neither an obstacle that outlasts several attempts, nor a promotion that timed out.
  const hasTimedOut = events.some(
    (each) => each.t > downT && each.t < doneT && isAbort(each) && each.event.endsWith('timeout'),
  );
  return {
    follows: [`${spent}: after ${cause}, it may start no failover for 2 × failover-timeout${request}`],
    fixes: attempts > 1 || hasTimedOut ? [] : [RETRY_FIX],
  };
}
