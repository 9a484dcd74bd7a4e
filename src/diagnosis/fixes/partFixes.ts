/** Candidate fixes for a part of the downtime, listed by the settings that govern that part. */

import { uniqBy } from 'es-toolkit';
import { majority } from '../../../models/sentinel/quorum.ts';
import { saferAlternativeTo } from '../../domain/deployment/changes/tradeOffs.ts';
import { type Deployment, maxMasterSetting } from '../../domain/deployment/deployment.ts';
import { placementOf } from '../../domain/deployment/placement.ts';
import { type DowntimePart, largePartsOf, settingsOfPart } from '../../simulation/conditions/breakdown.ts';
import { conditionNamed } from '../../simulation/conditions/writeConditions.ts';
import { formatExactMs, spellCount } from '../../util/text/format.ts';
import { harmedGroupOf, isSerious } from '../harms.ts';
import type { ReplayedRun } from '../replay.ts';
import type { Fix } from './fix.ts';
import { higherDownAfter, lowering, quorumOf, raising, replicaCountOf, setting } from './settingFixes.ts';

type FixGenerator = (deployment: Deployment, part: DowntimePart, run: ReplayedRun) => Iterable<Fix>;

const MIN_DOWN_AFTER_MS = 2000;
const MIN_FAILOVER_TIMEOUT_MS = 10_000;
const MAX_SENTINELS = 7;

const nextOddCount = ({ sentinels: { length } }: Deployment): number =>
  Math.max(3, length + 1 + (length % 2));

const CANDIDATES: Readonly<Record<string, FixGenerator>> = {
  *'down-after-milliseconds'(deployment, { condition }) {
    const nowMs = maxMasterSetting(deployment, 'downAfterMs');
    if (condition === 'no-eligible-replica') {
      yield {
        ...higherDownAfter(nowMs),
        tradeOff: 'a failover can promote a replica that lacks more writes',
      };
      return;
    }
    const lowerMs = Math.max(MIN_DOWN_AFTER_MS, Math.min(5000, 1000 * Math.ceil(nowMs / 2000)));
    if (lowerMs >= nowMs) return;
    yield setting(
      `lower down-after-milliseconds from ${formatExactMs(nowMs)} to ${formatExactMs(lowerMs)}`,
      { 'down-after-milliseconds': lowerMs },
      lowering('down-after-milliseconds'),
    );
  },
  *'failover-timeout'(deployment) {
    const nowMs = maxMasterSetting(deployment, 'failoverTimeoutMs');
    const lowerMs = Math.max(MIN_FAILOVER_TIMEOUT_MS, 5000 * Math.floor(nowMs / 30_000));
    if (lowerMs >= nowMs) return;
    yield setting(
      `lower failover-timeout from ${formatExactMs(nowMs)} to ${formatExactMs(lowerMs)}`,
      { 'failover-timeout': lowerMs },
      { ...lowering('failover-timeout'), actsAfterOnset: true },
    );
  },
  *'repl-timeout'({ redis }, part) {
    // `repl-timeout` must exceed the period of the master's PING.
    const seconds = Math.max(...redis.map(({ config }) => config.replPingReplicaPeriodSec)) + 5;
    if (seconds < part.setting!.value)
      yield setting(
        `lower repl-timeout to ${seconds}`,
        { 'repl-timeout': seconds },
        { tradeOff: 'a slow full resync can time out' },
      );
  },
  *'shutdown-timeout'(_deployment, part) {
    const seconds = Math.floor(part.setting!.value / 3);
    yield setting(
      `lower shutdown-timeout to ${seconds}`,
      { 'shutdown-timeout': seconds },
      { tradeOff: 'a lagging replica can miss the last writes' },
    );
  },
  *'master-reboot-down-after-period'(deployment) {
    const periodMs = Math.min(5000, maxMasterSetting(deployment, 'downAfterMs'));
    yield setting(
      `set master-reboot-down-after-period ${periodMs}`,
      { 'master-reboot-down-after-period': periodMs },
      { tradeOff: 'a restart can end in a failover and a full resync' },
    );
  },
  *maxclients(_deployment, part) {
    const count = Math.max(10_000, 2 * part.setting!.value);
    yield setting(`raise maxclients to ${count}`, { maxclients: count });
  },
  *quorum(deployment) {
    const [quorum, needed] = [quorumOf(deployment), majority(deployment.sentinels.length)];
    if (quorum > needed)
      yield setting(`lower the quorum from ${quorum} to ${needed}`, { quorum: needed }, lowering('quorum'));
  },
  *sentinels(deployment) {
    const count = nextOddCount(deployment);
    if (count > MAX_SENTINELS || deployment.sentinels.length === 0) return;
    yield setting(
      `run ${spellCount(count)} Sentinels on separate hosts, with a quorum of ${majority(count)}`,
      { sentinels: count, quorum: majority(count) },
    );
  },
  *hosts(deployment) {
    if (placementOf(deployment).hosts.length < 3)
      yield setting('spread the nodes over three hosts', { hosts: 3 });
  },
  *sites(deployment) {
    if (placementOf(deployment).sites.length !== 2) return;
    yield setting('spread the nodes over three sites', { sites: 3 });
    const count = nextOddCount(deployment);
    if (deployment.sentinels.length % 2 === 0)
      yield setting(
        `spread the nodes over three sites, with ${spellCount(count)} Sentinels`,
        { sentinels: count, sites: 3 },
        { group: 'sites' },
      );
  },
  *replicas(_deployment, _part, run) {
    yield setting('add a replica on another host', { replicas: replicaCountOf(run) + 1 });
  },
  *'replica-priority'({ redis }) {
    if (redis.some(({ config }) => config.replicaPriority === 0))
      yield setting('raise replica-priority from 0 to 100', { 'replica-priority': 100 });
  },
  *'parallel-syncs'(_deployment, part) {
    const needed = part.setting?.name === 'failover-timeout' ? 0 : (part.setting?.value ?? 0);
    if (needed > 1)
      yield setting(`set parallel-syncs ${needed}`, { 'parallel-syncs': needed }, raising('parallel-syncs'));
  },
  *'repl-diskless-sync-delay'(_deployment, part) {
    if (part.setting?.value)
      yield setting(
        'set repl-diskless-sync-delay 0 on every server',
        { 'repl-diskless-sync-delay': 0 },
        lowering('repl-diskless-sync-delay'),
      );
  },
  *'min-replicas-to-write'({ redis }) {
    const most = Math.max(...redis.map(({ config }) => config.minReplicasToWrite));
    if (most > 0)
      yield setting(
        `lower min-replicas-to-write from ${most} to ${most - 1}`,
        { 'min-replicas-to-write': most - 1 },
        lowering('min-replicas-to-write'),
      );
  },
};

