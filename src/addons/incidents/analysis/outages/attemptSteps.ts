/** The attempts of an outage that promoted no server, each with the reason as far as the logs show it. */
import { parseVote } from '../../../../domain/runResult/eventPayloads.ts';
import type { RunFailover } from '../../../../domain/runResult/runDocument.ts';
import { type Step, step } from '../../../../explain/explanation.ts';
import { groupBy } from '../../../../util/sorted.ts';
import { formatList, formatMs } from '../../../../util/text/format.ts';
import { addressOf, logAt, type NodeLog } from '../causes/nodeLogs.ts';
import { holdsAt, spansOf } from '../history/history.ts';
import { electionOf } from '../logs/election.ts';
import { eventsOfIncident, isAbort, type LogIncident } from '../logs/episodes.ts';
import { eventStep } from '../logs/eventSteps.ts';
import { type LogView, writerOf } from '../logs/logView.ts';

/** Sentinel retries for as long as an outage lasts. Of more attempts, the first and the last are told. */
const MAX_ATTEMPTS = 10;

function markedDown(logs: readonly NodeLog[], attempt: RunFailover, type: 'slave' | 'sentinel'): string[] {
  const { leader, master, abortedAt, tryAt } = attempt;
  const names = spansOf(logs.find(({ node }) => node === leader)?.history ?? [], 'mark', 'down')
    .filter((mark) => mark.event!.master === master && mark.event!.type === type)
    .filter((mark) => holdsAt(mark, abortedAt ?? tryAt))
    .map(({ event }) => logAt(logs, addressOf(event!))?.node ?? addressOf(event!));
  return names.length === 0 ? [] : [`it had marked ${formatList(names)} as down`];
}

function reasonsOf(
  view: LogView,
  logs: readonly NodeLog[],
  incident: LogIncident,
  attempt: RunFailover,
): string[] {
  if (attempt.outcome === 'no-good-replica')
    return [
      markedDown(logs, attempt, 'slave')[0] ??
        'its log does not say why, such as replica-priority 0 or a link that was down too long',
    ];
  if (attempt.to !== null)
    return [`it did not see ${attempt.to} as a master`, ...markedDown(logs, attempt, 'slave')];
  if (attempt.electedAt !== null) return ['it was elected'];
  const election = electionOf(view, eventsOfIncident(incident), attempt.leader, attempt.tryAt);
  if (election?.winner) return [`${election.text}. Add its log to see what it did next`];
  return [...(election ? [election.text] : []), ...markedDown(logs, attempt, 'sentinel')];
}

/** One step for each epoch, about the attempt that got furthest in it. */
export function failedAttemptSteps(view: LogView, logs: readonly NodeLog[], incident: LogIncident): Step[] {
  const events = eventsOfIncident(incident);
  const starts = new Set(
    events.flatMap(({ event, node, t }) => (event === '+try-failover' ? `${node} ${t}` : [])),
  );
  const attempts = view.run.failovers.filter(
    ({ master, leader, tryAt }) => master === incident.master && starts.has(`${leader} ${tryAt}`),
  );
  const epochs = [...groupBy(attempts, ({ epoch }) => epoch).values()].map(
    (rivals) =>
      rivals.find(({ electedAt }) => electedAt !== null) ??
      rivals.find(({ abortedAt }) => abortedAt !== null) ??
      rivals[0]!,
  );
  return epochs.flatMap((attempt, index) => {
    const { leader, tryAt, abortedAt, promotedAt, odownAt, epoch } = attempt;
    if (promotedAt !== null || Math.min(index, epochs.length - 1 - index) >= MAX_ATTEMPTS / 2) return [];
    const next = epochs[index + 1];
    const abort = events.find((each) => each.node === leader && each.t === abortedAt && isAbort(each));
    if (abort === undefined && next === undefined) return [];
    // A Sentinel that took no part in this attempt need not wait, and neither does a forced failover.
    const hasWaited =
      next?.odownAt != null &&
      odownAt !== null &&
      events.some(
        ({ node, event, message }) =>
          node === next.leader && event === '+vote-for-leader' && parseVote(message).epoch === epoch,
      );
    const wait = hasWaited
      ? [`the retry starts ${formatMs(next.tryAt - tryAt)} later, as it must wait 2 × failover-timeout`]
      : [];
    return {
      ...((abort && eventStep(view, abort)) ??
        step(tryAt, writerOf(view, leader), 'starts a failover, and logs no result')),
      because: [...reasonsOf(view, logs, incident, attempt), ...wait].join('; '),
      numbers: { epoch },
      importance: 'high',
    } satisfies Step;
  });
}
