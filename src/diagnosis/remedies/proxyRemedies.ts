/** The changes of HAProxy that may cure a failed run. */

import type { BackendConfig, CheckStep, ServerConfig } from '../../../models/haproxy/config.ts';
import { isNumeric } from '../../../models/network/address.ts';
import type { Deployment } from '../../domain/deployment/deployment.ts';
import { checksForMaster, frontendsForWrites } from '../../domain/deployment/platforms/proxy.ts';
import type { Remedy } from './remedies.ts';

const ROLE_CHECK: readonly CheckStep[] = [
  { do: 'command', words: ['INFO', 'replication'] },
  { do: 'expect', text: 'role:master', isRegex: false, isNegated: false },
];

const onServers =
  (change: Partial<ServerConfig>) =>
  (backend: BackendConfig): BackendConfig => ({
    ...backend,
    servers: backend.servers.map((each) => ({ ...each, ...change })),
  });

/** The usual mistakes come first. The last part shows only that the cause is somewhere in the proxy. */
export function proxyPartsOf(deployment: Deployment): Remedy[] {
  const [proxy] = frontendsForWrites(deployment);
  if (proxy === undefined) return [];
  const { name, at, config } = proxy;
  const { servers } = config.backends[0]!;
  const editing = (
    cause: string,
    text: string,
    change: (backend: BackendConfig) => BackendConfig,
  ): Remedy => ({
    cause,
    text,
    at,
    repairs: [],
    apply: (each) => ({
      ...each,
      proxies: (each.proxies ?? []).map((one) =>
        one.name === name
          ? { ...one, config: { ...one.config, backends: one.config.backends.map(change) } }
          : one,
      ),
    }),
  });
  const edits = [
    !checksForMaster(proxy) &&
      editing(
        `the health check of HAProxy (${name}) also accepts replicas`,
        'Let its tcp-check send INFO replication, and expect role:master',
        (backend) => ({
          ...onServers({ isChecked: true })(backend),
          check: [...backend.check, ...ROLE_CHECK],
        }),
      ),
    servers.some((each) => !each.closesSessionsWhenDown) &&
      editing(
        `HAProxy (${name}) keeps its connections to a former master`,
        'Add on-marked-down shutdown-sessions to its servers',
        onServers({ closesSessionsWhenDown: true }),
      ),
    servers.some((each) => !each.hasResolvers && !isNumeric(each.host)) &&
      editing(
        `HAProxy (${name}) resolves the hostnames of its servers only at its start`,
        'Add a resolvers section, and name it on each server line',
        onServers({ hasResolvers: true }),
      ),
  ];
  return [
    ...edits.filter((each) => each !== false),
    {
      cause: `HAProxy (${name}) does not lead its clients to the master`,
      text: 'Correct the addresses of its servers, and the password and commands of its health check',
      at,
      repairs: [],
      ideal: { id: 'proxy', condition: 'if the clients ask the Sentinels', rules: [] },
      apply: ({ proxies: _, ...each }) => each,
    },
  ];
}
