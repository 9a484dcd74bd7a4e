/** The clients whose writes the trial of a crash measures. */

import type { ClientState } from '../../../models/client/state.ts';
import type { RedisState } from '../../../models/redis/state.ts';
import type { SentinelState } from '../../../models/sentinel/state.ts';
import {
  applicationCredentials,
  refusesLogin,
  sentinelClientCredentials,
} from '../../domain/deployment/credentials.ts';
import type { Deployment } from '../../domain/deployment/deployment.ts';
import { proxyNamed } from '../../domain/deployment/platforms/proxy.ts';
import { sentinelsOf } from '../../domain/scenario/clientCredentials.ts';
import { DEFAULT_CLIENT } from '../../domain/scenario/defaults.ts';
import type { ClientPlan, PerSentinel, Scenario } from '../../domain/scenario/scenario.ts';
import { writeRecordsOf } from './clientLostWrites.ts';
import type { Cluster } from './cluster.ts';
import { GENERIC_WRITE_US } from './failoverTest.ts';
import type { MasterGroup } from './masterGroups.ts';
import { masterGroupsOf, replicationRootOf } from './masterGroups.ts';
import { masterForClient, processOf } from './nodeRoles.ts';

/** False for a client with the fixed address of a server. */
export const followsFailover = ({ connect }: ClientPlan, deployment: Deployment): boolean =>
  connect === null || proxyNamed(deployment, connect) !== undefined;

/** A stand-in has no start time, so it takes no part in the run itself. */
export const isStandIn = ({ fromUs }: ClientPlan): boolean => fromUs === Infinity;

function writersOf(scenario: Scenario, { servers }: MasterGroup): ClientPlan[] {
  return scenario.clients.filter(
    (client) =>
      client.writeUs !== null &&
      (!client.measuresLossOnly || isStandIn(client)) &&
      servers.includes(replicationRootOf(scenario, client) ?? ''),
  );
}

/** Adds a generic client for each master that has no client of its own which follows a failover. */
export function withStandIns(scenario: Scenario): Scenario {
  const { deployment, clients } = scenario;
  // A client on the host of a node can go down with it.
  const isEnough = (client: ClientPlan): boolean =>
    followsFailover(client, deployment) &&
    client.at === null &&
    (client.fromUs <= scenario.durationUs || isStandIn(client));
  const groups = masterGroupsOf(deployment).filter((group) => !writersOf(scenario, group).some(isEnough));
  if (groups.length === 0) return scenario;
  const standIns = groups.map(
    ({ name }): ClientPlan => ({
      ...DEFAULT_CLIENT,
      name: `generic@${name}`,
      master: name,
      writeUs: GENERIC_WRITE_US,
      fromUs: Infinity,
      measuresLossOnly: true,
    }),
  );
  return { ...scenario, clients: [...clients, ...standIns] };
}

function startStandIn(cluster: Cluster, client: ClientPlan, master: string): void {
  const { world, scenario, processByName } = cluster;
  world.start(processByName.get(client.name)!);
  world.runUntil(world.nowUs);
  const state = processOf(cluster, client.name).state as ClientState;
  const sentinels = sentinelsOf(client, scenario.deployment).map(({ name }, index) => {
    const accounts = processOf(cluster, name).state as SentinelState | null;
    return { ...state.sentinels[index]!, ...(accounts && sentinelClientCredentials(accounts)) };
  });
  const { config } = processOf(cluster, master).state as RedisState;
  Object.assign(state, applicationCredentials(config), { sentinels });
}

/** A stand-in logs in as the nodes now require, since nobody could have told it of a new password. */
export function startStandIns(cluster: Cluster): void {
  for (const client of cluster.scenario.clients.filter(isStandIn)) {
    const master = masterForClient(cluster, client);
    if (master !== null && processOf(cluster, client.name).state === null)
      startStandIn(cluster, client, master);
  }
}

/** A stand-in with the logins that it was started with, or a client with those of its last `login`. */
export function withActualLogins(cluster: Cluster, client: ClientPlan): ClientPlan {
  const process = processOf(cluster, client.name);
  const state = (isStandIn(client) ? process?.state : process?.specChanges) as ClientState | null | undefined;
  if (!state) return client;
  const names = sentinelsOf(client, cluster.scenario.deployment).map(({ name }) => name);
  const bySentinel = (key: 'user' | 'password'): PerSentinel =>
    Object.fromEntries(
      state.sentinels.flatMap((each, index) => (each[key] ? [[names[index], each[key]]] : [])),
    );
  const sentinelLogin = { user: bySentinel('user'), password: bySentinel('password') };
  return { ...client, user: state.user, password: state.password, sentinelLogin };
}

/** For a run without the commands that may have set the password which the client has. */
export function withDeployedLogin(client: ClientPlan, scenario: Scenario): ClientPlan {
  const master = scenario.deployment.redis.find(({ name }) => name === replicationRootOf(scenario, client));
  if (master === undefined || !refusesLogin(master.config, client)) return client;
  return { ...client, ...applicationCredentials(master.config) };
}

/** Those of the group that run. */
export function trialClientsOf(cluster: Cluster, group: MasterGroup): ClientPlan[] {
  return writersOf(cluster.scenario, group).filter((client) => writeRecordsOf(cluster, client).length > 0);
}