export function partFixes(run: ReplayedRun, parts: readonly DowntimePart[]): Fix[] {
  const fixes = parts.flatMap((part) =>
    settingsOfPart(part)
      .flatMap((name) => [...(CANDIDATES[name]?.(harmedGroupOf(run), part, run) ?? [])])
      .map((fix) => ({ ...fix, condition: part.condition })),
  );
  return uniqBy(fixes, ({ text }) => text);
}

/** The largest part that a fix leaves, unless that is what an ordinary failover costs. */
export function remainingPartOf(fixed: ReplayedRun): DowntimePart | undefined {
  if (!isSerious('downtimeMs', fixed)) return undefined;
  return largePartsOf(fixed.breakdown()).find(({ condition }) => !conditionNamed(condition).isRoutine);
}

/**
 * Combines `first` with each fix for the largest part of the downtime that it leaves, if that is another
 * part.
 */
export function extendedFixes(first: Fix, fixed: ReplayedRun): Fix[] {
  if (first.condition === undefined || first.moves?.some((move) => saferAlternativeTo(move))) return [];
  const part = remainingPartOf(fixed);
  if (part === undefined || part.condition === first.condition) return [];
  return partFixes(fixed, [part])
    .filter(({ change }) => !change!.some(({ name }) => first.change!.some((each) => each.name === name)))
    .map((second) => ({
      text: `${first.text}, and ${second.text}`,
      group: first.group,
      change: [...first.change!, ...second.change!],
      moves: [...(first.moves ?? []), ...(second.moves ?? [])],
    }));
}
