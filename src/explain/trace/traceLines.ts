/**
 * Output of `run --trace messages`: one line per message with time, sender, recipient, latency, content and
 * reply.
 */
import type { Message } from '../../../models/commands.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { nodeNamingOf } from '../../simulation/run/lazyRunResult.ts';
import { Simulation } from '../../simulation/run/simulation.ts';
import { formatMs, formatTime } from '../../util/text/format.ts';
import { toMs } from '../../util/time.ts';
import type { Exchange } from './exchangeLog.ts';
import { messageText } from './messageKinds.ts';
import { logMessages } from './recordTrace.ts';

export const ADDRESS_OR_ID = /\b(?:\d{1,3}(?:\.\d{1,3}){3}|[0-9a-f]{40})\b/g;

export function* traceLines(prepared: PreparedRun, seed: number): Generator<string> {
  const simulation = new Simulation(prepared, seed);
  const { log } = logMessages(simulation);
  simulation.runTo();
  const processes = simulation.cluster.world.state.processes.map(({ name }) => name);
  const { names } = nodeNamingOf(simulation.cluster);
  const formatMessage = (message: Message, request?: Message) =>
    messageText(message, request).replaceAll(ADDRESS_OR_ID, (word) => names.get(word) ?? word);
  for (const exchange of log.exchanges) {
    const { from, to, message, sentUs, answer, answeredUs } = exchange;
    const route = `${processes[from]} → ${processes[to] ?? '(no listener)'}`;
    const reply =
      answer === null ? '' : `  ⇒ ${formatMessage(answer, message)}, ${formatReplyTime(sentUs, answeredUs)}`;
    yield `${formatTime(toMs(sentUs - simulation.zeroUs)).padStart(10)}  ${route}  ${formatLatency(exchange)}  ${formatMessage(message)}${reply}`;
  }
}

export const formatUs = (us: number) => (us < 1000 ? `${us} µs` : formatMs(us / 1000));

const formatLatency = ({ arrivedUs, sentUs }: Exchange) =>
  arrivedUs < 0 ? 'never arrives' : formatUs(arrivedUs - sentUs);

const formatReplyTime = (sentUs: number, answeredUs: number) =>
  answeredUs < 0 ? 'never arrives' : `after ${formatUs(answeredUs - sentUs)}`;
