/** Keeps what `node:http` shares in a process, its idle connections and its date, out of simulations. */
import { Agent, ServerResponse } from 'node:http';
import { processWide } from '../../../../util/processWide.ts';
import { type SimulatedContext, simulatedContext } from '../runtime/context.ts';
import { intercept } from './patch.ts';

const POOL = Symbol.for('sentinelsim pool');

const pools = processWide('HTTP pools', () => ({ count: 0, names: new WeakMap<object, string>() }));

/** A finished simulation would otherwise stay in memory, and its sockets would count against the agent's limit. */
function forgetPool(agent: Agent & { totalSocketCount: number }, suffix: string): void {
  for (const table of [agent.sockets, agent.freeSockets, agent.requests]) {
    for (const name of Object.keys(table).filter((each) => each.includes(suffix))) {
      if (table !== agent.requests) agent.totalSocketCount -= table[name]!.length;
      Reflect.deleteProperty(table, name);
    }
  }
}

const agentsByHost = new WeakMap<object, WeakSet<Agent>>();

function poolOf({ run, host }: SimulatedContext, agent: Agent): string {
  if (!pools.names.has(host)) pools.names.set(host, `:simulation ${++pools.count}:`);
  const suffix = pools.names.get(host)!;
  const agents = agentsByHost.get(host) ?? new WeakSet();
  agentsByHost.set(host, agents);
  if (!agents.has(agent)) run.atEnd(() => forgetPool(agent as Parameters<typeof forgetPool>[0], suffix));
  agents.add(agent);
  return suffix;
}

export function patchHttp(): void {
  // An agent reuses the connections of the same name. It passes the options of their first request on later calls.
  intercept(Agent.prototype, 'getName', (original, self, args) => {
    const options = (args[0] ?? {}) as { [POOL]?: string };
    const context = simulatedContext();
    if (context !== undefined && Object.isExtensible(options))
      options[POOL] ??= poolOf(context, self as Agent);
    return `${Reflect.apply(original, self, args)}${options[POOL] ?? ''}`;
  });
  // Node reads the real clock for the Date header, and caches it with a timer.
  intercept(ServerResponse.prototype, '_storeHeader', (original, self, args) => {
    const response = self as ServerResponse & { _header: string };
    if (simulatedContext() === undefined || !response.sendDate) return Reflect.apply(original, self, args);
    response.sendDate = false;
    try {
      Reflect.apply(original, self, args);
    } finally {
      response.sendDate = true;
    }
    const date = `Date: ${new Date(Date.now()).toUTCString()}`;
    if (!/\r\ndate:/i.test(response._header))
      response._header = response._header.replace('\r\n', `\r\n${date}\r\n`);
    return undefined;
  });
}
