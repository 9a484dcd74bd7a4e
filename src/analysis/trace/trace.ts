/** Every message of a run as text, one a line: when, who to whom, how long it was on its way, what it said, and the answer. */
import type { Message } from '../../../models/commands.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { namingOf } from '../../simulation/run/lazyDocument.ts';
import { Simulation } from '../../simulation/run/simulation.ts';
import { moment, span } from '../../util/text/numbers.ts';
import { toMs } from '../../util/time.ts';
import { type Exchange, ExchangeLog } from './exchanges.ts';
import { LEAD_MS } from './film.ts';
import { messageText } from './messageKinds.ts';

const ADDRESS_OR_ID = /\b(?:\d{1,3}(?:\.\d{1,3}){3}|[0-9a-f]{40})\b/g;

export function* traceLines(prepared: PreparedRun, seed: number): Generator<string> {
  const play = new Simulation(prepared, seed);
  const log = new ExchangeLog(play.zeroUs - LEAD_MS * 1000);
  play.cluster.world.traffic = log;
  play.runTo();
  const processes = play.cluster.world.state.processes.map(({ name }) => name);
  const { names } = namingOf(play.cluster);
  const told = (message: Message) =>
    messageText(message).replaceAll(ADDRESS_OR_ID, (word) => names.get(word) ?? word);
  for (const exchange of log.exchanges) {
    const { from, to, message, sentUs, answer, answeredUs } = exchange;
    const who = `${processes[from]} → ${processes[to] ?? 'nobody'}`;
    const reply = answer === null ? '' : `  ⇒ ${told(answer)}, ${answerTime(sentUs, answeredUs)}`;
    yield `${moment(toMs(sentUs - play.zeroUs)).padStart(10)}  ${who}  ${way(exchange)}  ${told(message)}${reply}`;
  }
}

const time = (us: number) => (us < 1000 ? `${us} µs` : span(us / 1000));

const way = ({ arrivedUs, sentUs }: Exchange) => (arrivedUs < 0 ? 'never arrives' : time(arrivedUs - sentUs));

const answerTime = (sentUs: number, answeredUs: number) =>
  answeredUs < 0 ? 'never arrives' : `after ${time(answeredUs - sentUs)}`;
