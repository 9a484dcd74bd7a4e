/** Splits the lost writes of a run by the way in which they were lost, and names the setting that allowed each. */

import { type SourcedSetting, sourcedSettingText } from '../../domain/deployment/config/settingOrigin.ts';
import { endsProcess } from '../../domain/runResult/actions/classifyActions.ts';
import type { LostWrite, WriteCopy, WriteTrace } from '../../domain/runResult/lostWrites.ts';
import { lossTextsOf } from '../../domain/runResult/outcomeTexts.ts';
import { isPowerLoss } from '../../domain/scenario/actionTable.ts';
import { partText } from '../../simulation/conditions/breakdown.ts';
import { serverSettingOf } from '../../simulation/conditions/governingSetting.ts';
import { goodReplicaCount, runningPeerCount } from '../../simulation/conditions/replicaFacts.ts';
import type { Cluster } from '../../simulation/run/cluster.ts';
import { Simulation } from '../../simulation/run/simulation.ts';
import { memoize } from '../../util/memoize.ts';
import { groupBy } from '../../util/sorted.ts';
import { formatDowntime, formatList, pluralize } from '../../util/text/format.ts';
import { lastDiscardOf } from '../explain/lostWritesFinding.ts';
import type { Replay } from './replay.ts';

export interface LossPart {
  readonly count: number;
  /** How the writes were lost, as a clause in which "them" stands for the writes. */
  readonly text: string;
  /** Why they were lost, as a clause that stands alone and cites the setting. */
  readonly reason: string;
  /** Set if `reason` says no more than `text`. */
  readonly isSelfEvident?: true;
  /**
   * The setting that allowed the loss. Absent if no setting would have kept the writes, as after FLUSHALL.
   */
  readonly setting?: SourcedSetting | undefined;
  /** The time of the event that lost the first of the writes. See `lossOnsetMs`. */
  readonly onsetMs: number;
  /**
   * Set if replication worked, and the writes were lost only because a stale server became the master: the
   * latest time at which that happened.
   */
  readonly takeoverMs?: number;
  /** The copy of the first write whose removal made the loss final. */
  readonly discardedCopy: WriteCopy | undefined;
}

type PartTexts = Pick<LossPart, 'text' | 'reason' | 'isSelfEvident' | 'setting' | 'takeoverMs'>;

interface Loss {
  readonly writes: readonly LostWrite[];
  readonly run: Replay;
  /** The cluster at the time of the last of the writes. */
  readonly cluster: Cluster;
}

/** A replica that lags by less than this lacks only writes in flight, and is not reported as lagging. */
const IN_FLIGHT_MS = 1000;

const holdersOf = ({ by, trace }: LostWrite): string[] => [
  ...new Set(trace?.copies.map(({ node }) => node).filter((node) => node !== by)),
];

function restartTexts(loss: Loss, { node, at }: WriteTrace): PartTexts {
  const { writes, run } = loss;
  const text = `${node} restarted without them`;
  const restart = `${node} restarted without data that it had held, and was the master afterwards`;
  const end = run.document.actions.find(
    (each) => each.t >= writes[0]!.t && each.t <= at && endsProcess(each) && each.args.includes(node),
  );
  const aof = serverSettingOf(loss.cluster, node, 'appendonly');
  if (aof.value === 'yes' && !isPowerLoss(end?.do ?? '')) return { text, reason: restart };
  const setting = aof.value === 'yes' ? serverSettingOf(loss.cluster, node, 'appendfsync') : aof;
  if (setting.value === 'always') return { text, reason: restart };
  return { text, reason: `with ${sourcedSettingText(setting)}, ${restart}`, setting };
}

function unreplicatedText({ by, reason }: LostWrite, successor: string): string {
  if (reason === 'isolated-master') return `${by} accepted them while partitioned from ${successor}`;
  if (reason === 'old-master-still-writable') return `${by} accepted them after it was replaced`;
  if (reason === 'stale-server') return `${by} accepted them while ${successor} was down`;
  return `they had not reached ${successor}`;
}

/** The setting with which the master would have refused the last write, and a clause that says why it did not. */
function refusingSettingOf(
  loss: Loss,
  mostReplicas: number,
): { setting: SourcedSetting; why?: string } | undefined {
  const [write] = loss.writes as [LostWrite];
  const minimum = serverSettingOf(loss.cluster, write.by, 'min-replicas-to-write');
  const lag = serverSettingOf(loss.cluster, write.by, 'min-replicas-max-lag');
  const goodWithin = (lagSec: number): number => goodReplicaCount(loss.cluster, write.by, lagSec);
  const [minimumText, lagText] = [sourcedSettingText(minimum), sourcedSettingText(lag)];
  if (goodWithin(1) < Number(minimum.value)) {
    if (lag.value === '0') return { setting: lag, why: `${lagText} turns min-replicas-to-write off` };
    return { setting: lag, why: `a silent replica counts for up to ${lagText}` };
  }
  const good = goodWithin(Number(lag.value));
  if (lag.value === '0' || good >= mostReplicas) return undefined;
  if (good === 0) return { setting: minimum };
  const holders = holdersOf(write);
  const kept =
    holders.length === good
      ? `${formatList(holders)} had them`
      : `it still counted ${pluralize(good, 'replica')}`;
  if (minimum.value === '0')
    return { setting: minimum, why: `${kept}, so ${minimumText} would have to be ${good + 1}` };
  return { setting: minimum, why: `${kept}, which meets ${minimumText}` };
}

