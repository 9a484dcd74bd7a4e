/** HAProxy in TCP mode in front of Redis servers: one process for one frontend. */
import type { Message } from '../commands.ts';
import type { Behaviour, ConnectionId, Host } from '../process.ts';
import { drawBelow } from '../random.ts';
import type { HaproxyConfig } from './config.ts';
import { continueCheck, endCheck, onCheckClosed, onCheckConnected, startCheck } from './healthChecks.ts';
import {
  closeSession,
  forward,
  onConnectFailed,
  onServerConnected,
  onSessionDue,
  openSession,
  sessionOf,
} from './sessions.ts';
import { type BackendServer, type Forwarding, type HaproxyState, NEVER } from './state.ts';

/** A server starts as up, and is down after one failed check. The first checks are spread over an interval. */
function createServers({ backends }: HaproxyConfig, host: Host): BackendServer[] {
  const phases = host.stream('check-phase');
  return backends.flatMap((backend) =>
    backend.servers.map((config) => ({
      backend,
      config,
      address: host.resolve(config.host),
      health: config.rise,
      check: null,
      checkDueUs: config.isChecked ? host.nowUs + drawBelow(phases, config.interUs) : NEVER,
    })),
  );
}

function checkedOver({ servers }: HaproxyState, connection: ConnectionId): BackendServer | undefined {
  return servers.find(({ check }) => check?.connection === connection);
}

function scheduleWake({ servers, sessions }: HaproxyState, host: Host): void {
  let dueUs = NEVER;
  for (const server of servers) dueUs = Math.min(dueUs, server.checkDueUs);
  for (const session of sessions) dueUs = Math.min(dueUs, session.dueUs);
  host.wakeAt(dueUs);
}

/** `encode` gives the bytes of a reply, which `tcp-check expect` searches. */
export function createHaproxyBehaviour(
  encode: (reply: Message) => string,
): Behaviour<HaproxyConfig, HaproxyState, Forwarding[]> {
  return {
    format: () => [],
    boot(config, forwardings, host) {
      const state = {
        config,
        servers: createServers(config, host),
        sessions: [],
        lastChosen: -1,
        forwardings,
      };
      const unresolved = state.servers.find((each) => each.address === null && !each.config.startsUnresolved);
      if (unresolved === undefined) scheduleWake(state, host);
      else {
        host.announce('resolve-failed', unresolved.config.host);
        host.exit(1);
      }
      return state;
    },
    accepted(state, host, connection) {
      openSession(state, host, connection);
      scheduleWake(state, host);
    },
    connected(state, host, connection) {
      const [server, session] = [checkedOver(state, connection), sessionOf(state, connection)];
      if (server !== undefined) onCheckConnected(state, host, server);
      if (session !== undefined) onServerConnected(state, host, session);
      scheduleWake(state, host);
    },
    failed(state, host, connection, reason) {
      const [server, session] = [checkedOver(state, connection), sessionOf(state, connection)];
      if (server !== undefined) endCheck(state, host, server, false);
      if (session !== undefined) onConnectFailed(state, host, session, reason === 'timed-out');
      scheduleWake(state, host);
    },
    closed(state, host, connection) {
      const [server, session] = [checkedOver(state, connection), sessionOf(state, connection)];
      if (server !== undefined) onCheckClosed(state, host, server);
      if (session !== undefined) closeSession(state, host, session);
      scheduleWake(state, host);
    },
    receive(state, host, connection, message) {
      const [server, session] = [checkedOver(state, connection), sessionOf(state, connection)];
      if (server !== undefined) {
        server.check!.received += encode(message);
        continueCheck(state, host, server);
      }
      if (session !== undefined) forward(state, host, session, connection, message);
      scheduleWake(state, host);
    },
    wake(state, host) {
      for (const server of state.servers) {
        if (server.checkDueUs > host.nowUs) continue;
        if (server.check === null) startCheck(host, server);
        else endCheck(state, host, server, false);
      }
      for (const session of state.sessions)
        if (session.dueUs <= host.nowUs) onSessionDue(state, host, session);
      scheduleWake(state, host);
    },
    resumed() {},
    signal: (_state, host) => host.exit(0),
    powerLoss() {},
  };
}
