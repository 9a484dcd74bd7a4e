/** What a client is doing now. Its connections tell that for every library; its last error is mostly NOMASTER. */

import { type HaproxyState, isUp } from '../../../models/haproxy/state.ts';
import { refusesLogin } from '../../domain/deployment/credentials.ts';
import { type ProxyFrontend, proxyNamed } from '../../domain/deployment/platforms/proxy.ts';
import { sentinelCredentialsOf, sentinelsOf } from '../../domain/scenario/clientCredentials.ts';
import type { ClientPlan } from '../../domain/scenario/scenario.ts';
import { nodeAt } from '../run/addressResolution.ts';
import { writeRecordsOf } from '../run/clientLostWrites.ts';
import type { Cluster } from '../run/cluster.ts';
import { clientProcessNames } from '../run/machineLayout.ts';
import { clientVersionsOf } from '../run/nextClients.ts';
import { processOf, runningSentinels } from '../run/nodeRoles.ts';
import { withActualLogins } from '../run/trialClients.ts';
import { listenerAt } from './reachability.ts';

export interface ClientConnection {
  /** Undefined if the address leads to no node. */
  readonly node: string | undefined;
  readonly isEstablished: boolean;
  /** The other end is gone, or has not acknowledged what was sent. */
  readonly isStalled: boolean;
}

export interface ClientFacts {
  readonly plan: ClientPlan;
  /** The process of its first connection. */
  readonly process: string;
  readonly proxy: ProxyFrontend | undefined;
  readonly connections: readonly ClientConnection[];
  /** The Sentinels that it asks, and those of them that reject its login. */
  readonly asked: readonly string[];
  readonly rejecting: readonly string[];
  /** The kinds of error that it has just had. */
  readonly errors: readonly string[];
  readonly isWriteDue: boolean;
}

const RECENT_ERROR_US = 2_000_000;

function connectionsOf(cluster: Cluster, process: string): ClientConnection[] {
  const openEnds = processOf(cluster, process).ends.filter((end) => end?.open);
  return openEnds.map((end) => {
    const { connection, peer, retransmission } = end!;
    return {
      node: listenerAt(cluster, peer.machine, connection.port),
      isEstablished: connection.state === 'open',
      isStalled: peer.vanished || retransmission !== null,
    };
  });
}

export function clientFactsOf(cluster: Cluster, given: ClientPlan): ClientFacts {
  const { scenario, world } = cluster;
  const processes = clientProcessNames(given, scenario.deployment).filter((name) =>
    cluster.processByName.has(name),
  );
  const process = processes[0]!;
  const [plan, { deployment }] = clientVersionsOf(withActualLogins(cluster, given), scenario).at(
    processOf(cluster, process).isReplaced ? -1 : 0,
  )!;
  const asked = sentinelsOf(plan, deployment);
  const rejecting = runningSentinels(cluster).filter(({ name, state }) =>
    asked.some((node) => node.name === name && refusesLogin(state, sentinelCredentialsOf(plan, node))),
  );
  const records = writeRecordsOf(cluster, given);
  const writeUs = plan.writeUs ?? 0;
  return {
    plan,
    process,
    proxy: proxyNamed(deployment, plan.connect),
    connections: processes.flatMap((name) => connectionsOf(cluster, name)),
    asked: asked.map(({ name }) => name),
    rejecting: rejecting.map(({ name }) => name),
    errors: records
      .flatMap(({ refused }) => refused)
      .filter(({ lastUs }) => world.nowUs - lastUs < RECENT_ERROR_US + writeUs)
      .map(({ kind }) => kind),
    isWriteDue: records.every(({ ackedAtUs }) => world.nowUs - (ackedAtUs.at(-1) ?? -Infinity) > writeUs),
  };
}

/** The servers to which the client's proxy has connections, or would open one. */
export function forwardedServersOf(cluster: Cluster, { instances }: ProxyFrontend): string[] {
  const servers = instances.flatMap(({ name }) => {
    const state = processOf(cluster, name).state as HaproxyState | null;
    if (state === null) return [];
    const used = state.servers.filter(
      (server, index) => isUp(server) || state.sessions.some((each) => each.server === index),
    );
    return used.flatMap(
      ({ address, config }) => nodeAt(cluster, { host: address ?? '', port: config.port }, name) ?? [],
    );
  });
  return [...new Set(servers)];
}
