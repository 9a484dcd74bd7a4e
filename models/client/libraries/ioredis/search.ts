/** The master lookup of ioredis, which asks one Sentinel after another. */
import type { Reply } from '../../../commands.ts';
import type { Host } from '../../../process.ts';
import { drawBelow } from '../../../random.ts';
import { IOREDIS_SENTINEL_QUERY_CPU_US } from '../../calibration.ts';
import { textsOf } from '../../discovery.ts';
import { closeLine, compute, greet, isSame, NEVER, openLine, setTimer, stopTimer } from '../application.ts';
import { endpointsOf } from '../sentinelReplies.ts';
import { type Client, isReader, TIMER, waitFor } from './state.ts';
import { giveUp, openStream } from './stream.ts';

export function connect(client: Client, host: Host): void {
  const { own } = client;
  if (own.rotates) {
    own.sentinels.unshift(...own.sentinels.splice(own.cursor));
    own.cursor = 0;
  }
  own.rounds = 0;
  askNext(client, host);
}

export function askNext(client: Client, host: Host): void {
  const { own } = client;
  own.asked = null;
  const endpoint = own.sentinels[own.cursor++];
  if (endpoint === undefined) {
    own.cursor = 0;
    if (!waitFor(client, host, TIMER.askAgain, own.options.sentinelRetryStrategy, ++own.rounds)) {
      giveUp(client, host, 'NOMASTER');
    }
    return;
  }
  own.asked = openLine(host, endpoint);
  if (own.asked === null) {
    askNext(client, host);
    return;
  }
  own.named = null;
  own.askedUs = host.nowUs;
  const { connectTimeout, sentinelCommandTimeout } = own.options;
  setTimer(client, host, TIMER.asking, Math.min(connectTimeout, sentinelCommandTimeout ?? NEVER));
}

export function greetSentinel(client: Client, host: Host): void {
  const { own } = client;
  greet(host, own.asked!, client.spec.sentinels[0]!);
  const { sentinelCommandTimeout } = own.options;
  const remainingUs =
    sentinelCommandTimeout === null ? null : own.askedUs + sentinelCommandTimeout - host.nowUs;
  setTimer(client, host, TIMER.asking, remainingUs);
}

function sendQuery(client: Client, host: Host, subcommand: string): void {
  host.send(client.own.asked!.connection, { kind: 'SENTINEL', words: [subcommand, client.spec.masterName] });
}

export function onSentinelReply(client: Client, host: Host, reply: Reply): void {
  const { own } = client;
  const link = own.asked!;
  if (link.greetings > 0) {
    if (--link.greetings === 0) {
      sendQuery(client, host, isReader(client) ? 'REPLICAS' : 'GET-MASTER-ADDR-BY-NAME');
    }
  } else if (isReader(client)) {
    const replicas = endpointsOf(reply, ['disconnected', 's_down', 'o_down']);
    own.named = replicas[drawBelow(client.luck, Math.max(1, replicas.length))] ?? null;
    finishQuery(client, host);
  } else if (own.named !== null) {
    for (const endpoint of endpointsOf(reply, ['disconnected'])) {
      if (!own.sentinels.some((known) => isSame(known, endpoint))) own.sentinels.push(endpoint);
    }
    finishQuery(client, host);
  } else {
    const [address, port] = textsOf(reply);
    if (typeof address === 'string') own.named = { host: address, port: Number(port) };
    if (own.named === null || !own.options.updateSentinels) {
      finishQuery(client, host);
      return;
    }
    sendQuery(client, host, 'SENTINELS');
    setTimer(client, host, TIMER.asking, own.options.sentinelCommandTimeout);
  }
}

/**
 * Closes the connection to the queried Sentinel, then connects to the reported server or asks the next
 * Sentinel.
 */
function finishQuery(client: Client, host: Host): void {
  const { own } = client;
  stopTimer(client, TIMER.asking);
  compute(client, host, IOREDIS_SENTINEL_QUERY_CPU_US);
  closeLine(host, own.asked);
  own.asked = null;
  if (own.named === null) askNext(client, host);
  else openStream(client, host, own.named);
}

export function skipSentinel(client: Client, host: Host): void {
  client.own.named = null;
  finishQuery(client, host);
}
