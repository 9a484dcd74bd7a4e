/** How StackExchange.Redis asks the Sentinels for the master: when it connects, and in `SwitchPrimary`. */

import type { HostPort } from '../../../network/address.ts';
import type { Host } from '../../../process.ts';
import { authenticate } from '../../authenticate.ts';
import { closeLink, NEVER, openLink, reject } from '../application.ts';
import { addBridge, findBridge, submit } from './bridge.ts';
import { createMultiplexer, reconfigure, selectMaster } from './multiplexer.ts';
import type { PrimarySwitch, SentinelQuery, StackExchangeClient } from './state.ts';

/** After a server's connection has failed, the pause between two switches. */
const POLL_INTERVAL_US = 1_000_000;

/** Starts `ConnectAsync`, which first connects to all Sentinels. */
export function startConnecting(client: StackExchangeClient, host: Host): void {
  const { state, spec, rng } = client;
  state.phase = 'connecting';
  state.refusal = null;
  state.sentinels = createMultiplexer(rng);
  state.servers = createMultiplexer(rng);
  for (const sentinel of spec.sentinels) addBridge(client, host, state.sentinels, sentinel, sentinel);
  reconfigure(client, host, state.sentinels, false);
  state.switches.push({ cause: 'connect', waitsFor: 'sentinels', master: null });
}

/** `ConnectAsync` throws. The application calls it again for its next write. */
function failConnecting(client: StackExchangeClient, host: Host): void {
  const { state } = client;
  for (const { link } of [...state.sentinels.bridges, ...state.servers.bridges]) closeLink(host, link);
  state.sentinels = createMultiplexer(null);
  state.servers = createMultiplexer(null);
  state.phase = 'closed';
  unsubscribe(client, host);
  state.switches = [];
  state.events.length = 0;
  if (client.isWriting) reject(client, host, state.refusal ?? 'NOMASTER');
}

/** Listens for +switch-master on one Sentinel, unless it does already. */
export function subscribe({ state }: StackExchangeClient, host: Host): void {
  const bridge = state.subscription === null ? selectMaster(state.sentinels) : undefined;
  if (bridge?.phase !== 'connected') return;
  state.subscription = openLink(host, bridge.endpoint);
  if (state.subscription === null) return;
  const { connection } = state.subscription;
  authenticate(host, connection, bridge.credentials.password, bridge.credentials.user);
  host.send(connection, { kind: 'SUBSCRIBE', channels: ['+switch-master'] });
}

export function unsubscribe({ state }: StackExchangeClient, host: Host): void {
  closeLink(host, state.subscription);
  state.subscription = null;
}

export function startSwitch(client: StackExchangeClient, host: Host, cause: PrimarySwitch['cause']): void {
  const thread: PrimarySwitch = { cause, waitsFor: 'sentinels', master: null };
  client.state.switches.push(thread);
  ask(client, host, thread, 'GET-MASTER-ADDR-BY-NAME');
}

function ask(
  client: StackExchangeClient,
  host: Host,
  thread: PrimarySwitch,
  question: SentinelQuery['question'],
  isRepeat = false,
): void {
  const { state } = client;
  const { bridges } = state.sentinels;
  const id = ++state.lastId;
  const deadlineUs = host.nowUs + state.settings.syncTimeoutUs;
  thread.waitsFor = { id, question, deadlineUs, answers: bridges.map(() => 'waiting'), isRepeat };
  for (const bridge of bridges) submit(client, host, bridge, { purpose: 'query', id, createdUs: host.nowUs });
}

/** Continues the threads whose wait is over. */
export function continueSwitches(client: StackExchangeClient, host: Host): void {
  const { state } = client;
  for (const thread of [...state.switches]) {
    const { waitsFor } = thread;
    if (typeof waitsFor !== 'string') {
      if (!waitsFor.answers.includes('waiting') || host.nowUs >= waitsFor.deadlineUs) {
        onAnswers(client, host, thread, waitsFor);
      }
    } else if (state[waitsFor].reconfiguration !== null) continue;
    else if (waitsFor === 'sentinels') onSentinelsConnected(client, host, thread);
    else if (thread.cause === 'connect') onServersConnected(client, host, thread);
    else ask(client, host, thread, 'SENTINELS');
  }
}

