/** Simulates the special redis-cli modes `--scan` and `--latency`. */
import type { CliCall } from '../../../models/client/redisCli.ts';
import type { Message, Reply } from '../../../models/commands.ts';
import type { CliFormat, CliMode, CliOptions } from '../../domain/redis-cli/cliOptions.ts';

interface ModePlan {
  readonly options: Partial<CliOptions>;
  readonly args: readonly string[];
  /** How long the mode runs. Null if it runs until its command completes. */
  readonly durationUs: number | null;
  formatOutput(call: CliCall, format: CliFormat): string;
}

/** A `SCAN` count large enough to return all keys in one reply. */
const ALL_KEYS = '1000000000';

function keysIn(reply: Message | undefined): readonly Reply[] {
  const [, keys] = reply?.kind === 'array' ? (reply.items ?? []) : [];
  return keys?.kind === 'array' ? (keys.items ?? []) : [];
}

function latencyText({ exchanges }: CliCall, format: CliFormat): string {
  const latenciesMs = exchanges.flatMap(({ sentUs, answeredUs }) =>
    answeredUs === null ? [] : [Math.floor((answeredUs - sentUs) / 1000)],
  );
  const average = latenciesMs.reduce((sum, ms) => sum + ms, 0) / latenciesMs.length;
  const [min, max] = [Math.min(...latenciesMs), Math.max(...latenciesMs)];
  if (format === 'standard') {
    return `min: ${min}, max: ${max}, avg: ${average.toFixed(2)} (${latenciesMs.length} samples)\n`;
  }
  return `${[min, max, average.toFixed(2), latenciesMs.length].join(format === 'csv' ? ',' : ' ')}\n`;
}

/** Returns the command and the output formatter for a mode. Undefined if the mode is not simulated. */
export function planCliMode(mode: CliMode, { pattern }: CliOptions): ModePlan | undefined {
  if (mode === 'scan') {
    return {
      options: {},
      args: ['SCAN', '0', ...(pattern === null ? [] : ['MATCH', pattern]), 'COUNT', ALL_KEYS],
      durationUs: null,
      formatOutput: ({ exchanges: [exchange] }) =>
        keysIn(exchange?.answers[0])
          .map((key) => (key.kind === 'bulk' ? `${key.text}\n` : ''))
          .join(''),
    };
  }
  if (mode !== 'latency') return undefined;
  return {
    options: { repeat: -1, intervalUs: 10_000 },
    args: ['PING'],
    durationUs: 1_000_000,
    formatOutput: latencyText,
  };
}
