/** The credentials of a scenario's client that is given none. */

import { needsNoAuth } from '../../../models/acl/access.ts';
import { assumedCredentials } from '../../domain/deployment/credentials.ts';
import type { Deployment } from '../../domain/deployment/deployment.ts';
import { serverBehind } from '../../domain/deployment/platforms/proxy.ts';
import type { ClientPlan } from '../../domain/scenario/scenario.ts';
import { firstMaster } from '../../simulation/run/masterGroups.ts';

/** A client of a `deployment` gets the passwords that it is not given. One of a `topology` gets none. */
export function withDefaultCredentials(
  client: ClientPlan,
  deployment: Deployment,
  isInline: boolean,
): ClientPlan {
  if (isInline) {
    const needsLogin =
      client.sentinelLogin === undefined && deployment.sentinels.some(({ config }) => !needsNoAuth(config));
    return needsLogin ? { ...client, sentinelLogin: { user: null, password: null } } : client;
  }
  if (client.user !== null || client.password !== null || deployment.redis.length === 0) return client;
  const name = serverBehind(deployment, client.connect) ?? firstMaster(deployment, client.master);
  const server = deployment.redis.find((each) => each.name === name);
  return server === undefined ? client : { ...client, ...assumedCredentials(server.config, deployment) };
}
