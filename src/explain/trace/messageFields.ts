/** The fields of a message and its reply, by name. */
import type { Message } from '../../../models/commands.ts';
import { nodeNamingOf } from '../../simulation/run/lazyRunResult.ts';
import type { Simulation } from '../../simulation/run/simulation.ts';
import { formatBytes, formatNumber, formatTime } from '../../util/text/format.ts';
import { toMs } from '../../util/time.ts';
import type { Exchange } from './exchangeLog.ts';
import { messageText, streamText } from './messageKinds.ts';
import { ADDRESS_OR_ID, formatUs } from './traceLines.ts';

export type MessageField = readonly [name: string, value: string];

const ID_LENGTH = 40;
const MAX_VALUE_LENGTH = 200;

export const shortId = (id: string) => (id.length === ID_LENGTH ? `${id.slice(0, 8)}…` : id);

function requestFields(message: Message): MessageField[] {
  if ('payload' in message && typeof message.payload === 'object') {
    const { sentinelRunId, currentEpoch, masterName, masterIp, masterPort, masterConfigEpoch } =
      message.payload;
    return [
      ['Channel', message.channel],
      ['Sentinel', sentinelRunId],
      ['Epoch', String(currentEpoch)],
      ['Master', `${masterName} at ${masterIp}:${masterPort}`],
      ['Config epoch', String(masterConfigEpoch)],
    ];
  }
  switch (message.kind) {
    case 'IS-MASTER-DOWN-BY-ADDR':
      return [
        ['Command', 'SENTINEL is-master-down-by-addr'],
        ['Master', `${message.ip}:${message.port}`],
        ['Epoch', String(message.epoch)],
        ['Candidate', message.runId === '*' ? 'none' : message.runId],
      ];
    case 'PSYNC':
      return [
        ['Command', 'PSYNC'],
        ['Replication ID', message.replId],
        ['Next offset', formatNumber(message.offset)],
      ];
    case 'stream':
      return [
        ['Stream', streamText(message)],
        ['Size', formatBytes(message.items.reduce((sum, { bytes }) => sum + bytes, 0))],
      ];
    default:
      return [['Content', messageText(message)]];
  }
}

function replyText(request: Message, reply: Message): string {
  if (reply.kind === 'info')
    return `role:${reply.info.role}\nmaster_repl_offset:${reply.info.master_repl_offset}\n…`;
  if (request.kind !== 'IS-MASTER-DOWN-BY-ADDR' || reply.kind !== 'array') return messageText(reply, request);
  const [down, leader, epoch] = (reply.items ?? []).map((item) => messageText(item, request));
  const vote = leader === '*' ? 'none' : `for ${leader} in epoch ${epoch}`;
  return `down: ${down === '1' ? 'yes' : 'no'}\nvote: ${vote}`;
}

export function messageFields(exchange: Exchange, { cluster, zeroUs }: Simulation): MessageField[] {
  const { message, answer, sentUs, arrivedUs, answeredUs } = exchange;
  const { names } = nodeNamingOf(cluster);
  const delay = (us: number) => (us < 0 ? 'never' : `after ${formatUs(us - sentUs)}`);
  const fields: MessageField[] = [
    ...requestFields(message),
    ['Sent at', formatTime(toMs(sentUs - zeroUs))],
    ['Arrives', delay(arrivedUs)],
  ];
  if (answer !== null)
    fields.push(['Reply', replyText(message, answer)], ['Reply arrives', delay(answeredUs)]);
  return fields.map(([name, value]) => {
    const text = value.replaceAll(ADDRESS_OR_ID, (word) => names.get(word) ?? shortId(word));
    return [name, text.length > MAX_VALUE_LENGTH ? `${text.slice(0, MAX_VALUE_LENGTH)} …` : text];
  });
}