/** True unless the server, which was down at that time, was promoted after its start. */
function startedAsMaster({ document }: Replay, node: string, downAtMs: number): boolean {
  const events = document.events.filter((each) => each.node === node && each.t > downAtMs);
  return !events.some(({ event, message }) => event === 'role-changed' && message === 'master');
}

/**
 * The texts for writes that `node` missed while it was down. They blame no setting: one that refused these
 * writes would stop all writes whenever a server is down.
 */
function takeoverTexts({ writes, run }: Loss, node: string, takeover: string): PartTexts {
  const [write] = writes as [LostWrite];
  return {
    text: unreplicatedText(write, node),
    reason: `${node} was down while ${write.by} acknowledged writes, and then ${takeover}`,
    takeoverMs: discardedCopyOf(write)?.discard?.t ?? run.document.durationMs,
  };
}

function unreplicatedTexts(loss: Loss, { node, gap }: WriteTrace): PartTexts {
  const { writes, run, cluster } = loss;
  const [write] = writes as [LostWrite];
  const holders = holdersOf(write);
  // The highest useful min-replicas-to-write. A higher one would refuse writes although all running replicas
  // have them.
  const mostReplicas = Math.max(1, runningPeerCount(cluster, write.by));
  if (gap === 'down' && startedAsMaster(run, node, write.t))
    return takeoverTexts(loss, node, 'started as a master without them');
  if (gap === 'down' && holders.length >= mostReplicas)
    return takeoverTexts(loss, node, `was promoted: only ${formatList([write.by, ...holders])} had them`);
  const text = unreplicatedText(write, node);
  const lost = `${write.by} acknowledged writes that did not reach ${node}, which ${gap === 'down' ? 'was down then and ' : ''}became the master`;
  const waitReplicas = run.prepared.scenario.workload?.waitReplicas ?? 0;
  if (waitReplicas > 0 && holders.length >= waitReplicas) {
    const setting = { name: 'WAIT', value: String(waitReplicas) };
    return {
      text,
      reason: `${lost}: ${formatList(holders)} had them, which meets WAIT ${waitReplicas}`,
      setting,
    };
  }
  const { setting, why } = refusingSettingOf(loss, mostReplicas) ?? {};
  if (why !== undefined) return { text, reason: `${lost}: ${why}`, setting };
  if (setting !== undefined) return { text, reason: `with ${sourcedSettingText(setting)}, ${lost}`, setting };
  const spanMs = writes.at(-1)!.t - write.t;
  const isLagging = write.reason === 'not-replicated' && spanMs >= IN_FLIGHT_MS;
  return {
    text,
    reason: `replication is asynchronous without WAIT, so ${lost}${isLagging ? `: it was ${formatDowntime(spanMs)} behind` : ''}`,
    setting: { name: 'WAIT', value: 'unused' },
  };
}

function textsOf(loss: Loss): PartTexts {
  const { by, reason, trace } = loss.writes[0]!;
  const { because } = lossTextsOf(reason);
  if (reason === 'evicted') {
    const setting = serverSettingOf(loss.cluster, by, 'maxmemory-policy');
    return {
      text: because,
      reason: `with ${sourcedSettingText(setting)}, the master evicted keys at maxmemory`,
      setting,
    };
  }
  const plain = { text: because, reason: `writes were lost because ${because}` };
  if (trace === undefined) return plain;
  if (trace.gap === 'deletion') return { ...plain, isSelfEvident: true };
  return trace.gap === 'restart' ? restartTexts(loss, trace) : unreplicatedTexts(loss, trace);
}

/**
 * The time of the event that lost the write: a restart or deletion, or else the write itself, which was not
 * replicated.
 */
export function lossOnsetMs({ t, trace }: LostWrite): number {
  return trace?.gap === 'restart' || trace?.gap === 'deletion' ? trace.at : t;
}

function discardedCopyOf({ by, trace }: LostWrite): WriteCopy | undefined {
  if (trace?.gap === 'restart') return lastDiscardOf(trace);
  return trace?.copies.find(({ node }) => node === by);
}

/** Merges parts that share a row. The row begins with the first, and has the reason of the largest. */
function mergeParts(alike: readonly LossPart[]): LossPart {
  const { reason } = alike.toSorted((a, b) => b.count - a.count)[0]!;
  return { ...alike[0]!, reason, count: alike.reduce((sum, { count }) => sum + count, 0) };
}

/**
 * The parts of the run's lost writes, the largest first. They add up to the headline's count. Runs a
 * simulation.
 */
export const lossPartsOf = memoize((run: Replay): LossPart[] => {
  const keyOf = (write: LostWrite): string =>
    [write.by, write.reason, write.trace?.node, holdersOf(write).length].join(' ');
  const groups = [...groupBy(run.lostWrites(), keyOf).values()].sort((a, b) => a.at(-1)!.t - b.at(-1)!.t);
  if (groups.length === 0) return [];
  const { cluster, zeroUs } = new Simulation(run.prepared, run.document.seed);
  const parts = groups.map((writes): LossPart => {
    const [first] = writes as [LostWrite];
    cluster.world.runUntil(Math.max(cluster.world.nowUs, zeroUs + Math.round(1000 * writes.at(-1)!.t)));
    return {
      count: writes.length,
      ...textsOf({ writes, run, cluster }),
      onsetMs: lossOnsetMs(first),
      discardedCopy: discardedCopyOf(first),
    };
  });
  return [...groupBy(parts, (part) => partText(part)).values()]
    .map(mergeParts)
    .sort((a, b) => b.count - a.count);
});
