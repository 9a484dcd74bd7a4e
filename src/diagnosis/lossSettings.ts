/** Charges a part of the lost writes to a setting, if the run loses clearly fewer of them with another value. */

import { type SourcedSetting, sourcedSettingText } from '../domain/deployment/config/settingOrigin.ts';
import type { LostWrite } from '../domain/runResult/lostWrites.ts';
import { applyChanges } from '../domain/scenario/applyChanges.ts';
import type { PreparedRun } from '../domain/scenario/preparedRun.ts';
import type { TimelineEntry } from '../domain/scenario/scenario.ts';
import { serverSettingOf } from '../simulation/conditions/governingSetting.ts';
import { runningPeerCount } from '../simulation/conditions/replicaFacts.ts';
import { Simulation } from '../simulation/run/simulation.ts';
import { memoize } from '../util/memoize.ts';
import { unlessInputError } from '../util/parsing/diagnostic.ts';
import { withDeployment } from '../verdict/search/replayRun.ts';
import { type LossPart, lossPartsOf } from './lossParts.ts';
import { maxOutageMsAfter, type ReplayedRun, replay, shortReplay } from './replay.ts';

type SettingAlternative = readonly [setting: SourcedSetting, otherValue: string | number];

/** A replay must lose fewer writes in all, by this share of the part. */
const MIN_KEPT_SHARE = 0.5;
/** It may lose at most this share of the part itself, or a small part would be charged to what cures a large one. */
const MAX_OWN_SHARE = 0.8;

/** The settings that can keep such writes, each with a value that would, the mildest first. */
function candidatesOf(
  { prepared, document }: ReplayedRun,
  { way, server, lastMs }: LossPart,
): SettingAlternative[] {
  const { cluster, zeroUs } = new Simulation(prepared, document.seed);
  cluster.world.runUntil(Math.max(cluster.world.nowUs, zeroUs + Math.round(1000 * lastMs)));
  const settingOf = (name: string): SourcedSetting => serverSettingOf(cluster, server, name);
  if (way === 'eviction') return [[settingOf('maxmemory-policy'), 'noeviction']];
  if (way === 'restart')
    return [
      [settingOf('appendonly'), 'yes'],
      [settingOf('appendfsync'), 'always'],
    ];
  // More than the running replicas would refuse writes although all of those have them.
  const replicas = Math.max(1, runningPeerCount(cluster, server));
  const minimum = settingOf('min-replicas-to-write');
  const wait = prepared.scenario.workload?.waitReplicas ?? 0;
  const lag: SettingAlternative[] = minimum.value === '0' ? [] : [[settingOf('min-replicas-max-lag'), 1]];
  return [
    ...lag,
    [minimum, Math.max(replicas, Number(minimum.value))],
    [{ name: 'WAIT', value: wait === 0 ? 'unused' : String(wait) }, Math.max(replicas, wait)],
  ];
}

/** With the value also in place of one that a command of the timeline sets. Null if the setting cannot be changed. */
function withValue(prepared: PreparedRun, name: string, value: string): PreparedRun | null {
  const change = [{ name: name.toLowerCase(), value }];
  const deployment = unlessInputError(() => applyChanges(prepared.scenario.deployment, { change }));
  if (deployment === null) return null;
  const { scenario } = withDeployment(prepared, deployment);
  const timeline = scenario.timeline.map((entry): TimelineEntry => {
    if (entry.verb.do !== 'command') return entry;
    const words = entry.verb.words.map((word, index, all) => (all[index - 1] === name ? value : word));
    return { ...entry, verb: { ...entry.verb, words } };
  });
  const workload = { ...scenario.workload, ...(name === 'WAIT' && { waitReplicas: Number(value) }) };
  return { ...prepared, scenario: { ...scenario, timeline, workload } };
}

function keepsWrites(run: ReplayedRun, part: LossPart, [setting, otherValue]: SettingAlternative): boolean {
  const changed =
    setting.value === `${otherValue}` ? null : withValue(run.prepared, setting.name, `${otherValue}`);
  if (changed === null) return false;
  const isOfPart = ({ t }: LostWrite): boolean => t >= part.firstMs && t <= part.lastMs;
  const losesFewer = ({ document, lostWrites }: ReplayedRun): boolean =>
    document.clients.some(({ lost }) => lost !== null) &&
    lostWrites().length <= run.lostWrites().length - MIN_KEPT_SHARE * part.count &&
    lostWrites().filter(isOfPart).length <= MAX_OWN_SHARE * part.count;
  const { seed } = run.document;
  return losesFewer(shortReplay(changed, seed, maxOutageMsAfter(run))) && losesFewer(replay(changed, seed));
}

function withSetting(run: ReplayedRun, part: LossPart): LossPart {
  const [setting] = (part.way && candidatesOf(run, part).find((each) => keepsWrites(run, part, each))) ?? [];
  if (setting === undefined) return part;
  const lead =
    setting.value === 'unused'
      ? 'replication is asynchronous without WAIT, so'
      : `with ${sourcedSettingText(setting)},`;
  return { ...part, setting, reason: `${lead} ${part.reason}` };
}

/** `lossPartsOf`, with their settings. Takes replays. */
export const chargedLossPartsOf = memoize((run: ReplayedRun): LossPart[] =>
  lossPartsOf(run).map((part) => withSetting(run, part)),
);
