/** Runs the `tcp-check` sequence of each server, and marks servers up and down. */
import { parseRequest } from '../parseRequest.ts';
import type { Host } from '../process.ts';
import type { CheckStep } from './config.ts';
import { closeSession } from './sessions.ts';
import { type BackendServer, type HaproxyState, isUp, NEVER } from './state.ts';

export const maxHealth = ({ config }: BackendServer): number => config.rise + config.fall - 1;

function intervalUs(server: BackendServer): number {
  const { interUs, fastInterUs, downInterUs } = server.config;
  if (server.health === maxHealth(server)) return interUs;
  return server.health === 0 ? downInterUs : fastInterUs;
}

/** Within this time the running check ends, and another one begins and ends. */
export function longestCheckCycleUs(server: BackendServer): number {
  return intervalUs(server) + 2 * (server.config.interUs + (server.backend.checkTimeoutUs ?? 0));
}

export function startCheck(host: Host, server: BackendServer): void {
  const { config, backend } = server;
  if (config.hasResolvers) server.address = host.resolve(config.host) ?? server.address;
  if (server.address === null) {
    server.checkDueUs = host.nowUs + config.interUs;
    return;
  }
  server.check = {
    connection: host.connect(server.address, config.port, null, config.checkTransport ?? 'plain'),
    step: 0,
    received: '',
  };
  // Without `timeout check`, `inter` limits the whole check.
  const connectTimeoutUs = backend.checkTimeoutUs === null ? null : backend.connectTimeoutUs;
  server.checkDueUs = host.nowUs + Math.min(config.interUs, connectTimeoutUs ?? NEVER);
}

function onStateChange(state: HaproxyState, host: Host, server: BackendServer): void {
  const { config, backend, address } = server;
  if (backend.name !== state.config.backends[0]!.name) return;
  host.announce(isUp(server) ? 'proxy-server-up' : 'proxy-server-down', `${address}:${config.port}`);
  const isClosed = (other: BackendServer) =>
    isUp(server)
      ? config.closesBackupSessionsWhenUp && !config.isBackup && other.config.isBackup
      : config.closesSessionsWhenDown && other === server;
  for (const session of state.sessions)
    if (isClosed(state.servers[session.server]!)) closeSession(state, host, session);
}

export function endCheck(state: HaproxyState, host: Host, server: BackendServer, hasPassed: boolean): void {
  const wasUp = isUp(server);
  host.close(server.check!.connection);
  server.check = null;
  if (hasPassed)
    server.health = server.health + 1 >= server.config.rise ? maxHealth(server) : server.health + 1;
  else server.health = server.health > server.config.rise ? server.health - 1 : 0;
  server.checkDueUs = host.nowUs + intervalUs(server);
  if (isUp(server) !== wasUp) onStateChange(state, host, server);
}

function matches({ text, isRegex }: Extract<CheckStep, { do: 'expect' }>, received: string): boolean {
  return isRegex ? new RegExp(text).test(received) : received.includes(text);
}

/** A reply that does not match decides nothing yet: HAProxy waits for more, until the time-out. */
export function continueCheck(state: HaproxyState, host: Host, server: BackendServer): void {
  const check = server.check!;
  for (const step of server.backend.check.slice(check.step)) {
    if (step.do === 'command') {
      check.received = '';
      host.send(check.connection, parseRequest(step.words));
    } else {
      if (!matches(step, check.received)) return;
      if (step.isNegated) {
        endCheck(state, host, server, false);
        return;
      }
    }
    check.step++;
  }
  endCheck(state, host, server, true);
}

/** A negated expectation passes only now, when nothing more can arrive. */
export function onCheckClosed(state: HaproxyState, host: Host, server: BackendServer): void {
  const { step, received } = server.check!;
  const remaining = server.backend.check.slice(step);
  const isMet = (each: CheckStep) => each.do === 'expect' && matches(each, received) !== each.isNegated;
  endCheck(state, host, server, received !== '' && remaining.every(isMet));
}

export function onCheckConnected(state: HaproxyState, host: Host, server: BackendServer): void {
  const { checkTimeoutUs } = server.backend;
  if (checkTimeoutUs !== null) server.checkDueUs = host.nowUs + checkTimeoutUs;
  continueCheck(state, host, server);
}
