/** The safe way to do what an action of the timeline was meant to do. */

import { promotionsOf } from '../../domain/metrics/runMetrics.ts';
import { commandName } from '../../domain/runResult/actions/unsimulatedCommands.ts';
import { isForced } from '../../domain/runResult/failovers.ts';
import { actionDurationUs, type TimelineEntry } from '../../domain/scenario/scenario.ts';
import { canCoordinateFailover } from '../../lint/failoverRights.ts';
import { masterGroupsOf } from '../../simulation/run/masterGroups.ts';
import { groupBy } from '../../util/sorted.ts';
import { escapeLine } from '../../util/text/escapes.ts';
import { formatRoughTime } from '../../util/text/format.ts';
import { toMs } from '../../util/time.ts';
import { harmedGroupOf } from '../harms.ts';
import type { ReplayedRun } from '../replay.ts';
import type { Fix } from './fix.ts';
import { command, followedBy, isMember, lastMasterAt, roundUp } from './timelineFixes.ts';

/**
 * The pause between resets. A Sentinel relearns its peers from their next hello, and the replicas from the
 * next INFO.
 */
const MIN_RESET_PAUSE_MS = 10_000;

function* resetFixes({ document, prepared }: ReplayedRun): Generator<Fix> {
  const names = prepared.scenario.deployment.sentinels.map(({ name }) => name);
  const removal = document.actions.findLast(
    (each) => each.do === 'remove-node' && names.some((name) => each.args.includes(name)),
  );
  if (removal === undefined) return;
  yield {
    text: 'after you remove a Sentinel, run SENTINEL RESET "*" on each other one in turn',
    group: 'reset',
    fault: names
      .filter((name) => isMember(document, name))
      .flatMap((name, index) =>
        command(name, 'SENTINEL RESET "*"').faultsAt(roundUp(removal.t + 1) + index * MIN_RESET_PAUSE_MS),
      ),
  };
}

/**
 * The length of a CLIENT PAUSE around a planned failover: longer than the Sentinels take to demote the old
 * master.
 */
const PLANNED_PAUSE_MS = 15_000;

/** Stops the writes that the old master would accept during a plain SENTINEL FAILOVER. */
function* plannedFailoverFixes({ document, prepared }: ReplayedRun): Generator<Fix> {
  const { deployment, timeline } = prepared.scenario;
  const failover = promotionsOf(document).find(isForced);
  const index = timeline.findIndex(
    ({ verb }) => verb.do === 'command' && /^sentinel failover \S+$/i.test(verb.words.join(' ')),
  );
  const entry = timeline[index];
  if (failover === undefined || entry?.verb.do !== 'command') return;
  if (canCoordinateFailover(deployment, failover.master))
    yield {
      text: `use SENTINEL FAILOVER ${failover.master} COORDINATED`,
      group: 'planned',
      entry: {
        index,
        by: { ...entry, verb: { ...entry.verb, words: [...entry.verb.words, 'COORDINATED'] } },
      },
      tradeOff: 'writes pause for up to failover-timeout if the handover fails',
    };
  const pause = command(failover.from, `CLIENT PAUSE ${PLANNED_PAUSE_MS} WRITE`);
  const atMs = entry.atUs / 1000;
  const paused: Fix = {
    text: `${pause.text} when the planned failover begins`,
    group: 'planned',
    fault: pause.faultsAt(atMs),
  };
  yield paused;
  // A client without a timeout or a subscription asks the Sentinels only when it reconnects.
  yield followedBy(paused, atMs, command(failover.from, 'CLIENT KILL TYPE normal'));
}

const CHANGES_ROLE = /^(?:FAILOVER(?! ABORT)|REPLICAOF|SLAVEOF)\b/i;

/**
 * Replaces a FAILOVER or REPLICAOF, which bypasses the Sentinels, with CLIENT PAUSE and SENTINEL FAILOVER.
 */
