/**
 * node-redis 6.4, `createSentinel`. It surveys the cluster when it starts, when a sentinel that it listens to announces something,
 * and when a command fails: the first sentinel that answers says who the master is, and connections are made to match. A survey
 * that fails is repeated after a second. Commands wait for the end of a survey, and are sent again after a failure.
 */
import type { Message, Reply } from '../../../commands.ts';
import type { ConnectionId, Host } from '../../../process.ts';
import type { OwnRefusal } from '../../refusals.ts';
import { type Endpoint, isSame, type Library, reject, setTimer, settle, stopTimer } from '../application.ts';
import { endpointsOf, hasFlag, toldOf } from '../sentinelReplies.ts';
import { OPTIONS } from './options.ts';
import {
  attendPeers,
  createPeer,
  destroy,
  disconnect,
  noteActivity,
  onConnected,
  onGreeted,
  sendCommand,
  takesPong,
} from './peers.ts';
import { type Client, create, type NodeRedis, type Peer, TIMER, type Use } from './state.ts';

/** Time from a survey that failed to the next. */
const PAUSE_US = 1_000_000;

// --- Surveys ----------------------------------------------------------------------------------------------------

/** One at a time; what is asked for during one makes it begin again. */
function survey(client: Client, host: Host): void {
  const { own } = client;
  if (own.survey !== null) {
    own.survey.again = true;
    return;
  }
  own.survey = { place: 0, replies: [], failures: 0, again: false, awaited: [] };
  beginSurvey(client, host);
}

function beginSurvey(client: Client, host: Host): void {
  client.own.survey!.again = false;
  restoreSentinels(client.own);
  askSentinel(client, host, 0);
}

function restoreSentinels(own: NodeRedis): void {
  if (own.sentinels.length === 0) own.sentinels = [...own.seeds];
}

function askSentinel(client: Client, host: Host, place: number): void {
  const { own } = client;
  const running = own.survey!;
  const endpoint = own.sentinels[place];
  if (endpoint === undefined) {
    surveyFailed(client, host);
    return;
  }
  running.place = place;
  running.replies.splice(0);
  createPeer(client, host, 'survey', endpoint);
}

function askNextSentinel(client: Client, host: Host): void {
  askSentinel(client, host, client.own.survey!.place + 1);
}

const QUESTIONS = ['SENTINELS', 'MASTER', 'REPLICAS'];

function putQuestions({ spec }: Client, host: Host, { line }: Peer): void {
  for (const question of QUESTIONS) {
    host.send(line!.connection, { kind: 'SENTINEL', words: [question, spec.masterName] });
  }
}

function onSurveyReply(client: Client, host: Host, asked: Peer, reply: Message): void {
  const { replies } = client.own.survey!;
  replies.push(reply as Reply);
  if (reply.kind !== 'error' && replies.length < QUESTIONS.length) return;
  destroy(client, host, asked);
  if (reply.kind === 'error') askNextSentinel(client, host);
  else matchConnections(client, host, asked.endpoint);
}

const UNFIT = ['s_down', 'disconnected', 'failover_in_progress'];

/** A sentinel that does not hold the master for well is no help, and no other one is asked. */
function matchConnections(client: Client, host: Host, asked: Endpoint): void {
  const { own } = client;
  const running = own.survey!;
  const [sentinels, described, replicas] = running.replies as [Reply, Reply, Reply];
  const told = toldOf(described);
  if (told === null || hasFlag(told, UNFIT)) {
    surveyFailed(client, host);
    return;
  }
  running.awaited = [
    ...matchListener(client, host, asked),
    ...matchMasters(client, host, told.endpoint),
    ...matchReplicas(client, host, endpointsOf(replicas, UNFIT)),
  ];
  const known = [...own.seeds, asked, ...endpointsOf(sentinels, UNFIT)];
  own.sentinels = known.filter((each, index) => known.findIndex((other) => isSame(each, other)) === index);
  if (running.awaited.length === 0) endSurvey(client, host);
}

/** A survey ends when all that it has opened can be used. */
function onUsable(client: Client, host: Host, peer: Peer): void {
  const running = client.own.survey;
  if (!running?.awaited.includes(peer)) return;
  running.awaited = running.awaited.filter((other) => other !== peer);
  if (running.awaited.length === 0) endSurvey(client, host);
}

