/** Reads the values that a setting has in a scenario. */
import { lookUp } from '../../../models/lookUp.ts';
import { getDirectives } from '../../../models/redis/config/directives.ts';
import type { ModelledName } from '../../../models/redis/config/directiveTable.ts';
import { narrowedTo, nodesInScope, withoutScope } from '../../domain/deployment/changeScope.ts';
import {
  TIMING_NAMES,
  type TimingName,
  timingValuesOf,
} from '../../domain/deployment/changes/kubernetesTiming.ts';
import { SETTINGS, type SettingName } from '../../domain/deployment/changes/settingTable.ts';
import { type MasterSettingName, masterFieldOf } from '../../domain/deployment/config/masterSettings.ts';
import { SIMULATED_VERSION, serverName } from '../../domain/deployment/versions/serverVersion.ts';
import { DEFAULT_CONDITIONS } from '../../domain/scenario/defaults.ts';
import type { Scenario } from '../../domain/scenario/scenario.ts';
import { effectiveWorkloadOf } from '../../domain/scenario/snapshotCosts.ts';
import { type WorkloadName, workloadSettingNamed } from '../../domain/scenario/workloadSettings.ts';
import { durationText } from '../../util/text/durations.ts';
import { configuredMastersOf } from './masterGroups.ts';

export const dataBytesOf = ({ dataset }: Scenario) => dataset.keys * dataset.valueBytes;

const latencyUsOf = ({ network }: Scenario) => network.latencyUs ?? DEFAULT_CONDITIONS.latencyUs;

/** The settings whose own table has their field. */
type WithField =
  | 'quorum'
  | MasterSettingName<string>
  | ModelledName
  | TimingName
  | Exclude<WorkloadName, 'data'>;

const READERS: Readonly<Record<Exclude<SettingName, WithField>, (scenario: Scenario) => readonly unknown[]>> =
  {
    replicas: ({ deployment }) => [deployment.redis.length - configuredMastersOf(deployment).length],
    sentinels: ({ deployment }) => [deployment.sentinels.length],
    hosts: ({ deployment }) => [deployment.boxes.size],
    sites: ({ deployment }) => [deployment.sites?.size ?? 'none'],
    server: ({ deployment: { redis, sentinels } }) =>
      [...redis, ...sentinels].map(({ server }) => serverName(server ?? SIMULATED_VERSION)),
    latency: (scenario) => [durationText(latencyUsOf(scenario))],
    'site-latency': (scenario) => [durationText(scenario.deployment.siteLatencyUs ?? latencyUsOf(scenario))],
    jitter: ({ network }) => [durationText(network.jitterUs ?? DEFAULT_CONDITIONS.jitterUs)],
    loss: ({ network }) => [`${(network.lossPerMillion ?? DEFAULT_CONDITIONS.lossPerMillion) / 10_000}%`],
    data: (scenario) => [dataBytesOf(scenario)],
    client: ({ clients }) => [clients[0]?.library?.like ?? 'generic'],
  };

/** The settings of `SETTINGS` that each monitored master has. */
export const MASTER_SETTING_NAMES = Object.keys(SETTINGS).filter((name) => masterFieldOf(name) !== undefined);

/** Returns one value for each node or monitored master that has the setting, or one for the whole scenario. */
export function settingValuesOf(scenario: Scenario, name: string): readonly unknown[] {
  const { deployment } = scenario;
  const nodes = nodesInScope(name, deployment);
  if (nodes !== null)
    return settingValuesOf({ ...scenario, deployment: narrowedTo(deployment, nodes) }, withoutScope(name));
  const read = lookUp(READERS, name);
  if (read !== undefined) return read(scenario);
  if (MASTER_SETTING_NAMES.includes(name))
    return deployment.sentinels.flatMap(({ config }) =>
      config.masters.map((each) => each[masterFieldOf(name)!]),
    );
  if (TIMING_NAMES.includes(name)) return timingValuesOf(deployment, name);
  const setting = workloadSettingNamed(name);
  if (setting !== undefined)
    return [effectiveWorkloadOf(scenario)[setting.field] ?? []].flat().map(setting.format);
  return deployment.redis.flatMap(({ config }) => getDirectives(config, name).map(([, value]) => value));
}
