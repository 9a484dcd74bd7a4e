/** Forwards client connections. A session stays with its server, whatever later checks find. */
import type { Message } from '../commands.ts';
import type { ConnectionId, Host } from '../process.ts';
import { selectServer } from './serverSelection.ts';
import { type HaproxyState, NEVER, type ProxySession } from './state.ts';

/** The longest pause before a refused connection is retried. */
const RETRY_DELAY_US = 1_000_000;

export function sessionOf({ sessions }: HaproxyState, connection: ConnectionId): ProxySession | undefined {
  return sessions.find(({ client, upstream }) => client === connection || upstream === connection);
}

export function closeSession(state: HaproxyState, host: Host, session: ProxySession): void {
  host.close(session.client);
  if (session.upstream !== 0) host.close(session.upstream);
  state.sessions = state.sessions.filter((each) => each !== session);
}

function connect(state: HaproxyState, host: Host, session: ProxySession): void {
  const { address, config, backend } = state.servers[session.server]!;
  session.upstream = host.connect(address!, config.port, null, config.transport);
  session.dueUs = host.nowUs + (backend.connectTimeoutUs ?? NEVER);
}

export function openSession(state: HaproxyState, host: Host, client: ConnectionId): void {
  const server = selectServer(state);
  if (server < 0) {
    host.close(client);
    return;
  }
  const retriesLeft = state.config.backends[0]!.retries;
  const session: ProxySession = { client, server, upstream: 0, unsent: [], retriesLeft, dueUs: NEVER };
  state.sessions.push(session);
  connect(state, host, session);
}

function restartIdleTimeout({ config }: HaproxyState, host: Host, session: ProxySession): void {
  session.dueUs = host.nowUs + (config.idleTimeoutUs ?? NEVER);
}

export function onServerConnected(state: HaproxyState, host: Host, session: ProxySession): void {
  for (const message of session.unsent ?? []) host.send(session.upstream, message);
  session.unsent = null;
  restartIdleTimeout(state, host, session);
  const { address, config } = state.servers[session.server]!;
  const [client, server] = [host.peerAddress(session.client), `${address}:${config.port}`];
  state.forwardings.push({ atUs: host.nowUs, client, server });
}

/** With `option redispatch`, the last retry goes to a newly chosen server. */
export function onConnectFailed(
  state: HaproxyState,
  host: Host,
  session: ProxySession,
  isTimeout: boolean,
): void {
  const { redispatches, connectTimeoutUs } = state.config.backends[0]!;
  const previous = session.server;
  if (redispatches && session.retriesLeft === 1) session.server = selectServer(state);
  if (session.retriesLeft-- === 0 || session.server < 0) {
    closeSession(state, host, session);
    return;
  }
  host.close(session.upstream);
  session.upstream = 0;
  if (isTimeout || session.server !== previous) connect(state, host, session);
  else session.dueUs = host.nowUs + Math.min(RETRY_DELAY_US, connectTimeoutUs ?? NEVER);
}

export function onSessionDue(state: HaproxyState, host: Host, session: ProxySession): void {
  if (session.upstream === 0) connect(state, host, session);
  else if (session.unsent !== null) onConnectFailed(state, host, session, true);
  else closeSession(state, host, session);
}

export function forward(
  state: HaproxyState,
  host: Host,
  session: ProxySession,
  from: ConnectionId,
  message: Message,
): void {
  if (session.unsent !== null) {
    session.unsent.push(message);
    return;
  }
  host.send(from === session.client ? session.upstream : session.client, message);
  restartIdleTimeout(state, host, session);
}