function onSentinelsConnected(client: StackExchangeClient, host: Host, thread: PrimarySwitch): void {
  if (client.state.sentinels.bridges.every(({ isUnresponsive }) => isUnresponsive))
    failConnecting(client, host);
  else ask(client, host, thread, 'GET-MASTER-ADDR-BY-NAME');
}

function onServersConnected(client: StackExchangeClient, host: Host, thread: PrimarySwitch): void {
  const { state } = client;
  const isNobodyUp = state.servers.bridges.every(({ isUnresponsive }) => isUnresponsive);
  if (isNobodyUp || findBridge(state.servers, thread.master!)!.isReplica) {
    failConnecting(client, host);
    return;
  }
  endSwitch(client, host, thread);
  state.phase = 'ready';
  if (client.isWriting) route(client, host);
}

/** Hands the current write to a node that the multiplexer takes for the master. */
export function route(client: StackExchangeClient, host: Host): void {
  const bridge = selectMaster(client.state.servers);
  if (bridge === undefined) reject(client, host, 'NOMASTER');
  else submit(client, host, bridge, { purpose: 'write', id: client.sequence, createdUs: host.nowUs });
}

/** The answer of the first Sentinel in the list counts, even if it is older than the others. */
function onAnswers(
  client: StackExchangeClient,
  host: Host,
  thread: PrimarySwitch,
  query: SentinelQuery,
): void {
  const { question, answers, isRepeat } = query;
  const answer = answers.find((each) => typeof each !== 'string');
  if (question === 'SENTINELS') {
    addSentinels(client, host, answer ?? []);
    endSwitch(client, host, thread);
  } else if (answer === undefined && !isRepeat) ask(client, host, thread, question, true);
  else if (question === 'REPLICAS') addServers(client, host, thread, answer ?? []);
  else if (answer !== undefined) onMaster(client, host, thread, answer[0]!);
  else if (thread.cause === 'connect') failConnecting(client, host);
  else endSwitch(client, host, thread);
}

function onMaster(client: StackExchangeClient, host: Host, thread: PrimarySwitch, master: HostPort): void {
  const { state } = client;
  const named = findBridge(state.servers, master);
  thread.master = master;
  state.master = master;
  if (named === undefined) {
    ask(client, host, thread, 'REPLICAS');
    return;
  }
  if (named.isRoleDenied) named.isReplica = false;
  const masters = state.servers.bridges.filter(({ phase, isReplica }) => phase === 'connected' && !isReplica);
  if (masters.length === 1 && masters[0] === named) endSwitch(client, host, thread);
  else awaitReconfiguration(client, host, thread, true);
}

function addServers(
  client: StackExchangeClient,
  host: Host,
  thread: PrimarySwitch,
  replicas: readonly HostPort[],
): void {
  for (const endpoint of [thread.master!, ...replicas]) {
    addBridge(client, host, client.state.servers, endpoint, client.spec);
  }
  awaitReconfiguration(client, host, thread, false);
}

function awaitReconfiguration(
  client: StackExchangeClient,
  host: Host,
  thread: PrimarySwitch,
  checksRoles: boolean,
): void {
  if (reconfigure(client, host, client.state.servers, checksRoles)) thread.waitsFor = 'servers';
  else ask(client, host, thread, 'SENTINELS');
}

function addSentinels(client: StackExchangeClient, host: Host, endpoints: readonly HostPort[]): void {
  const { sentinels } = client.state;
  const known = sentinels.bridges.length;
  for (const endpoint of endpoints) addBridge(client, host, sentinels, endpoint, client.spec.sentinels[0]!);
  if (sentinels.bridges.length > known) reconfigure(client, host, sentinels, true);
}

function endSwitch(client: StackExchangeClient, host: Host, thread: PrimarySwitch): void {
  const { state } = client;
  state.switches = state.switches.filter((each) => each !== thread);
  if (thread.cause === 'restored') startSwitch(client, host, 'event');
  if (thread.cause === 'timer') state.nextPollUs = state.isPolling ? host.nowUs + POLL_INTERVAL_US : NEVER;
}
