/** Compares what a client asks for after a rollout with what the nodes have kept. */

import { masterByName } from '../../models/sentinel/state.ts';
import { refusesLogin } from '../domain/deployment/credentials.ts';
import { nodeIn, type SentinelNode } from '../domain/deployment/deployment.ts';
import { sentinelCredentialsOf } from '../domain/scenario/clientCredentials.ts';
import type { ClientPlan } from '../domain/scenario/scenario.ts';
import type { Cluster } from '../simulation/run/cluster.ts';
import { clientVersionsOf } from '../simulation/run/nextClients.ts';
import { masterForClient, processOf, runningRedis, runningSentinels } from '../simulation/run/nodeRoles.ts';

/** Why the nodes refuse a client since the rollout, as a clause. Null if they do not. */
export function lockoutOf(cluster: Cluster, plan: ClientPlan): string | null {
  const [, next] = clientVersionsOf(plan, cluster.scenario);
  const running = runningSentinels(cluster).filter(({ name }) => next && nodeIn(next[1].deployment, name));
  if (!next || plan.discover === null || !processOf(cluster, plan.name)?.isReplaced || running.length === 0)
    return null;
  const [client, { deployment }] = next;
  if (running.every(({ state }) => masterByName(state, client.master!) === null))
    return `no Sentinel knows the new master name ${client.master}`;
  const isRefused = running.every(({ name, state }) =>
    refusesLogin(state, sentinelCredentialsOf(client, nodeIn(deployment, name) as SentinelNode)),
  );
  if (isRefused) return 'the Sentinels reject its new password';
  const master = runningRedis(cluster).find(({ name }) => name === masterForClient(cluster, plan));
  return master && refusesLogin(master.state.config, client)
    ? `${master.name} rejects its new password`
    : null;
}