function endSurvey(client: Client, host: Host): void {
  const { own } = client;
  if (own.survey!.again) {
    beginSurvey(client, host);
    return;
  }
  own.survey = null;
  const isUnderWay =
    client.subscription !== 0 || own.peers.some(({ sent }) => sent.includes(client.sequence));
  if (client.isWriting && !isUnderWay) execute(client, host);
}

function surveyFailed(client: Client, host: Host): void {
  const { own } = client;
  const running = own.survey!;
  running.awaited = [];
  if (++running.failures <= own.options.maxCommandRediscovers) {
    setTimer(client, host, TIMER.pause, PAUSE_US);
    return;
  }
  own.survey = null;
  if (client.isWriting) reject(client, host, 'NOMASTER');
}

// --- Announcements ----------------------------------------------------------------------------------------------

/** `+switch-master` is not among them: the name in the library lacks its plus. */
const PATTERNS = ['switch-master', '[-+]sdown', '+slave', '+sentinel', '[-+]odown', '+slave-reconf-done'];

function matchListener(client: Client, host: Host, asked: Endpoint): Peer[] {
  const listener = client.own.peers.find(({ use }) => use === 'listener');
  if (listener !== undefined && isSame(listener.endpoint, asked)) return [];
  if (listener !== undefined) destroy(client, host, listener);
  return [createPeer(client, host, 'listener', asked)];
}

function subscribe(_client: Client, host: Host, { line }: Peer): void {
  host.send(line!.connection, { kind: 'PSUBSCRIBE', patterns: PATTERNS });
}

function onListenerMessage(client: Client, host: Host, listener: Peer, message: Message): void {
  if (message.kind === 'message') survey(client, host);
  else onUsable(client, host, listener);
}

/** That sentinel is not asked any more until another one names it. */
function listenerLost(client: Client, host: Host, { endpoint }: Peer): void {
  const { own } = client;
  own.sentinels = own.sentinels.filter((each) => !isSame(each, endpoint));
  restoreSentinels(own);
  survey(client, host);
}

// --- Pools ------------------------------------------------------------------------------------------------------

function readyAt(pool: readonly Peer[], at: Endpoint): number {
  return pool.filter(({ status, endpoint }) => status === 'ready' && isSame(endpoint, at)).length;
}

function createPeers(client: Client, host: Host, use: Use, at: Endpoint, length: number): Peer[] {
  return Array.from({ length }, () => createPeer(client, host, use, at));
}

function dismiss(client: Client, host: Host, peer: Peer): void {
  destroy(client, host, peer);
  failCommand(client, host, peer, 'CLOSED');
}

/** The whole pool is replaced, unless one of it is connected to the master. */
function matchMasters(client: Client, host: Host, master: Endpoint): Peer[] {
  const { own } = client;
  if (readyAt(own.masters, master) > 0) return [];
  for (const peer of own.masters) dismiss(client, host, peer);
  own.masters = createPeers(client, host, 'master', master, own.options.masterPoolSize);
  return own.masters;
}

/** Right after a failover the old master is among those that are fit: all commands wait for it, writes too. */
function matchReplicas(client: Client, host: Host, fit: readonly Endpoint[]): Peer[] {
  const { own } = client;
  for (const peer of own.replicas) {
    if (!fit.some((each) => isSame(each, peer.endpoint))) dismiss(client, host, peer);
  }
  const kept = own.replicas.filter(({ status }) => status !== 'closed');
  const added = fit.flatMap((at) =>
    createPeers(client, host, 'replica', at, Math.max(0, own.options.replicaPoolSize - readyAt(kept, at))),
  );
  own.replicas = [...kept, ...added];
  return added;
}

// --- Commands ---------------------------------------------------------------------------------------------------

/** In turn; a command for the master keeps its place in the pool when it is sent again. */
function nextPeer({ own, task, sequence }: Client): Peer | 'NOREPLICA' | undefined {
  const { replicaPoolSize, masterPoolSize, reserveClient } = own.options;
  if (replicaPoolSize === 0 || task.command !== 'GET')
    return own.masters[reserveClient ? 0 : sequence % masterPoolSize];
  if (own.turn >= own.replicas.length) own.turn = 0;
  return own.replicas[own.turn++] ?? 'NOREPLICA';
}

