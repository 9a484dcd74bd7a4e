/** Parses the command line of `npm run record`. */
import { integerParser } from '../../src/cli/options/integerOptions.ts';
import { createQuietProgram } from '../../src/cli/options/quietProgram.ts';

export interface RecordRequest {
  readonly path: string;
  /** The output file, with one JSON run result per line. Null for standard output. */
  readonly out: string | null;
  readonly runs: number;
  /**
   * The seed of the first run. It determines the settling time and when, within its interval, each client
   * writes.
   */
  readonly seed: number;
  /** The number of clusters that run at the same time. */
  readonly parallel: number;
  readonly quiet: boolean;
  /** The module that exports the property of a counterexample. */
  readonly properties: string | null;
  readonly server: string;
  readonly sentinel: string;
}

const MAX_RUNS = 1000;
/** Without network namespaces, each parallel cluster needs its own second octet in 127.0.0.0/8. */
const MAX_PARALLEL = 64;
const DEFAULT_PARALLEL = 4;

const HELP_FOOTER = `
Plays the scenario on a real Redis and Sentinel, in real time, and writes what was seen as run documents.
As root on Linux with iproute2 every node gets a network namespace; otherwise a loopback address, and nothing can be cut.
For a saved counterexample, each recording gets a verdict: SAME FAILURE, NOT REPRODUCED or CANNOT TELL.

Examples:
  npm run record -- scenario.yaml --out real.jsonl --runs 5
  npx sentinelsim compare real.jsonl scenario.yaml

Exit status: 0 recorded and all expectations hold, 1 one does not or a counterexample fails again, 2 bad input, 70 an error of the recorder, 130 interrupted.`;

interface Options {
  readonly out?: string;
  readonly runs: number;
  readonly seed: number;
  readonly parallel: number;
  readonly quiet?: true;
  readonly properties?: string;
  readonly redisServer: string;
  readonly redisSentinel: string;
}

/**
 * Returns the parsed request, or the help text if the arguments ask for help.
 * @throws UsageError if the arguments are invalid.
 */
export function parseRecordArguments(args: readonly string[]): RecordRequest | string {
  let request: RecordRequest | null = null;
  const { program, parse } = createQuietProgram('npm run record --');
  program
    .argument('<scenario>', 'a scenario file')
    .option('--out <file>', 'write one run document a line to this file instead of standard output')
    .option('--runs <n>', 'number of recordings', integerParser(1, MAX_RUNS), 1)
    .option(
      '--seed <n>',
      'seed of the first: settling time, phase of the clients',
      integerParser(0, 2 ** 31),
      1,
    )
    .option('--parallel <n>', 'clusters side by side', integerParser(1, MAX_PARALLEL), DEFAULT_PARALLEL)
    .option('--redis-server <path>', 'the server to record', 'redis-server')
    .option('--redis-sentinel <path>', 'the Sentinel to record', 'redis-sentinel')
    .option('--properties <module>', 'a module that exports the property of a counterexample')
    .option('--quiet', 'no progress on standard error')
    .helpOption('-h, --help', 'print this help')
    .addHelpText('after', HELP_FOOTER)
    .action((path: string, options: Options) => {
      request = {
        path,
        out: options.out ?? null,
        runs: options.runs,
        seed: options.seed,
        parallel: Math.min(options.parallel, options.runs),
        quiet: options.quiet ?? false,
        properties: options.properties ?? null,
        server: options.redisServer,
        sentinel: options.redisSentinel,
      };
    });
  const text = parse(args, 'npm run record -- --help');
  return request ?? text;
}
