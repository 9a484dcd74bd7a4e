/** How redis-py finds the master or a replica: it asks the Sentinels in order, each over a persistent connection. */
import type { Reply } from '../../../commands.ts';
import type { HostPort } from '../../../network/address.ts';
import type { Host } from '../../../process.ts';
import { drawBelow } from '../../../random.ts';
import { REDIS_PY_SENTINEL_QUERY_CPU_US } from '../../calibration.ts';
import { errorKind } from '../../refusals.ts';
import { closeLink, openLink, spendCpuTime } from '../application.ts';
import { endpointsOf, hasFlag, parseInstances } from '../sentinelReplies.ts';
import {
  backOff,
  beginHandshake,
  block,
  closesConnection,
  type RedisPyClient,
  resetCall,
  retriesCommand,
  takeHandshakeReply,
} from './state.ts';

/** The result of a step of the lookup: the address, or that no Sentinel gave one. */
export type LookupResult = HostPort | 'failed' | 'pending';

const currentSentinel = ({ state }: RedisPyClient) => state.sentinels[state.sentinelIndex]!;

export function startLookup(client: RedisPyClient, host: Host): LookupResult {
  client.state.wantedRole = client.task.command === 'GET' ? 'replica' : 'master';
  return askSentinel(client, host, 0);
}

function askSentinel(client: RedisPyClient, host: Host, index: number): LookupResult {
  const { state } = client;
  if (index < state.sentinels.length) {
    state.sentinelIndex = index;
    resetCall(state.sentinelCall);
    return attemptQuery(client, host);
  }
  if (state.wantedRole === 'master') return 'failed';
  state.wantedRole = 'master';
  return askSentinel(client, host, 0);
}

const askNextSentinel = (client: RedisPyClient, host: Host) =>
  askSentinel(client, host, client.state.sentinelIndex + 1);

export function attemptQuery(client: RedisPyClient, host: Host): LookupResult {
  const { toSentinels, sentinelCall } = client.state;
  const sentinel = currentSentinel(client);
  if (sentinel.link !== null) return sendQuery(client, host);
  sentinelCall.isSent = false;
  sentinel.link = openLink(host, sentinel.address, toSentinels.keepAlive);
  if (sentinel.link === null) return onSentinelFailed(client, host, 'UNREACHABLE');
  block(client, host, 'sentinel', toSentinels.connectUs);
  return 'pending';
}

export function onSentinelConnected(client: RedisPyClient, host: Host): void {
  const { state } = client;
  const { address, link } = currentSentinel(client);
  const login = { user: address.user ?? null, password: address.password };
  if (beginHandshake(state, host, link!, state.toSentinels, login))
    block(client, host, 'sentinel', state.toSentinels.replyUs);
  else sendQuery(client, host);
}

function sendQuery(client: RedisPyClient, host: Host): LookupResult {
  const { state, spec } = client;
  spendCpuTime(client, host, REDIS_PY_SENTINEL_QUERY_CPU_US);
  host.send(currentSentinel(client).link!.connection, {
    kind: 'SENTINEL',
    words: state.wantedRole === 'master' ? ['MASTERS'] : ['REPLICAS', spec.masterName],
  });
  state.sentinelCall.isSent = true;
  block(client, host, 'sentinel', state.toSentinels.replyUs);
  return 'pending';
}

/** Retries the Sentinel in the innermost loop that has retries left, or else asks the next one. */
export function onSentinelFailed(client: RedisPyClient, host: Host, reason: string): LookupResult {
  const { sentinelCall: call, toSentinels, traits } = client.state;
  const sentinel = currentSentinel(client);
  const isSocketTimeout = reason === 'TIMEOUT' && !call.isSent && sentinel.link?.handshakeReplies === 0;
  closeLink(host, sentinel.link);
  sentinel.link = null;
  const { retries } = toSentinels.retry;
  const isInCommand = call.isSent || call.commandFailures > 0;
  const retryAfter = (failures: number): LookupResult => {
    backOff(client, host, 'sentinel', failures);
    return 'pending';
  };
  if (traits.retriesSentinelHandshake && !isInCommand) {
    if (++call.connectFailures <= retries) return retryAfter(call.connectFailures);
  } else if (isSocketTimeout && ++call.socketFailures <= retries) return retryAfter(call.socketFailures);
  else if (isInCommand && retriesCommand(call, toSentinels, reason)) return retryAfter(call.commandFailures);
  return askNextSentinel(client, host);
}

export function onSentinelReply(client: RedisPyClient, host: Host, reply: Reply): LookupResult {
  const { state } = client;
  const link = currentSentinel(client).link!;
  const error = reply.kind === 'error' ? errorKind(reply.text) : null;
  if (link.handshakeReplies > 0) {
    if (takeHandshakeReply(state, link) && error !== null) return onSentinelFailed(client, host, error);
    return link.handshakeReplies > 0 || state.sentinelCall.isSent ? 'pending' : sendQuery(client, host);
  }
  if (error !== null && closesConnection(error)) return onSentinelFailed(client, host, error);
  return state.wantedRole === 'master' ? onMasters(client, host, reply) : onReplicas(client, host, reply);
}

const DOWN_FLAGS = ['s_down', 'o_down'];

/** Picks replicas round-robin, starting at a random one. */
function onReplicas(client: RedisPyClient, host: Host, reply: Reply): LookupResult {
  const { state } = client;
  const known = endpointsOf(reply, DOWN_FLAGS);
  if (known.length === 0) return askNextSentinel(client, host);
  state.replicaIndex =
    state.replicaIndex < 0 ? drawBelow(client.rng, known.length) : (state.replicaIndex + 1) % known.length;
  state.replicas = [...known.slice(state.replicaIndex), ...known.slice(0, state.replicaIndex)];
  return state.replicas.shift()!;
}

function onMasters(client: RedisPyClient, host: Host, reply: Reply): LookupResult {
  const { state, spec } = client;
  const sentinel = currentSentinel(client);
  const master = parseInstances(reply).find(({ name }) => name === spec.masterName);
  if (master === undefined || hasFlag(master, DOWN_FLAGS) || master.otherSentinels < state.minOtherSentinels)
    return askNextSentinel(client, host);
  state.sentinels[state.sentinelIndex] = state.sentinels[0]!;
  state.sentinels[0] = sentinel;
  return master.endpoint;
}
