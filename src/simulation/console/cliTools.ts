/** What redis-cli does by itself: `--scan` and `--latency`. */
import type { CliCall } from '../../../models/client/redisCli.ts';
import type { Message, Reply } from '../../../models/commands.ts';
import type { CliOptions, Format, Tool } from '../../domain/redis-cli/cliOptions.ts';

interface ToolWork {
  readonly options: Partial<CliOptions>;
  readonly words: readonly string[];
  /** It ends by itself after so long; null: when it is done. */
  readonly lastsUs: number | null;
  tell(call: CliCall, format: Format): string;
}

/** More than any data set that somebody looks at key by key. */
const ALL_KEYS = '1000000000';

function keysIn(answer: Message | undefined): readonly Reply[] {
  const [, keys] = answer?.kind === 'array' ? (answer.items ?? []) : [];
  return keys?.kind === 'array' ? (keys.items ?? []) : [];
}

function latencyText({ exchanges }: CliCall, format: Format): string {
  const tookMs = exchanges.flatMap(({ sentUs, answeredUs }) =>
    answeredUs === null ? [] : [Math.floor((answeredUs - sentUs) / 1000)],
  );
  const average = tookMs.reduce((sum, ms) => sum + ms, 0) / tookMs.length;
  const [least, most] = [Math.min(...tookMs), Math.max(...tookMs)];
  if (format === 'standard') {
    return `min: ${least}, max: ${most}, avg: ${average.toFixed(2)} (${tookMs.length} samples)\n`;
  }
  return `${[least, most, average.toFixed(2), tookMs.length].join(format === 'csv' ? ',' : ' ')}\n`;
}

/** Undefined: not simulated. */
export function toolWork(tool: Tool, { pattern }: CliOptions): ToolWork | undefined {
  if (tool === 'scan') {
    return {
      options: {},
      words: ['SCAN', '0', ...(pattern === null ? [] : ['MATCH', pattern]), 'COUNT', ALL_KEYS],
      lastsUs: null,
      tell: ({ exchanges: [exchange] }) =>
        keysIn(exchange?.answers[0])
          .map((key) => (key.kind === 'bulk' ? `${key.text}\n` : ''))
          .join(''),
    };
  }
  if (tool !== 'latency') return undefined;
  return {
    options: { repeat: -1, intervalUs: 10_000 },
    words: ['PING'],
    lastsUs: 1_000_000,
    tell: latencyText,
  };
}