function execute(client: Client, host: Host): void {
  const { own } = client;
  if (own.survey !== null) return;
  const peer = nextPeer(client);
  if (peer === 'NOREPLICA') reject(client, host, peer);
  else if (peer?.status !== 'ready') survey(client, host);
  else {
    sendCommand(client, host, peer);
    const { timeout, rejectInFlight } = own.options.commandOptions;
    if (rejectInFlight) setTimer(client, host, TIMER.command, timeout || null);
  }
}

function onReply(client: Client, host: Host, { sent }: Peer, reply: Message): void {
  const sequence = sent.shift()!;
  const isRefused = reply.kind === 'error' && reply.text.startsWith('READONLY');
  if (isRefused && client.isWriting) retry(client, host, 'READONLY');
  else settle(client, host, sequence, reply as Reply);
}

/** What the master has not answered is sent again after a survey; a read from a replica just fails. */
function failCommand(client: Client, host: Host, { use, sent }: Peer, why: OwnRefusal): void {
  if (!sent.splice(0).includes(client.sequence) || !client.isWriting) return;
  if (use === 'master') retry(client, host, why);
  else reject(client, host, why);
}

function retry(client: Client, host: Host, why: OwnRefusal | string): void {
  stopTimer(client, TIMER.command);
  if (++client.own.failures > client.own.options.maxCommandRediscovers) reject(client, host, why);
  else survey(client, host);
}

// --- What it hears ----------------------------------------------------------------------------------------------

interface Handlers {
  ready(client: Client, host: Host, peer: Peer): void;
  message(client: Client, host: Host, peer: Peer, message: Message): void;
  lost(client: Client, host: Host, peer: Peer, why: OwnRefusal): void;
}

const SERVER: Handlers = { ready: onUsable, message: onReply, lost: failCommand };

const ON: Readonly<Record<Use, Handlers>> = {
  survey: { ready: putQuestions, message: onSurveyReply, lost: askNextSentinel },
  listener: { ready: subscribe, message: onListenerMessage, lost: listenerLost },
  master: SERVER,
  replica: SERVER,
};

function peerOf({ own }: Client, connection: ConnectionId): Peer | undefined {
  return own.peers.find(({ line }) => line?.connection === connection);
}

/** A survey does not wait for another attempt. */
function lose(client: Client, host: Host, peer: Peer, why: OwnRefusal): void {
  disconnect(client, host, peer, why === 'TIMEOUT' && peer.status !== 'connecting');
  ON[peer.use].lost(client, host, peer, why);
  if (client.own.survey?.awaited.includes(peer)) surveyFailed(client, host);
}

export const nodeRedis: Library<NodeRedis> = {
  versions: { '6.4': OPTIONS },
  create,

  start(client, host) {
    survey(client, host);
    scanLater(client, host);
  },

  write(client, host) {
    client.own.failures = 0;
    execute(client, host);
  },

  connected(client, host, connection) {
    const peer = peerOf(client, connection);
    if (peer !== undefined) onConnected(client, host, peer);
  },

  lost(client, host, connection, why) {
    const peer = peerOf(client, connection);
    if (peer !== undefined) lose(client, host, peer, why);
  },

  receive(client, host, connection, message) {
    const peer = peerOf(client, connection);
    if (peer === undefined) return;
    noteActivity(client, host, peer);
    if (peer.status === 'greeting') {
      if (onGreeted(client, host, peer)) ON[peer.use].ready(client, host, peer);
    } else if (message.kind === 'message' || !takesPong(client, host, peer)) {
      ON[peer.use].message(client, host, peer, message);
    }
  },

  listened(client, host) {
    const peer = peerOf(client, client.subscription);
    if (peer !== undefined) noteActivity(client, host, peer);
  },

  timers: [
    beginSurvey,
    (client, host) => {
      const late = attendPeers(client, host);
      if (late !== undefined) lose(client, host, late, late.line === null ? 'UNREACHABLE' : 'TIMEOUT');
    },
    (client, host) => settle(client, host, client.sequence, 'TIMEOUT'),
    (client, host) => {
      survey(client, host);
      scanLater(client, host);
    },
  ],
};

function scanLater(client: Client, host: Host): void {
  const { scanInterval } = client.own.options;
  setTimer(client, host, TIMER.scan, scanInterval || null);
}
