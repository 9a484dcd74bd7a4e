/**
 * The model of StackExchange.Redis 3.1 in an application that awaits each command. The library stays connected
 * to all Sentinels and all servers, and writes to any server that last called itself a master. The Sentinels
 * only make it ask the servers again. It repeats no command.
 */
import type { Message, Reply } from '../../../commands.ts';
import type { ConnectionId, Host } from '../../../process.ts';
import { drawBelow } from '../../../random.ts';
import { type Library, NEVER } from '../application.ts';
import { failConnection, findBridge, isSentinel, onConnected, onHeartbeat, onReply } from './bridge.ts';
import { createMultiplexer, finishReconfiguration, reconfigure } from './multiplexer.ts';
import { credentialsOf, OPTIONS, settingsOf } from './options.ts';
import {
  type Bridge,
  type PendingCommand,
  type StackExchangeClient,
  type StackExchangeState,
  TIMER,
} from './state.ts';
import { continueSwitches, route, startConnecting, startSwitch, subscribe, unsubscribe } from './switches.ts';

const HEARTBEAT_US = 1_000_000;

const bridgesOf = ({ state }: StackExchangeClient) => [...state.servers.bridges, ...state.sentinels.bridges];

function bridgeOn({ state }: StackExchangeClient, connection: ConnectionId): Bridge | undefined {
  const isOn = ({ link }: Bridge) => link?.connection === connection;
  return state.servers.bridges.find(isOn) ?? state.sentinels.bridges.find(isOn);
}

function handleEvents(client: StackExchangeClient, host: Host): void {
  const { state } = client;
  for (const { bridge, kind } of state.events.splice(0)) {
    if (isSentinel(client, bridge)) {
      reconfigure(client, host, state.sentinels, false);
      if (kind === 'restored' && state.phase === 'ready') subscribe(client, host);
      continue;
    }
    reconfigure(client, host, state.servers, false);
    if (state.phase !== 'ready') continue;
    if (kind === 'restored') {
      state.isPolling = false;
      state.nextPollUs = NEVER;
      startSwitch(client, host, 'restored');
    } else if (kind === 'failed' && !state.isPolling) {
      state.isPolling = true;
      startSwitch(client, host, 'timer');
    }
  }
}

/** Runs after every event: continues whatever was waiting for it, and sets the timer to the next deadline. */
function advance(client: StackExchangeClient, host: Host): void {
  const { state } = client;
  const { subscription } = state;
  if (subscription !== null && findBridge(state.sentinels, subscription.endpoint)!.phase !== 'connected')
    unsubscribe(client, host);
  handleEvents(client, host);
  finishReconfiguration(host, state.servers);
  if (finishReconfiguration(host, state.sentinels)) subscribe(client, host);
  continueSwitches(client, host);
  client.timers[TIMER.deadlines] = Math.min(
    state.nextPollUs,
    state.servers.reconfiguration?.deadlineUs ?? NEVER,
    state.sentinels.reconfiguration?.deadlineUs ?? NEVER,
    ...state.switches.map(({ waitsFor }) => (typeof waitsFor === 'string' ? NEVER : waitsFor.deadlineUs)),
    ...bridgesOf(client).map(({ connectDeadlineUs }) => connectDeadlineUs),
  );
}

/**
 * A write that follows a timeout starts at a heartbeat, so its own timeout falls on a later one. How late the
 * two heartbeats are decides whether that one or the next ends it.
 */
function beat(client: StackExchangeClient, host: Host): void {
  const { state, rng, timerLatenessUs } = client;
  while (state.heartbeatDueUs <= host.nowUs) state.heartbeatDueUs += HEARTBEAT_US;
  client.timers[TIMER.heartbeat] = state.heartbeatDueUs + drawBelow(rng, timerLatenessUs);
  for (const bridge of bridgesOf(client)) onHeartbeat(client, host, bridge);
  advance(client, host);
}

function onDeadline(client: StackExchangeClient, host: Host): void {
  const { state } = client;
  for (const bridge of bridgesOf(client)) {
    if (bridge.connectDeadlineUs <= host.nowUs) failConnection(client, host, bridge, 'TIMEOUT');
  }
  if (state.nextPollUs <= host.nowUs) {
    state.nextPollUs = NEVER;
    startSwitch(client, host, 'timer');
  }
  advance(client, host);
}

function onMessage(client: StackExchangeClient, host: Host, bridge: Bridge, message: Message): void {
  const isWriteReply = bridge.sent[0]?.purpose === 'write';
  bridge.lastReadUs = host.nowUs;
  onReply(client, host, bridge, message as Reply);
  // Nothing but the application waits for a write, and most messages are such replies.
  if (!isWriteReply) advance(client, host);
}

function onSubscriptionMessage(client: StackExchangeClient, host: Host, message: Message): void {
  const { state, spec } = client;
  if (message.kind !== 'message' || state.phase !== 'ready') return;
  findBridge(state.sentinels, state.subscription!.endpoint)!.lastReadUs = host.nowUs;
  if (String(message.payload).startsWith(`${spec.masterName} `)) startSwitch(client, host, 'event');
  advance(client, host);
}

export const stackExchangeRedis: Library<StackExchangeState> = {
  versions: { '3.1': OPTIONS },
  bareVersion: '3.1',
  credentials: credentialsOf,
  commands: ['SET', 'RPUSH'],
  returnsToOldMaster: true,

  create: ({ options }) => ({
    settings: settingsOf(options),
    sentinels: createMultiplexer(null),
    servers: createMultiplexer(null),
    phase: 'closed',
    subscription: null,
    switches: [],
    isPolling: false,
    nextPollUs: NEVER,
    master: null,
    refusal: null,
    events: [],
    heartbeatDueUs: 0,
    lastId: 0,
  }),

  start(client, host) {
    // Real applications start at any time, so the heartbeat has no fixed relation to a fault.
    client.state.heartbeatDueUs = host.nowUs + 1 + drawBelow(client.rng, HEARTBEAT_US);
    client.timers[TIMER.heartbeat] = client.state.heartbeatDueUs;
    startConnecting(client, host);
    advance(client, host);
  },

  write(client, host) {
    if (client.state.phase === 'ready') route(client, host);
    if (client.state.phase !== 'closed') return;
    startConnecting(client, host);
    advance(client, host);
  },

  connected(client, host, connection) {
    const bridge = bridgeOn(client, connection);
    if (bridge === undefined) return;
    onConnected(host, bridge);
    advance(client, host);
  },

  receivesRefusedLogin: true,

  lost(client, host, connection, reason) {
    if (client.state.subscription?.connection === connection) unsubscribe(client, host);
    const bridge = bridgeOn(client, connection);
    if (bridge === undefined) return;
    failConnection(client, host, bridge, reason);
    advance(client, host);
  },

  receive(client, host, connection, message) {
    const bridge = bridgeOn(client, connection);
    if (bridge !== undefined) onMessage(client, host, bridge, message);
    else if (client.state.subscription?.connection === connection)
      onSubscriptionMessage(client, host, message);
  },

  isLeavingOldMaster({ state, sequence }) {
    const masters = state.servers.bridges.filter(
      ({ phase, isReplica }) => phase === 'connected' && !isReplica,
    );
    const hasTimedOut = ({ purpose, id }: PendingCommand) => purpose === 'write' && id < sequence;
    return masters.length > 1 && masters.some(({ sent }) => sent.some(hasTimedOut));
  },

  timers: [beat, onDeadline],
};
