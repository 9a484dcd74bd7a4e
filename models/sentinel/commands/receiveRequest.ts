/** A Sentinel as a server: what clients and other Sentinels may ask (S-CMD-1). */

import { defaultLimits, needsNoAuth } from '../../acl/access.ts';
import { DEFAULT_USER } from '../../acl/user.ts';
import { notWhileSubscribed, unknownCommand } from '../../commandErrors.ts';
import { errorReply, HELLO_CHANNEL, OK, type Payload, type Reply, type Request } from '../../commands.ts';
import { reported, reportUnsimulated } from '../../connection/notSimulated.ts';
import { replyIn } from '../../connection/protocol.ts';
import { authenticate, isInSubscribedMode, ping, setClientName } from '../../connection/session.ts';
import { entryOf, setEntry } from '../../connectionTable.ts';
import type { ConnectionId, Host } from '../../process.ts';
import { refuseByUser } from '../../redis/refuse.ts';
import { refuseByVersion } from '../../redis/syntax/commandChecks.ts';
import { array, bulk, integer } from '../../replies.ts';
import { requestWords } from '../../requestWords.ts';
import { parseHello, processHello } from '../helloReception.ts';
import { dropClient, subscribe, unsubscribe } from '../pubsub.ts';
import type { SentinelClient, SentinelState } from '../state.ts';
import { clientKill } from './clientKill.ts';
import { sentinelInfo } from './infoText.ts';
import { answerMasterDown } from './isMasterDown.ts';
import { SENTINEL_COMMANDS } from './names.ts';
import { sentinelCommand } from './sentinel.ts';
import { shutdown } from './shutdown.ts';
import { wordsReply } from './words.ts';

const NOT_AUTHENTICATED = errorReply('NOAUTH Authentication required.');
const ONE = integer(1);
const ONLY_HELLO = errorReply('ERR Only HELLO messages are accepted by Sentinel instances.');

/** Returned by a command that has sent its replies itself, or whose client has disconnected. */
const NO_REPLY = null;

/** Registers a client that has connected. */
export function acceptClient(state: SentinelState, host: Host, connection: ConnectionId): SentinelClient {
  const client: SentinelClient = {
    connection,
    protocol: 2,
    name: '',
    libraryName: '',
    libraryVersion: '',
    user: DEFAULT_USER,
    sinceUs: host.nowUs,
    last: null,
    lastUs: host.nowUs,
    authenticated: needsNoAuth(state),
    limits: defaultLimits(state),
    channels: [],
    patterns: [],
    shardChannels: [],
  };
  setEntry(state.clients, connection, client);
  return client;
}

/** A hello sent directly; the reply is 1 whatever it says (S-HELLO-5). */
function publish(state: SentinelState, host: Host, channel: string, payload: Payload): Reply {
  if (channel !== HELLO_CHANNEL) return ONLY_HELLO;
  const hello = typeof payload === 'string' ? parseHello(payload) : payload;
  if (hello !== null) processHello(state, host, hello, 'direct');
  return ONE;
}

/** ROLE: `sentinel` and the names of the masters (S-CMD-ROLE). */
function role(state: SentinelState): Reply {
  const names = state.masterIds.map((id) => bulk(state.instances[id]!.name));
  return array([bulk('sentinel'), array(names)]);
}

/** Executes a command that has no request kind of its own, from its raw words. */
function executeFromWords(
  state: SentinelState,
  host: Host,
  client: SentinelClient,
  request: Request,
): Reply | null {
  const [name = '', ...rest] = requestWords(request);
  switch (name.toUpperCase()) {
    case 'UNSUBSCRIBE':
      unsubscribe(state, host, client, 'channels', rest);
      return NO_REPLY;
    case 'PUNSUBSCRIBE':
      unsubscribe(state, host, client, 'patterns', rest);
      return NO_REPLY;
    default:
      return isKnown(request) ? wordsReply(state, host, client, [name, ...rest]) : unknownCommand(request);
  }
}

