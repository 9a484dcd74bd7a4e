/** Says which servers are masters at one moment, and why each accepts or refuses writes. */
import { whyWritesRefused } from '../../models/redis/refuse.ts';
import type { RedisState } from '../../models/redis/state.ts';
import { sourcedSettingText } from '../domain/deployment/config/settingOrigin.ts';
import { serverSettingOf } from '../simulation/conditions/governingSetting.ts';
import { goodReplicaCount } from '../simulation/conditions/replicaFacts.ts';
import type { Cluster } from '../simulation/run/cluster.ts';
import { runningRedis } from '../simulation/run/nodeRoles.ts';
import { pluralize } from '../util/text/format.ts';

function writesText(cluster: Cluster, master: string, state: RedisState): string {
  const refusal = whyWritesRefused(state);
  if (refusal !== null) return `refuses writes (${refusal.kind})`;
  const cite = (name: string): string => sourcedSettingText(serverSettingOf(cluster, master, name));
  const answering = goodReplicaCount(cluster, master, 1);
  const replicas = `has ${pluralize(answering, 'replica that answers', 'replicas that answer')}`;
  if (answering >= state.config.minReplicasToWrite)
    return `${replicas}, which meets ${cite('min-replicas-to-write')}`;
  return `${replicas}, but ${cite('min-replicas-max-lag')} does not make it refuse writes`;
}

/** Clauses without a full stop. */
export function mastersText(cluster: Cluster): string {
  const texts = runningRedis(cluster)
    .filter(({ state }) => state.config.replicaof === null)
    .map(({ name, state }) => `the master ${name} ${writesText(cluster, name, state)}`);
  return texts.join('; ') || 'no master runs';
}
