/** The node whose value of a setting decides at an instant. */

import { canonicalDirective } from '../../../models/redis/config/directives.ts';
import type { RedisState } from '../../../models/redis/state.ts';
import { masterByName, type SentinelState } from '../../../models/sentinel/state.ts';
import { masterFieldOf } from '../../domain/deployment/config/masterSettings.ts';
import type { SourcedSetting } from '../../domain/deployment/config/settingOrigin.ts';
import { sourcedSettingOf, sourcedSettingText } from '../../domain/deployment/config/settingOrigin.ts';
import type { RedisNode, SentinelNode } from '../../domain/deployment/deployment.ts';
import { nodeIn } from '../../domain/deployment/deployment.ts';
import type { Cluster } from '../run/cluster.ts';
import { processOf } from '../run/nodeRoles.ts';
import { doesQuorumDecide } from './sentinelFacts.ts';
import type { WriteFacts } from './writeFacts.ts';

export interface GoverningSetting extends SourcedSetting<number> {}

/** During a rollout, a replaced node has the files of the next version. */
function runningVersionOf(cluster: Cluster, name: string): RedisNode | SentinelNode {
  const { deployment, next } = cluster.scenario;
  const replaced = next && processOf(cluster, name).isReplaced ? nodeIn(next.deployment, name) : undefined;
  return replaced ?? nodeIn(deployment, name)!;
}

/** On a server that does not run, the value with which it starts. */
export function serverSettingOf(cluster: Cluster, server: string, name: string): SourcedSetting {
  const present = (processOf(cluster, server).state as RedisState | null)?.config;
  return sourcedSettingOf(cluster.scenario.deployment, runningVersionOf(cluster, server), name, { present });
}

export function sentinelSettingOf(
  cluster: Cluster,
  sentinel: string,
  masterName: string,
  name: string,
): SourcedSetting {
  const state = processOf(cluster, sentinel).state as SentinelState | null;
  const present = (state && masterByName(state, masterName)) ?? undefined;
  return sourcedSettingOf(cluster.scenario.deployment, runningVersionOf(cluster, sentinel), name, {
    masterName,
    present,
  });
}

function sentinelSetting(
  name: string,
  { cluster, sentinels, masterName, quorum }: WriteFacts,
): SourcedSetting | undefined {
  const field = masterFieldOf(name)!;
  const deciding = field === 'quorum' ? sentinels.filter(doesQuorumDecide) : sentinels;
  if (deciding.length === 0) return undefined;
  const ordered = deciding.toSorted((a, b) => Number(a.record[field]) - Number(b.record[field]));
  // Detection waits for the slowest Sentinel of the quorum. For the other settings, any one Sentinel is enough.
  const { name: sentinel } = ordered.slice(0, field === 'downAfterMs' ? quorum : 1).at(-1)!;
  return sentinelSettingOf(cluster, sentinel, masterName, name);
}

function serverSetting(name: string, { cluster, master, shortage }: WriteFacts): SourcedSetting | undefined {
  // Each replica has a priority of its own.
  if (canonicalDirective(name) === null || name === 'replica-priority') return undefined;
  if (shortage?.setting === 'wait' && name.startsWith('min-replicas'))
    return { name: 'WAIT', value: String(shortage.needed) };
  return serverSettingOf(cluster, name === 'repl-timeout' ? shortage!.awaited!.name : master, name);
}

/** Undefined for a name that stands for no single value, such as `hosts`. */
export function governingSettingOf(name: string, facts: WriteFacts): GoverningSetting | undefined {
  const setting = masterFieldOf(name) ? sentinelSetting(name, facts) : serverSetting(name, facts);
  return setting && { ...setting, value: Number(setting.value) };
}

/** The name, with its value and origin. */
export function citeSetting(name: string, facts: WriteFacts): string {
  const setting = governingSettingOf(name, facts);
  if (setting === undefined) return name;
  return facts.omitsOrigins ? `${setting.name} ${setting.value}` : sourcedSettingText(setting);
}
