/** Formats a node's log as Redis and Sentinel write it. */
import { unixUs } from '../../../../models/calendar.ts';
import { EVENTS, type EventName, isLogged } from '../../../../models/events.ts';
import { PID } from '../../../../models/serverLog.ts';
import type { LogEntry } from '../../../engine/worldHost.ts';
import { agentNameOf } from '../../../platforms/runtime/containerRuntime.ts';
import type { Simulation } from '../../../simulation/run/simulation.ts';
import { formatCtime, formatLogTimestamp } from '../../../util/text/calendar.ts';

/**
 * Returns all lines that a node and its start script have logged, across restarts, such as `1:X 05 Jan 2026 09:00:30.123 # +sdown
 * master mymaster 172.18.0.2 6379`.
 */
export function nodeLogOf(simulation: Simulation, node: string): string[] {
  return logOf(simulation, [node, agentNameOf(node)]);
}

/** Returns the lines of these processes in order. `from` and `to` are indexes in the world's log. */
export function logOf({ cluster }: Simulation, names: readonly string[], from = 0, to?: number): string[] {
  const { logs, state } = cluster.world;
  if (logs === null) throw new Error('this simulation keeps no logs; use startConsoleSimulation');
  const processes = names.map((name) => cluster.processByName.get(name));
  const sentinels = cluster.scenario.deployment.sentinels.map(({ name }) => cluster.processByName.get(name));
  return logs.slice(from, to).flatMap((entry) => {
    if (!processes.includes(entry.process)) return [];
    const { clockOffsetUs } = state.machines[state.processes[entry.process]!.machine]!;
    const isSentinel = sentinels.includes(entry.process);
    const line = 'line' in entry ? entry.line : isSentinel ? sentinelLine(entry, clockOffsetUs) : null;
    return line === null ? [] : [withTimestamp(line, entry.wallUs)];
  });
}

/**
 * Inserts the timestamp after the `pid:role` prefix. Signal handler lines lack that prefix and stay
 * unchanged.
 */
function withTimestamp(line: string, wallUs: number): string {
  if (!/^\d+:[XMSC] /.test(line)) return line;
  const stamp = formatLogTimestamp(Math.floor(unixUs(wallUs) / 1000));
  return line.replace(' ', ` ${stamp} `);
}

/**
 * Log texts of the events that Sentinel does not log under their event name. Null marks simulator-only
 * events.
 */
const EVENT_TEXTS: Readonly<
  Partial<Record<EventName, (message: string, clockOffsetUs: number) => string | null>>
> = {
  'vote-received': (message) => message,
  'user-failover': (message) => message,
  'simulated-crash': (message) => message,
  'shutdown-requested': () => 'User requested shutdown...',
  'resolve-failed': (message) => `Failed to resolve hostname '${message}'`,
  'next-failover-delay': (message, clockOffsetUs) => {
    const at = formatCtime(Math.floor(unixUs(Number(message) + clockOffsetUs) / 1000));
    return `Next failover delay: I will not start a failover before ${at}`;
  },
  'config-not-saved': (message) =>
    `WARNING: Sentinel was not able to save the new configuration on disk!!!: ${message}`,
  'coordinated-failover': () => null,
  'scripts-unmodelled': () => null,
  exited: () => null,
};

function sentinelLine(
  { event, message }: Extract<LogEntry, { event: EventName }>,
  clockOffsetUs: number,
): string | null {
  if (event === 'fatal-config') return `*** FATAL CONFIG FILE ERROR (Redis 7.0.15) ***\n${message}`;
  if (!isLogged(event)) return null;
  const formatText = EVENT_TEXTS[event];
  const text = formatText === undefined ? `${event} ${message}` : formatText(message, clockOffsetUs);
  const levelMark = EVENTS[event].level === 'notice' ? '*' : '#';
  return text === null ? null : `${PID}:X ${levelMark} ${text}`;
}
