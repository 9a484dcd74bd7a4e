/** The argument specification of `sentinelsim import`. */
import { type Command, InvalidArgumentError } from 'commander';
import { isNodeName } from '../../../input/logs/readFiles.ts';
import { type Instant, parseInstant, parseZone } from '../../../util/text/calendar.ts';
import { describeInvalidDuration, parseDuration } from '../../../util/text/durations.ts';
import { integerParser } from './integerOptions.ts';

/** Value of `--from` or `--to`: an absolute time, or milliseconds after time zero. */
export type TimeBoundOption = { readonly instant: Instant } | { readonly afterZeroMs: number };

export interface ImportRequest {
  readonly command: 'import';
  readonly logs: readonly string[];
  /** Node names by address, host, Sentinel id, log file or container. */
  readonly name?: ReadonlyMap<string, string>;
  /** A YAML file with more node names. */
  readonly names?: string;
  /** Milliseconds to add to the timestamps of a log, by log file, container or node. */
  readonly offset?: ReadonlyMap<string, number>;
  /** Time zone of the logs, in minutes east of UTC. */
  readonly zone?: number;
  readonly zero?: Instant;
  readonly from?: TimeBoundOption;
  readonly to?: TimeBoundOption;
  readonly failover?: number;
  readonly json?: true;
  readonly out?: string;
  readonly verbose?: true;
}

const MAX_FAILOVER_NUMBER = 999_999;

const EXAMPLES = `
Examples:
  sentinelsim import sentinel-*.log redis-*.log --out run.json
  docker compose logs -t > all.log && sentinelsim import all.log
  sentinelsim import s1.log s2.log s3.log --name 10.0.0.2:6379=redis-1 --failover 2 --out run.json
  sentinelsim import s1.log s2.log --zero "23 Nov 2026 21:10:02.300" --offset s2.log=-120ms --json

A node has the name of its log or container; one without a log has its address, unless --name or --names says otherwise.
Times without a zone are the logs' local times. Time zero is the first +sdown of a master, unless --zero says otherwise.`;

export function registerImport(program: Command, accept: (request: ImportRequest) => void): void {
  program
    .command('import')
    .description('turn logs of real Sentinels and servers into a run document')
    .argument('<logs...>', 'logs of Sentinels, and of Redis servers too if you have them')
    .option(
      '--name <key=node>',
      'name an address, host, Sentinel id, log or container; repeatable',
      parseNameOption,
    )
    .option('--names <file>', 'a YAML file of such names: "10.0.0.2:6379: redis-1"')
    .option('--zero <time>', 'time zero, as in the logs or as ISO 8601', parseInstantOption)
    .option('--zone <zone>', 'zone of the logs: Z or +02:00', parseZoneOption)
    .option(
      '--offset <log=time>',
      'add this to the times of a log, as in s2.log=-120ms; repeatable',
      parseOffsetOption,
    )
    .option(
      '--from <time>',
      'leave out what is earlier; a time, or a span from time zero like -10s',
      parseTimeBound,
    )
    .option('--to <time>', 'leave out what is later', parseTimeBound)
    .option(
      '--failover <n>',
      'only the n-th attempt, and what led to it',
      integerParser(1, MAX_FAILOVER_NUMBER),
    )
    .option('--json', 'print the run document and nothing else')
    .option('--out <file>', 'write the run document to this file')
    .option('--verbose', 'list the lines that were not recognised')
    .option('--no-color', 'plain text (it always is)')
    .addHelpText('after', EXAMPLES)
    .action((logs: string[], options: Omit<ImportRequest, 'command' | 'logs'>) =>
      accept({ command: 'import', logs, ...options }),
    );
}

/** Splits `key=value` at the last `=`. */
function splitAssignment(text: string, example: string): readonly [string, string] {
  const at = text.lastIndexOf('=');
  if (at <= 0 || at === text.length - 1) throw new InvalidArgumentError(`Expected ${example}.`);
  return [text.slice(0, at), text.slice(at + 1)];
}

function parseNameOption(
  text: string,
  previous: ReadonlyMap<string, string> = new Map(),
): Map<string, string> {
  const [key, name] = splitAssignment(text, 'an address and a name, like 10.0.0.2:6379=redis-1');
  if (!isNodeName(name)) {
    throw new InvalidArgumentError(`${name} is no name: letters, digits, . _ and - may stand in it.`);
  }
  return new Map([...previous, [key, name]]);
}

function parseOffsetOption(
  text: string,
  previous: ReadonlyMap<string, number> = new Map(),
): Map<string, number> {
  const [key, value] = splitAssignment(text, 'a log and a time, like s2.log=-120ms');
  return new Map([...previous, [key, parseSignedMs(value)]]);
}

function parseSignedMs(text: string): number {
  const us = parseDuration(text.replace(/^\+/, ''));
  if (us === null) throw new InvalidArgumentError(`${describeInvalidDuration(text, true)}.`);
  return Math.round(us / 1000);
}

function parseInstantOption(text: string): Instant {
  const instant = parseInstant(text);
  if (instant !== null) return instant;
  throw new InvalidArgumentError(
    'Expected a time like "23 Nov 2026 21:10:02.300" or 2026-11-23T21:10:02.300Z.',
  );
}

function parseTimeBound(text: string): TimeBoundOption {
  if (/^[+-]?[\d.]+[a-z]+$/.test(text)) return { afterZeroMs: parseSignedMs(text) };
  return { instant: parseInstantOption(text) };
}

function parseZoneOption(text: string): number {
  const zone = parseZone(text);
  if (zone === null) throw new InvalidArgumentError('Expected Z or hours and minutes, like +02:00.');
  return zone;
}
