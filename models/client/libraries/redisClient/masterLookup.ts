/**
 * How redis-client finds the master: it asks one Sentinel after the other, each over a new connection and
 * with the timeouts and `reconnect_attempts` of the master's connection.
 */
import type { Reply } from '../../../commands.ts';
import type { Host } from '../../../process.ts';
import { bulkStringsOf } from '../../discovery.ts';
import { errorKind } from '../../refusals.ts';
import { closeLink, isSameEndpoint, setTimer, stopTimer } from '../application.ts';
import { endpointsOf } from '../sentinelReplies.ts';
import { connect, type RubyClient, SENTINEL_DELAY_US, sendHello, TIMER } from './state.ts';

export function startLookup(client: RubyClient, host: Host): void {
  const { state } = client;
  state.lookup = { remaining: [...state.sentinels], link: null, failures: 0, master: null, refusal: null };
  askNextSentinel(client, host);
}

/** True once the Sentinels have all been asked, or one of them has named the master. */
export function isLookupOver({ state }: RubyClient): boolean {
  return state.lookup!.remaining.length === 0;
}

function askNextSentinel(client: RubyClient, host: Host): void {
  const lookup = client.state.lookup!;
  lookup.failures = 0;
  lookup.master = null;
  if (!isLookupOver(client)) connectToSentinel(client, host);
}

export function skipSentinel(client: RubyClient, host: Host): void {
  client.state.lookup!.remaining.shift();
  askNextSentinel(client, host);
}

export function connectToSentinel(client: RubyClient, host: Host): void {
  const lookup = client.state.lookup!;
  lookup.link = connect(client, host, lookup.remaining[0]!, TIMER.sentinel);
  if (lookup.link === null) onSentinelLost(client, host);
}

export function onSentinelConnected(client: RubyClient, host: Host): void {
  const { link, remaining } = client.state.lookup!;
  sendHello(host, link!, remaining[0]!);
  sendQuery(client, host);
}

function sendQuery(client: RubyClient, host: Host): void {
  const { link, master } = client.state.lookup!;
  const question = master === null ? 'GET-MASTER-ADDR-BY-NAME' : 'SENTINELS';
  host.send(link!.connection, { kind: 'SENTINEL', words: [question, client.spec.masterName] });
  setTimer(client, host, TIMER.sentinel, client.state.settings.readTimeoutUs);
}

export function onSentinelReply(client: RubyClient, host: Host, reply: Reply): void {
  const { state } = client;
  const lookup = state.lookup!;
  if (reply.kind === 'error') {
    giveUpSentinel(client, host, errorKind(reply.text));
  } else if (lookup.link!.handshakeReplies > 0) {
    lookup.link!.handshakeReplies--;
  } else if (lookup.master === null) {
    onMasterAddress(client, host, reply);
  } else {
    addSentinels(client, reply);
    preferSentinel(client, host);
    state.master = lookup.master;
    lookup.remaining.length = 0;
  }
}

function onMasterAddress(client: RubyClient, host: Host, reply: Reply): void {
  const lookup = client.state.lookup!;
  const [address, port] = bulkStringsOf(reply);
  if (typeof address !== 'string') {
    preferSentinel(client, host);
    skipSentinel(client, host);
    return;
  }
  lookup.master = { host: address, port: Number(port) };
  lookup.failures = 0;
  sendQuery(client, host);
}

function addSentinels({ state }: RubyClient, reply: Reply): void {
  const { user, password } = state.lookup!.remaining[0]!;
  for (const endpoint of endpointsOf(reply, [])) {
    const isKnown = state.sentinels.some((each) => isSameEndpoint(each, endpoint));
    if (!isKnown) state.sentinels.push({ ...endpoint, user, password });
  }
}

/** Disconnects from the Sentinel that has answered, and moves it to the front of the list. */
function preferSentinel(client: RubyClient, host: Host): void {
  const { state } = client;
  const sentinel = state.lookup!.remaining[0]!;
  disconnect(client, host);
  state.sentinels = [sentinel, ...state.sentinels.filter((each) => !isSameEndpoint(each, sentinel))];
}

export function onSentinelLost(client: RubyClient, host: Host): void {
  const { lookup, settings } = client.state;
  const pauseUs = settings.pausesUs[lookup!.failures++];
  if (pauseUs === undefined) {
    giveUpSentinel(client, host, null);
    return;
  }
  disconnect(client, host);
  setTimer(client, host, TIMER.sentinelAttempt, pauseUs);
}

function giveUpSentinel(client: RubyClient, host: Host, refusal: string | null): void {
  disconnect(client, host);
  client.state.lookup!.refusal = refusal;
  setTimer(client, host, TIMER.nextSentinel, SENTINEL_DELAY_US);
}

function disconnect(client: RubyClient, host: Host): void {
  const lookup = client.state.lookup!;
  stopTimer(client, TIMER.sentinel);
  closeLink(host, lookup.link);
  lookup.link = null;
}
