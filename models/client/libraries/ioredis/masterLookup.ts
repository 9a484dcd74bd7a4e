/** The master lookup of ioredis, which asks one Sentinel after another. */
import type { Reply } from '../../../commands.ts';
import type { Host } from '../../../process.ts';
import { drawBelow } from '../../../random.ts';
import { IOREDIS_SENTINEL_QUERY_CPU_US } from '../../calibration.ts';
import { bulkStringsOf } from '../../discovery.ts';
import {
  closeLink,
  isSameEndpoint,
  NEVER,
  openLink,
  sendHandshake,
  setTimer,
  spendCpuTime,
  stopTimer,
} from '../application.ts';
import { endpointsOf } from '../sentinelReplies.ts';
import { giveUp, openStream } from './masterConnection.ts';
import { type IoredisClient, isReader, scheduleRetry, TIMER } from './state.ts';

export function connect(client: IoredisClient, host: Host): void {
  const { state } = client;
  if (state.rotates) {
    state.sentinels.unshift(...state.sentinels.splice(state.cursor));
    state.cursor = 0;
  }
  state.rounds = 0;
  askNextSentinel(client, host);
}

export function askNextSentinel(client: IoredisClient, host: Host): void {
  const { state } = client;
  state.sentinelLink = null;
  const endpoint = state.sentinels[state.cursor++];
  if (endpoint === undefined) {
    state.cursor = 0;
    if (
      !scheduleRetry(client, host, TIMER.sentinelRetry, state.options.sentinelRetryStrategy, ++state.rounds)
    ) {
      giveUp(client, host, 'NOMASTER');
    }
    return;
  }
  state.sentinelLink = openLink(host, endpoint);
  if (state.sentinelLink === null) {
    askNextSentinel(client, host);
    return;
  }
  state.reportedAddress = null;
  state.queryStartUs = host.nowUs;
  const { connectTimeout, sentinelCommandTimeout } = state.options;
  setTimer(client, host, TIMER.sentinelQuery, Math.min(connectTimeout, sentinelCommandTimeout ?? NEVER));
}

export function onSentinelConnected(client: IoredisClient, host: Host): void {
  const { state } = client;
  sendHandshake(host, state.sentinelLink!, client.spec.sentinels[0]!);
  const { sentinelCommandTimeout } = state.options;
  const remainingUs =
    sentinelCommandTimeout === null ? null : state.queryStartUs + sentinelCommandTimeout - host.nowUs;
  setTimer(client, host, TIMER.sentinelQuery, remainingUs);
}

function sendQuery(client: IoredisClient, host: Host, subcommand: string): void {
  host.send(client.state.sentinelLink!.connection, {
    kind: 'SENTINEL',
    words: [subcommand, client.spec.masterName],
  });
}

export function onSentinelReply(client: IoredisClient, host: Host, reply: Reply): void {
  const { state } = client;
  const link = state.sentinelLink!;
  if (link.handshakeReplies > 0) {
    if (--link.handshakeReplies === 0) {
      sendQuery(client, host, isReader(client) ? 'REPLICAS' : 'GET-MASTER-ADDR-BY-NAME');
    }
  } else if (isReader(client)) {
    const replicas = endpointsOf(reply, ['disconnected', 's_down', 'o_down']);
    state.reportedAddress = replicas[drawBelow(client.rng, Math.max(1, replicas.length))] ?? null;
    finishQuery(client, host);
  } else if (reply.kind === 'error') {
    // `resolveMaster` awaits SENTINEL SENTINELS, so an error there discards the address too.
    skipSentinel(client, host);
  } else if (state.reportedAddress !== null) {
    for (const endpoint of endpointsOf(reply, ['disconnected'])) {
      if (!state.sentinels.some((known) => isSameEndpoint(known, endpoint))) state.sentinels.push(endpoint);
    }
    finishQuery(client, host);
  } else {
    const [address, port] = bulkStringsOf(reply);
    if (typeof address === 'string') state.reportedAddress = { host: address, port: Number(port) };
    if (state.reportedAddress === null || !state.options.updateSentinels) {
      finishQuery(client, host);
      return;
    }
    sendQuery(client, host, 'SENTINELS');
    setTimer(client, host, TIMER.sentinelQuery, state.options.sentinelCommandTimeout);
  }
}

/**
 * Closes the connection to the queried Sentinel, then connects to the reported server or asks the next
 * Sentinel.
 */
function finishQuery(client: IoredisClient, host: Host): void {
  const { state } = client;
  stopTimer(client, TIMER.sentinelQuery);
  spendCpuTime(client, host, IOREDIS_SENTINEL_QUERY_CPU_US);
  closeLink(host, state.sentinelLink);
  state.sentinelLink = null;
  if (state.reportedAddress === null) askNextSentinel(client, host);
  else openStream(client, host, state.reportedAddress);
}

export function skipSentinel(client: IoredisClient, host: Host): void {
  client.state.reportedAddress = null;
  finishQuery(client, host);
}
