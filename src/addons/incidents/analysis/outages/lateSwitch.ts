/** A leader switches only when the replicas follow the new master, which can be long after the other Sentinels. */

import type { Step } from '../../../../explain/explanation.ts';
import { formatList, formatRoughTime } from '../../../../util/text/format.ts';
import type { Episode, LogIncident } from '../logs/episodes.ts';
import { hostOf } from '../logs/eventSteps.ts';
import { type LogView, writerOf } from '../logs/logView.ts';
import { leaderOf } from '../logs/observedFailover.ts';
import { SLOW_PHASE_MS } from './failoverDelay.ts';

/** The replicas that the leader reconfigured, except those that followed at once. */
function awaitedReplicas({ events }: Episode, promotedT: number): string[] {
  const prompt = events
    .filter(({ event, t }) => event === '+slave-reconf-done' && t - promotedT < SLOW_PHASE_MS)
    .map(hostOf);
  const sent = events.filter(({ event }) => event === '+slave-reconf-sent').map(hostOf);
  return [...new Set(sent)].filter((host) => !prompt.includes(host));
}

/** Marks a late `+switch-master` of the leader as important. The time is from its own log, so no second clock enters. */
export function withLateSwitch(
  steps: readonly Step[],
  view: LogView,
  incident: LogIncident,
): readonly Step[] {
  const leader = leaderOf(incident);
  const promotedT = leader?.events.findLast(({ event }) => event === '+promoted-slave')?.t;
  if (leader?.end !== 'switched' || leader.to !== incident.to || promotedT === undefined) return steps;
  const afterPromotionMs = leader.endT - promotedT;
  const index = steps.findLastIndex(
    ({ at, node }) => at === leader.endT && node === writerOf(view, leader.node),
  );
  if (afterPromotionMs < SLOW_PHASE_MS || index < 0) return steps;
  const replicas = awaitedReplicas(leader, promotedT);
  const hasTimedOut = leader.events.some(({ event }) => event === '+failover-end-for-timeout');
  const wait = `It waited${hasTimedOut ? ' until failover-timeout' : ''} for ${formatList(replicas)} to be reconfigured and in sync`;
  const because = [
    `this is ${formatRoughTime(afterPromotionMs)} after it confirmed the promotion`,
    ...(replicas.length > 0 ? [wait] : []),
    `Until now, its SENTINEL MASTERS named ${leader.host}`,
  ].join('. ');
  return steps.with(index, { ...steps[index]!, because, importance: 'high', numbers: { afterPromotionMs } });
}
