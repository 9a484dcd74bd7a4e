/** Suggests settings to vary when the user names none, based on the weaknesses of the deployment. */

import { type Deployment, maxMasterSetting } from '../../../domain/deployment/deployment.ts';
import { fileStart } from '../../../util/parsing/problems.ts';
import type { Dimension } from './dimensions.ts';

interface Suggestion {
  readonly name: string;
  readonly values: readonly string[];
  /** Why the setting is worth varying, as a clause for the report. */
  readonly because: string;
}

const COMMON_DOWN_AFTER_MS = [1000, 2000, 5000, 10_000, 30_000];

/** Suggests the current down-after-milliseconds and the common values next below and above it. */
function suggestDownAfter(deployment: Deployment): Suggestion[] {
  const currentMs = maxMasterSetting(deployment, 'downAfterMs');
  if (currentMs === 0) return [];
  const neighbors = [
    COMMON_DOWN_AFTER_MS.findLast((ms) => ms < currentMs),
    currentMs,
    COMMON_DOWN_AFTER_MS.find((ms) => ms > currentMs),
  ];
  const values = neighbors.filter((ms) => ms !== undefined).map(String);
  return [
    {
      name: 'down-after-milliseconds',
      values,
      because: 'it sets the write downtime after a crash, and how often a pause triggers a failover',
    },
  ];
}

function suggestSentinels({ sentinels: { length }, kubernetes }: Deployment): Suggestion[] {
  if (kubernetes !== undefined || length === 0 || length >= 3) return [];
  const because = 'with fewer than 3 Sentinels, losing one prevents a failover';
  return [{ name: 'sentinels', values: [String(length), '3'], because }];
}

function suggestMinReplicas({ redis }: Deployment): Suggestion[] {
  const settings = new Set(redis.map(({ config }) => config.minReplicasToWrite));
  if (redis.length < 3 || (settings.size === 1 && !settings.has(0))) return [];
  const because =
    settings.size > 1
      ? 'it differs between servers, so a failover can change it'
      : 'without it a partitioned master keeps accepting writes that are later lost';
  return [{ name: 'min-replicas-to-write', values: ['0', '1'], because }];
}

function suggestAppendOnly({ redis, kubernetes }: Deployment): Suggestion[] {
  if (kubernetes === undefined || redis.every(({ config }) => config.appendonly)) return [];
  const because =
    'the kubelet restarts a crashed master before a failover, and the replicas copy whatever it loads';
  return [{ name: 'appendonly', values: ['no', 'yes'], because }];
}

/** Suggests at most two settings, because every combination of values is simulated. */
export function suggestDimensions(deployment: Deployment): {
  readonly dimensions: readonly Dimension[];
  readonly because: readonly string[];
} {
  const suggestions = [
    ...suggestDownAfter(deployment),
    ...suggestAppendOnly(deployment),
    ...suggestSentinels(deployment),
    ...suggestMinReplicas(deployment),
  ].slice(0, 2);
  const at = fileStart('--vary');
  return {
    dimensions: suggestions.map(({ name, values }) =>
      values.map((value) => ({ name, value, nameAt: at, valueAt: at })),
    ),
    because: suggestions.map(({ name, because }) => `${name} was varied because ${because}.`),
  };
}
