/** Tells from the state of the world whether a client's write would succeed now. It sends nothing, so the run stays the same. */

import { isProtected, listensLocally } from '../../../models/acl/remoteAccess.ts';
import type { Application } from '../../../models/client/libraries/application.ts';
import type { ClientState } from '../../../models/client/state.ts';
import { requestOf } from '../../../models/client/tasks.ts';
import { entryOf } from '../../../models/connectionTable.ts';
import { type HaproxyState, isUp } from '../../../models/haproxy/state.ts';
import type { End } from '../../../models/network/connection.ts';
import { writesPaused } from '../../../models/redis/pause.ts';
import { refuse, whyWritesRefused } from '../../../models/redis/refuse.ts';
import type { RedisState } from '../../../models/redis/state.ts';
import { flagsOf } from '../../../models/redis/syntax/requestFlags.ts';
import { refusesLogin } from '../../domain/deployment/credentials.ts';
import { proxyNamed } from '../../domain/deployment/platforms/proxy.ts';
import type { ClientPlan } from '../../domain/scenario/scenario.ts';
import type { Process } from '../../engine/worldState.ts';
import { nodeAt } from './addressResolution.ts';
import { canReach } from './clientReach.ts';
import type { Cluster } from './cluster.ts';
import { masterReportedBy, processOf, rootsByServer, runningSentinels } from './nodeRoles.ts';

/** The state of the generic client, or of one with a library. */
export type Writer = ClientState | Application;

function answers(cluster: Cluster, from: Process, to: Process): boolean {
  return (
    to.status === 'running' && to.busyUntilUs <= cluster.world.nowUs && canReach(cluster, from.name, to.name)
  );
}

/** The process at the other end. Null unless it would answer on this connection. */
function answeringPeerOf(cluster: Cluster, end: End | null | undefined): Process | null {
  if (!end?.open || !end.peer.open || end.peer.vanished) return null;
  if (end.retransmission !== null || end.peer.retransmission !== null) return null;
  const { processes } = cluster.world.state;
  const peer = processes[end.peer.process];
  if (peer === undefined || !answers(cluster, processes[end.process]!, peer)) return null;
  return peer;
}

/** For a write that the server does not refuse. */
function acknowledges(cluster: Cluster, writer: Writer, server: Process): boolean {
  const state = server.state as RedisState;
  if (writesPaused(state)) return false;
  if ('spec' in writer || writer.wait === undefined) return true;
  const confirming = state.replicas.filter(
    ({ phase, heldUntilAck, connection }) =>
      phase === 'online' && !heldUntilAck && answeringPeerOf(cluster, server.ends[connection]) !== null,
  );
  return confirming.length >= writer.wait.replicas;
}

function succeedsOnConnection(cluster: Cluster, writer: Writer, end: End): boolean {
  const peer = answeringPeerOf(cluster, end);
  if (peer === null) return false;
  if (!rootsByServer(cluster).has(peer.name)) {
    const session = (peer.state as Partial<HaproxyState>).sessions?.find(
      ({ client }) => client === end.peer.id,
    );
    const upstream = session && peer.ends[session.upstream];
    return upstream != null && succeedsOnConnection(cluster, writer, upstream);
  }
  const state = peer.state as RedisState;
  const client = entryOf(state.clients, end.peer.id);
  const request = requestOf(writer.task, writer.name);
  if (client === undefined || refuse(state, client, request, flagsOf(request)) !== null) return false;
  return acknowledges(cluster, writer, peer);
}

function succeedsOnServer(
  cluster: Cluster,
  writer: Writer,
  from: Process,
  node: string | undefined,
): boolean {
  if (node === undefined || !rootsByServer(cluster).has(node)) return false;
  const server = processOf(cluster, node);
  if (!answers(cluster, from, server)) return false;
  const state = server.state as RedisState;
  const { config } = state;
  if (from.machine !== server.machine && (listensLocally(config) || isProtected(config, config)))
    return false;
  if (refusesLogin(config, 'spec' in writer ? writer.spec : writer)) return false;
  return whyWritesRefused(state) === null && acknowledges(cluster, writer, server);
}

/** The proxy may choose any server that it takes to be up. */
function succeedsThroughProxy(cluster: Cluster, writer: Writer, proxy: Process): boolean {
  const nodes = (proxy.state as HaproxyState).servers
    .filter(isUp)
    .map(({ address, config }) => nodeAt(cluster, { host: address ?? '', port: config.port }, proxy.name));
  return nodes.length > 0 && nodes.every((node) => succeedsOnServer(cluster, writer, proxy, node));
}

function succeedsAfterConnecting(cluster: Cluster, plan: ClientPlan, client: Process): boolean {
  const writer = client.state as Writer;
  const proxy = proxyNamed(cluster.scenario.deployment, plan.connect);
  if (proxy !== undefined) {
    return proxy.instances
      .map(({ name }) => processOf(cluster, name))
      .some((each) => answers(cluster, client, each) && succeedsThroughProxy(cluster, writer, each));
  }
  if (plan.connect !== null) return succeedsOnServer(cluster, writer, client, plan.connect);
  return runningSentinels(cluster)
    .filter(({ name }) => plan.discover === 'sentinel' || plan.discover?.includes(name))
    .filter(({ name }) => answers(cluster, client, processOf(cluster, name)))
    .some((each) => succeedsOnServer(cluster, writer, client, masterReportedBy(cluster, each, plan.master)));
}

/** The open connections that the next write could use. */
function writeConnectionsOf(cluster: Cluster, client: Process): End[] {
  const writer = client.state as Writer;
  if ('spec' in writer) {
    const { processes } = cluster.world.state;
    return client.ends.filter(
      (end): end is End =>
        end?.open === true && rootsByServer(cluster).has(processes[end.peer.process]?.name ?? ''),
    );
  }
  const end = client.ends[writer.connection];
  if (!end?.open || writer.rediscover === 'always') return [];
  return [end];
}

/** `client` is one of the processes of `plan`. */
export function wouldWriteSucceed(cluster: Cluster, plan: ClientPlan, client: Process): boolean {
  if (client.status !== 'running') return false;
  const ends = writeConnectionsOf(cluster, client);
  if (ends.length === 0) return succeedsAfterConnecting(cluster, plan, client);
  return ends.some((end) => succeedsOnConnection(cluster, client.state as Writer, end));
}
