/** Turns the connections of redis-cli into the queries of a script. Needs no shell. */
import { clientTransport } from '../../../../models/tls.ts';
import {
  type CliContext,
  type CliOutcome,
  type CliResult,
  redisCli,
  setUpCommands,
  unsimulatedResult,
} from '../../../domain/redis-cli/redisCli.ts';
import type { ScriptQuery } from './scriptHost.ts';

const MAX_REPEATS = 1000;

/** `neededText` is what `grep` searches the output for. */
export function* cliQueries(
  args: readonly string[],
  context: Omit<CliContext, 'tty'>,
  neededText: string | null = null,
): Generator<ScriptQuery, CliResult, CliOutcome> {
  const run = redisCli(args, { ...context, tty: false });
  let step = run.next();
  while (!step.done) {
    const { options, words, lines } = step.value;
    const { host, port, mode, repeat, intervalUs, connectTimeoutUs, usesTls, format } = options;
    // A query is a fixed list of commands without pauses.
    if (mode === 'latency') return unsimulatedResult('--latency');
    if (repeat < 0 || repeat > MAX_REPEATS) return unsimulatedResult(`-r ${repeat}`);
    if (intervalUs > 0) return unsimulatedResult('-i');
    const own =
      words.length > 0
        ? Array.from({ length: repeat }, () => words)
        : lines.flatMap((line) => (line.words === null ? [] : [line.words]));
    step = run.next(
      yield {
        host,
        port,
        commands: [...setUpCommands(options), ...own],
        connectTimeoutUs,
        timeoutUs: null,
        transport: clientTransport(usesTls, options.hasCertificate === true),
        ...(format === 'raw' && neededText !== null && { neededText }),
      },
    );
  }
  return step.value;
}