function* throughSentinelFixes(run: ReplayedRun): Generator<Fix> {
  const { timeline } = run.prepared.scenario;
  const [entry, ...others] = timeline.filter(
    ({ verb }) => verb.do === 'command' && CHANGES_ROLE.test(verb.words.join(' ')),
  );
  const deployment = harmedGroupOf(run);
  const [group] = masterGroupsOf(deployment);
  if (entry?.verb.do !== 'command' || group === undefined) return;
  // Role commands that follow closely belong to the same switchover, and are left out.
  const swap = others.filter(({ atUs }) => toMs(atUs - entry.atUs) <= PLANNED_PAUSE_MS);
  const atMs = entry.atUs / 1000;
  const pause = command(
    lastMasterAt(run.document, deployment, atMs)!,
    `CLIENT PAUSE ${PLANNED_PAUSE_MS} WRITE`,
  );
  const verb = {
    ...entry.verb,
    target: group.sentinels.slice(0, 1),
    words: ['SENTINEL', 'FAILOVER', group.name],
  };
  yield {
    text: `instead of ${entry.verb.words[0]}, ${pause.text} and SENTINEL FAILOVER ${group.name} on a Sentinel`,
    group: 'planned',
    entry: { index: timeline.indexOf(entry), by: { ...entry, verb } },
    ...(swap.length > 0 && { omittedEntries: swap.map((each) => timeline.indexOf(each)) }),
    fault: pause.faultsAt(atMs),
  };
}

/**
 * True if the stopped nodes start again with no action in between. Such an action, like a restore, may need
 * all of them to be down.
 */
function isOnlyStartedAgain({ atUs, verb }: TimelineEntry, next: TimelineEntry | undefined): boolean {
  const forUs = actionDurationUs(verb);
  if (forUs !== null) return next === undefined || next.atUs >= atUs + forUs;
  return next?.verb.do === 'start' && 'target' in verb && next.verb.target.join() === verb.target.join();
}

/** Replaces a simultaneous restart of several servers with a rolling restart. */
function* inTurnFixes({ prepared, document }: ReplayedRun): Generator<Fix> {
  const { timeline } = prepared.scenario;
  for (const [index, entry] of timeline.entries()) {
    const { atUs, verb } = entry;
    if (verb.do !== 'restart' && verb.do !== 'stop') continue;
    if (verb.do === 'stop' && !isOnlyStartedAgain(entry, timeline[index + 1])) continue;
    const nodes = document.actions
      .filter((each) => each.t === toMs(atUs) && each.do === 'stop')
      .flatMap(({ args }) => args);
    if (prepared.scenario.deployment.redis.filter(({ name }) => nodes.includes(name)).length < 2) continue;
    yield {
      text: `restart the nodes in turn instead of at once (rolling-restart ${verb.target.join(',')})`,
      group: 'in-turn',
      entry: { index, by: { ...entry, verb: { do: 'rolling-restart', target: verb.target } } },
    };
  }
}

export function actionFixes(run: ReplayedRun): Fix[] {
  return [resetFixes, plannedFailoverFixes, throughSentinelFixes, inTurnFixes]
    .flatMap((fixesOf) => [...fixesOf(run)])
    .map((fix) => ({ ...fix, correctsAction: true }));
}

/** Commands that simulate a fault or do what the operator intends. Leaving one out is the last resort. */
const IS_INTENDED = /^(?:DEBUG|SHUTDOWN|CLIENT (?:PAUSE|KILL)|SENTINEL (?:FAILOVER|SIMULATE-FAILURE))\b/i;

/** The most commands that are left out, one at a time. Each costs a replay. */
const MAX_OMITTED_COMMANDS = 4;

/** Fixes that each leave out one command on all nodes that receive it, the latest command first. */
export function* omissionFixes({ prepared }: ReplayedRun): Generator<Fix> {
  const commands = prepared.scenario.timeline.flatMap(({ atUs, verb }, index) =>
    verb.do === 'command' ? { index, atUs, name: commandName(verb.words) } : [],
  );
  const groups = [...groupBy(commands, ({ atUs, name }) => `${atUs} ${name}`).values()];
  for (const entries of groups.toReversed().slice(0, MAX_OMITTED_COMMANDS)) {
    const { name, atUs } = entries[0]!;
    yield {
      text: `leave out ${escapeLine(name)} at ${formatRoughTime(toMs(atUs))}`,
      group: 'omission',
      omittedEntries: entries.map(({ index }) => index),
      ...(!IS_INTENDED.test(name) && { correctsAction: true }),
    };
  }
}
