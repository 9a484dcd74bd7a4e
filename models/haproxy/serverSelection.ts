/** Chooses the server for a new session: by `use-server` rules, or else by the balancing algorithm. */
import type { Condition } from './config.ts';
import { type BackendServer, type HaproxyState, isUp } from './state.ts';

function holds({ servers }: HaproxyState, condition: Condition): boolean {
  const up = servers.filter((server) => server.backend.name === condition.backend && isUp(server));
  return 'server' in condition
    ? up.some(({ config }) => config.name === condition.server)
    : up.length >= condition.minServersUp;
}

function balance(state: HaproxyState, candidates: readonly BackendServer[]): BackendServer | undefined {
  const { servers, sessions, config } = state;
  const { balance: algorithm } = config.backends[0]!;
  if (algorithm === 'first') return candidates[0];
  const loadOf = (server: BackendServer) =>
    algorithm === 'leastconn' ? sessions.filter((each) => servers[each.server] === server).length : 0;
  const lowest = Math.min(...candidates.map(loadOf));
  const best = candidates.filter((server) => loadOf(server) === lowest);
  const chosen = best.find((server) => servers.indexOf(server) > state.lastChosen) ?? best[0];
  if (chosen !== undefined) state.lastChosen = servers.indexOf(chosen);
  return chosen;
}

/** Returns the server's index, or -1 if none is up. */
export function selectServer(state: HaproxyState): number {
  const { servers, config } = state;
  const { name, rules } = config.backends[0]!;
  const up = servers.filter((server) => server.backend.name === name && isUp(server));
  for (const { server, conditions } of rules) {
    const named = up.find((each) => each.config.name === server);
    if (named !== undefined && conditions.every((each) => holds(state, each))) return servers.indexOf(named);
  }
  const usable = up.filter((server) => !server.config.hasZeroWeight);
  const active = usable.filter((server) => !server.config.isBackup);
  const chosen = active.length > 0 ? balance(state, active) : usable[0];
  return chosen === undefined ? -1 : servers.indexOf(chosen);
}
