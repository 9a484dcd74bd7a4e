/** Says what a test that does not finish is waiting for. */
import { processOf } from '../../../../simulation/run/nodeRoles.ts';
import { formatMs } from '../../../../util/text/format.ts';
import type { ConnectionLog } from './connectionLog.ts';
import type { RunningTest } from './context.ts';
import { SimulationError } from './simulationError.ts';

const MAX_LISTED = 5;
const STATUS_NOTES = {
  stopped: ', which is paused',
  down: ', which is down',
  booting: '',
  running: '',
} as const;

const seconds = (us: number) => formatMs(us / 1000);

function peerText({ simulation }: RunningTest, { record }: ConnectionLog): string {
  if (record.node === null) return record.to;
  return `${record.node}${STATUS_NOTES[processOf(simulation.cluster, record.node).status]}`;
}

function leadsToServer({ simulation }: RunningTest, { record }: ConnectionLog): boolean {
  return simulation.cluster.scenario.deployment.redis.some(({ name }) => name === record.node);
}

function connectionWaits(run: RunningTest, log: ConnectionLog): string[] {
  const { record, unanswered } = log;
  // A subscription to a Sentinel is the client library's own.
  const isSubscribed = log.isSubscribed && leadsToServer(run, log);
  const [oldest] = unanswered;
  const peer = peerText(run, log);
  if (record.connectedAt === null) return [`${record.host}: a connection to ${peer}`];
  if (oldest === undefined) return isSubscribed ? [`${record.host}: a published message from ${peer}`] : [];
  const more = unanswered.length > 1 ? ` (and ${unanswered.length - 1} more)` : '';
  return [`${record.host}: the reply to ${oldest.name}${more}, sent at ${seconds(oldest.sentUs)} to ${peer}`];
}

function timerWaits({ loop }: RunningTest): string[] {
  const delays = [...new Set(loop.pendingTimers.map(({ delayUs }) => `${delayUs / 1000} ms`))];
  return delays.length === 0 ? [] : [`timers of ${delays.slice(0, MAX_LISTED).join(', ')}`];
}

function failedConnections({ connections }: RunningTest): string[] {
  const failed = connections.filter(({ record }) => record.connectedAt === null && record.error !== null);
  const last = failed.at(-1)?.record;
  if (last === undefined) return [];
  return [
    `Failed connection attempts: ${failed.length}. The last, at ${formatMs(last.openedAt)}: ${last.error}`,
  ];
}

function lastRefusal({ connections }: RunningTest): string[] {
  const last = connections.findLast(({ refusal }) => refusal !== null);
  return last === undefined ? [] : [`${last.record.node} refused ${last.record.host}: ${last.refusal}`];
}

const UNKNOWN_PROMISE_FIX =
  'If the promise stands for real work, wrap that in cluster.outside(); for import(), use cluster.load().';

export function stuckError(run: RunningTest): SimulationError {
  return new SimulationError(
    [
      `The test waits for ever at ${seconds(run.simulation.nowUs)}: it awaits a promise, but no timer or connection is left that could settle it.`,
      ...failedConnections(run),
      ...lastRefusal(run),
      `Fix: resolve the promise. ${UNKNOWN_PROMISE_FIX}`,
    ].join('\n'),
  );
}

export function timeLimitError(run: RunningTest): SimulationError {
  const waits = [
    ...[...run.awaitedEvents].map(({ text }) => `the event ${text}`),
    ...new Set([...run.openConnections].flatMap((log) => connectionWaits(run, log))),
  ];
  const listed = [...waits.slice(0, 2 * MAX_LISTED), ...timerWaits(run)];
  return new SimulationError(
    [
      `The test is still waiting after ${seconds(run.simulation.nowUs)} of virtual time.`,
      ...(listed.length === 0
        ? ['It awaits a promise, but no command or timer is pending.']
        : ['Waiting for:', ...listed.map((line) => `  ${line}`)]),
      ...failedConnections(run),
      ...lastRefusal(run),
      "Fix: end the fault, or give the client a time-out. If the test needs longer, set { timeLimit: '2h' }.",
      ...(waits.length === 0 ? [UNKNOWN_PROMISE_FIX] : []),
    ].join('\n'),
  );
}

export function isConnectedToServer(run: RunningTest): boolean {
  return [...run.openConnections].some((log) => log.record.connectedAt !== null && leadsToServer(run, log));
}
