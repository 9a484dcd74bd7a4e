/** What is worth trying in a deployment when nobody says: what its own weaknesses suggest. */

import { type Deployment, greatest } from '../../domain/deployment/deployment.ts';
import { startOf } from '../../util/parsing/problems.ts';
import type { Dimension } from './dimensions.ts';

interface Suggestion {
  readonly name: string;
  readonly values: readonly string[];
  /** Why, as a sentence. */
  readonly because: string;
}

const DOWN_AFTER_MS = [1000, 2000, 5000, 10_000, 30_000];

/** What it has, with the usual values next to it. */
function downAfter(deployment: Deployment): Suggestion[] {
  const now = greatest(deployment, 'downAfterMs');
  if (now === 0) return [];
  const near = [DOWN_AFTER_MS.findLast((ms) => ms < now), now, DOWN_AFTER_MS.find((ms) => ms > now)];
  const values = near.filter((ms) => ms !== undefined).map(String);
  return [
    {
      name: 'down-after-milliseconds',
      values,
      because: 'it decides how long a crash stops the writes, and how often a stall is taken for one',
    },
  ];
}

function sentinels({ sentinels: { length } }: Deployment): Suggestion[] {
  if (length === 0 || length >= 3) return [];
  const because = `with ${length} of them the loss of one ends every failover`;
  return [{ name: 'sentinels', values: [String(length), '3'], because }];
}

function minReplicas({ redis }: Deployment): Suggestion[] {
  const settings = new Set(redis.map(({ config }) => config.minReplicasToWrite));
  if (redis.length < 3 || (settings.size === 1 && !settings.has(0))) return [];
  const because =
    settings.size > 1
      ? 'only some of the servers have it, so that a failover changes it'
      : 'without it a master that is cut off goes on taking writes, which are lost';
  return [{ name: 'min-replicas-to-write', values: ['0', '1'], because }];
}

/** At most two things, as every combination is played. */
export function suggestedFor(deployment: Deployment): {
  readonly dimensions: readonly Dimension[];
  readonly because: readonly string[];
} {
  const all = [...downAfter(deployment), ...sentinels(deployment), ...minReplicas(deployment)].slice(0, 2);
  const at = startOf('--vary');
  return {
    dimensions: all.map(({ name, values }) =>
      values.map((value) => ({ name, value, nameAt: at, valueAt: at })),
    ),
    because: all.map(({ name, because }) => `${name} was tried as ${because}.`),
  };
}