function refuseTooNew({ traits }: SentinelState, request: Request): Reply | null {
  return 'isVersioned' in request ? refuseByVersion(requestWords(request), traits) : null;
}

/** Carries a request out; null when no reply is left to send. */
function execute(state: SentinelState, host: Host, client: SentinelClient, request: Request): Reply | null {
  switch (request.kind) {
    case 'PUBLISH':
      return publish(state, host, request.channel, request.payload);
    case 'PING':
      return ping(client, request.text);
    case 'IS-MASTER-DOWN-BY-ADDR':
      return answerMasterDown(state, host, request.ip, request.port, request.epoch, request.runId);
    case 'SENTINEL':
      return refuseTooNew(state, request) ?? sentinelCommand(state, host, request.words);
    case 'INFO':
      return { kind: 'bulk', text: sentinelInfo(state, host, request.sections), addressesIn: 'text' };
    case 'ROLE':
      return role(state);
    case 'AUTH':
      return refuseTooNew(state, request) ?? authenticate(state, client, request);
    case 'SUBSCRIBE':
      subscribe(state, host, client, 'channels', request.channels);
      return NO_REPLY;
    case 'PSUBSCRIBE':
      subscribe(state, host, client, 'patterns', request.patterns);
      return NO_REPLY;
    case 'CLIENT KILL':
      return clientKill(state, host, client, request);
    case 'CLIENT SETNAME':
      return setClientName(client, request.clientName);
    case 'CLIENT PAUSE':
      reportUnsimulated(host, 'CLIENT PAUSE on a Sentinel');
      return OK;
    case 'CLIENT UNPAUSE':
      return OK;
    case 'SHUTDOWN':
      return shutdown(state, host, request);
    default:
      return executeFromWords(state, host, client, request);
  }
}

/** What a RESP2 client with subscriptions may still send. */
function subscribedMaySend(request: Request): boolean {
  if (request.kind === 'PING' || request.kind === 'SUBSCRIBE' || request.kind === 'PSUBSCRIBE') return true;
  return request.kind === 'UNKNOWN' && /^p?unsubscribe$/i.test(request.words[0] ?? '');
}

/** The error that stops a request before it is executed, or null. Unknown commands come before authentication. */
function refuse(state: SentinelState, client: SentinelClient, request: Request): Reply | null {
  if (!client.authenticated && !needsNoAuth(state) && !isLogin(request)) {
    return isKnown(request) ? NOT_AUTHENTICATED : unknownCommand(request);
  }
  const { limits } = client;
  const denial =
    limits !== null && isKnown(request) && !isLogin(request) ? refuseByUser(limits, request) : null;
  if (denial !== null) return denial;
  if (!isInSubscribedMode(client) || subscribedMaySend(request)) return null;
  return isKnown(request) ? notWhileSubscribed(request) : unknownCommand(request);
}

/** What a client may send before it has authenticated (S-CMD-AUTH). */
function isLogin(request: Request): boolean {
  return (
    request.kind === 'AUTH' || (request.kind === 'UNKNOWN' && /^(auth|hello)$/i.test(request.words[0] ?? ''))
  );
}

function isKnown(request: Request): boolean {
  return SENTINEL_COMMANDS.includes(requestWords(request)[0]?.toUpperCase() ?? '');
}

/** A request on a connection that was made to this Sentinel. */
export function receiveRequest(
  state: SentinelState,
  host: Host,
  connection: ConnectionId,
  request: Request,
): void {
  const client = entryOf(state.clients, connection) ?? acceptClient(state, host, connection);
  if (request.kind === 'UNKNOWN' && request.protocolError !== undefined) {
    host.send(connection, request.protocolError);
    dropClient(state, client);
    host.close(connection);
    return;
  }
  client.last = request;
  client.lastUs = host.nowUs;
  state.commands++;
  const reply = refuse(state, client, request) ?? execute(state, host, client, request);
  if (reply !== null) host.send(connection, replyIn(client.protocol, reported(host, reply)));
}
