/** Splits the lost writes of a run by the way in which they were lost, and names the setting that allowed each. */

import { type SourcedSetting, sourcedSettingText } from '../../domain/deployment/config/settingOrigin.ts';
import { endsProcess } from '../../domain/runResult/actions/classifyActions.ts';
import type { LostWrite, WriteCopy, WriteTrace } from '../../domain/runResult/lostWrites.ts';
import { lossTextsOf } from '../../domain/runResult/outcomeTexts.ts';
import { isPowerLoss } from '../../domain/scenario/actionTable.ts';
import { partText } from '../../simulation/conditions/breakdown.ts';
import { serverSettingOf } from '../../simulation/conditions/governingSetting.ts';
import { Simulation } from '../../simulation/run/simulation.ts';
import { memoize } from '../../util/memoize.ts';
import { groupBy } from '../../util/sorted.ts';
import { formatList } from '../../util/text/format.ts';
import { lastDiscardOf } from '../explain/lostWritesFinding.ts';
import type { Replay } from './replay.ts';

export interface LossPart {
  readonly count: number;
  /** A clause in which "them" stands for the writes. */
  readonly text: string;
  /** A clause that stands alone, and cites the setting. */
  readonly reason: string;
  /** Absent if no setting would have kept them, as after FLUSHALL. */
  readonly setting?: SourcedSetting | undefined;
  /** When the event happened without which they would have been kept, at the latest. */
  readonly onsetMs: number;
  /** The server that has made the loss final. */
  readonly discardedCopy: WriteCopy | undefined;
}

type PartTexts = Pick<LossPart, 'text' | 'reason' | 'setting'>;

interface Loss {
  readonly writes: readonly LostWrite[];
  readonly run: Replay;
  /** As it was at the last of the writes. */
  settingOf(server: string, name: string): SourcedSetting;
}

/** Replicas report once a second, so no setting of the master notices a shorter lag. */
const IN_FLIGHT_MS = 1000;

const holdersOf = ({ by, trace }: LostWrite): string[] => [
  ...new Set(trace?.copies.map(({ node }) => node).filter((node) => node !== by)),
];

function restartTexts({ writes, run, settingOf }: Loss, { node, at }: WriteTrace): PartTexts {
  const text = `${node} restarted without them`;
  const restart = `${node} restarted without data that it had held, and was the master afterwards`;
  const end = run.document.actions.find(
    (each) => each.t >= writes[0]!.t && each.t <= at && endsProcess(each) && each.args.includes(node),
  );
  const aof = settingOf(node, 'appendonly');
  if (aof.value === 'yes' && !isPowerLoss(end?.do ?? '')) return { text, reason: restart };
  const setting = aof.value === 'yes' ? settingOf(node, 'appendfsync') : aof;
  if (setting.value === 'always') return { text, reason: restart };
  return { text, reason: `with ${sourcedSettingText(setting)}, ${restart}`, setting };
}

function unreplicatedText({ by, reason }: LostWrite, successor: string): string {
  if (reason === 'isolated-master') return `${by} accepted them while partitioned from ${successor}`;
  if (reason === 'old-master-still-writable') return `${by} accepted them after it was replaced`;
  if (reason === 'stale-server') return `${by} accepted them while ${successor} was down`;
  return `they had not reached ${successor}`;
}

function unreplicatedTexts({ writes, run, settingOf }: Loss, { node }: WriteTrace): PartTexts {
  const [write] = writes as [LostWrite];
  const text = unreplicatedText(write, node);
  const loss = `${write.by} acknowledged writes that did not reach ${node}, which ${write.reason === 'stale-server' ? 'was down then and ' : ''}became the master`;
  const holders = holdersOf(write);
  const wait = { name: 'WAIT', value: String(run.prepared.scenario.workload?.waitReplicas ?? 0) };
  const metBy = (setting: SourcedSetting): PartTexts => ({
    text,
    reason: `${loss}: ${formatList(holders)} had them, which meets ${sourcedSettingText(setting)}`,
    setting,
  });
  if (wait.value !== '0' && holders.length >= Number(wait.value)) return metBy(wait);
  if (write.reason === 'not-replicated' && writes.at(-1)!.t - write.t < IN_FLIGHT_MS)
    return {
      text,
      reason: `replication is asynchronous without WAIT, so ${loss}`,
      setting: { ...wait, value: 'unused' },
    };
  const minimum = settingOf(write.by, 'min-replicas-to-write');
  if (minimum.value === '0')
    return { text, reason: `with ${sourcedSettingText(minimum)}, ${loss}`, setting: minimum };
  const lag = settingOf(write.by, 'min-replicas-max-lag');
  if (lag.value === '0')
    return {
      text,
      reason: `${loss}: ${sourcedSettingText(lag)} turns min-replicas-to-write off`,
      setting: lag,
    };
  if (holders.length >= Number(minimum.value)) return metBy(minimum);
  return {
    text,
    reason: `${loss}: a silent replica counts for up to ${sourcedSettingText(lag)}`,
    setting: lag,
  };
}

function textsOf(loss: Loss): PartTexts {
  const { by, reason, trace } = loss.writes[0]!;
  const { because } = lossTextsOf(reason);
  if (reason === 'evicted') {
    const setting = loss.settingOf(by, 'maxmemory-policy');
    return {
      text: because,
      reason: `with ${sourcedSettingText(setting)}, the master evicted keys at maxmemory`,
      setting,
    };
  }
  if (trace === undefined || trace.gap === 'deletion')
    return { text: because, reason: `writes were lost because ${because}` };
  return trace.gap === 'restart' ? restartTexts(loss, trace) : unreplicatedTexts(loss, trace);
}

/** When the event happened that loses this write. */
export function lossOnsetMs({ t, trace }: LostWrite): number {
  return trace?.gap === 'restart' || trace?.gap === 'deletion' ? trace.at : t;
}

function discardedCopyOf({ by, trace }: LostWrite): WriteCopy | undefined {
  if (trace?.gap === 'restart') return lastDiscardOf(trace);
  return trace?.copies.find(({ node }) => node === by);
}

/** The largest first. They add up to the lost writes of the headline. Takes a replay. */
export const lossPartsOf = memoize((run: Replay): LossPart[] => {
  const keyOf = (write: LostWrite): string =>
    [write.by, write.reason, write.trace?.node, holdersOf(write).length].join(' ');
  const groups = [...groupBy(run.lostWrites(), keyOf).values()].sort((a, b) => a.at(-1)!.t - b.at(-1)!.t);
  if (groups.length === 0) return [];
  const { cluster, zeroUs } = new Simulation(run.prepared, run.document.seed);
  const settingOf: Loss['settingOf'] = (server, name) => serverSettingOf(cluster, server, name, run.prepared);
  const parts = groups.map((writes): LossPart => {
    const [first] = writes as [LostWrite];
    cluster.world.runUntil(Math.max(cluster.world.nowUs, zeroUs + Math.round(1000 * writes.at(-1)!.t)));
    return {
      count: writes.length,
      ...textsOf({ writes, run, settingOf }),
      onsetMs: lossOnsetMs(first),
      discardedCopy: discardedCopyOf(first),
    };
  });
  return [...groupBy(parts, (part) => partText(part)).values()]
    .map((alike) => ({ ...alike[0]!, count: alike.reduce((sum, { count }) => sum + count, 0) }))
    .sort((a, b) => b.count - a.count);
});
