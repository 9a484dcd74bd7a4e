/** Describes how a fix moves the settings that are trade-offs, and which values `explore` should compare. */

import { majority } from '../../models/sentinel/quorum.ts';
import { masterNamesDiffer } from '../domain/causes/sentinelCauses.ts';
import type { RedisDraft } from '../domain/deployment/deploymentDraft.ts';
import { MIN_SENTINELS, sentinelPlacementAdvice } from '../domain/deployment/placementAdvice.ts';
import type { Monitor } from './lintContext.ts';
import {
  deploymentOf,
  groupOfMonitor,
  type LintContext,
  nameOf,
  namesSeveralMasters,
  type ReplicationGroup,
} from './lintContext.ts';
import { MAX_LAG_SEC, tableRepairs } from './repairs/table.ts';
import type { Hit, SettingAdvice } from './rule.ts';
import { findWriteObstacles } from './writeObstacles.ts';

/** The advice to change a numeric setting. Empty if it already has that value. */
export function adviseValue(
  setting: SettingAdvice['setting'],
  from: number,
  to: number,
): readonly SettingAdvice[] {
  if (from === to) return [];
  const vary = [`${setting}=${Math.min(from, to)},${Math.max(from, to)}`];
  return [{ setting, direction: to > from ? 'raise' : 'lower', vary }];
}

/** The advice to make a server refuse writes while it has no replica. */
export function adviseWriteFence({ node: { config } }: RedisDraft): readonly SettingAdvice[] {
  const lagAdvice = adviseValue('min-replicas-max-lag', config.minReplicasMaxLagSec, MAX_LAG_SEC);
  if (config.minReplicasToWrite === 0)
    return [
      ...adviseValue('min-replicas-to-write', 0, 1),
      ...lagAdvice.filter(({ direction }) => direction === 'lower'),
    ];
  // A lag of 0 turns min-replicas-to-write off, so setting a lag turns it on.
  return config.minReplicasMaxLagSec === 0
    ? lagAdvice.map((each) => ({ ...each, setting: 'min-replicas-to-write' }))
    : lagAdvice;
}

export const ENABLE_AOF: SettingAdvice = {
  setting: 'appendonly',
  direction: 'raise',
  vary: ['appendonly=no,yes'],
};

/** No fault of `explore` fills the memory, so there is nothing to compare. */
export function adviseEviction(policy: string): SettingAdvice {
  return { setting: 'maxmemory-policy', direction: policy === 'noeviction' ? 'lower' : 'raise', vary: [] };
}

/** The fix for a wrong quorum or too few Sentinels: at least three Sentinels, with a majority as the quorum. */
export function quorumFix(
  context: LintContext,
  monitor: Monitor,
  peers: readonly Monitor[],
): Pick<Hit, 'fix' | 'advice' | 'cause' | 'repairs' | 'remark'> {
  const { master } = monitor;
  const other = groupOfMonitor(context, monitor)?.monitors.find(
    (each) => each.master.name !== master.name && peers.every(({ sentinel }) => sentinel !== each.sentinel),
  );
  if (other !== undefined && peers.length < MIN_SENTINELS) {
    const remark = `${nameOf(other.sentinel)} calls the same master ${other.master.name}.`;
    return { cause: masterNamesDiffer, repairs: [], remark };
  }
  const isOneOfSeveral = namesSeveralMasters(context, master.name);
  if (
    isOneOfSeveral &&
    peers.length < MIN_SENTINELS &&
    groupOfMonitor(context, monitor)?.replicas.length === 0
  )
    return {
      fix: `If these servers are one cluster, give every Sentinel the same address for ${master.name}, and make the other servers its replicas.`,
      repairs: [],
    };
  const sentinelCount = peers.length;
  const quorum = majority(Math.max(sentinelCount, MIN_SENTINELS));
  const advice = adviseValue('quorum', master.quorum, quorum);
  if (sentinelCount >= MIN_SENTINELS) return { advice };
  return {
    fix: sentinelPlacementAdvice(deploymentOf(context), {
      sentinels: peers.map(({ sentinel }) => nameOf(sentinel)),
      quorum,
    })!,
    advice: advice.map((each) => ({
      ...each,
      vary: [`sentinels=${sentinelCount},${MIN_SENTINELS}`, ...each.vary],
    })),
  };
}

/** What must change with min-replicas-to-write, so that no single failure stops writes. */
export function writeFenceConditions(context: LintContext, group: ReplicationGroup): string | undefined {
  const lost = findWriteObstacles(context, group, { required: () => 1 }).find(
    ({ cause }) => cause === 'min-replicas',
  )?.lost;
  const needs = [
    ...tableRepairs(context, ['min-replicas'], group)[0]!.needs.flatMap(
      ({ plan }) => plan(context)?.text ?? [],
    ),
    ...(lost === undefined || lost.kind === 'server'
      ? []
      : [`Keep two servers outside the ${lost.kind} ${lost.name}`]),
  ];
  return needs.length === 0 ? undefined : `So that it does not block writes: ${needs.join('. ')}.`;
}
