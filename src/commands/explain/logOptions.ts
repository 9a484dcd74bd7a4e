/** The options of `explain` and `import` that say how to read logs. */
import { type Command, InvalidArgumentError } from 'commander';
import { integerParser } from '../../cli/options/integerOptions.ts';
import { isNodeName } from '../../domain/runResult/eventPayloads.ts';
import { type Instant, parseInstant, parseZone } from '../../util/text/calendar.ts';
import { describeInvalidDuration, parseDuration } from '../../util/text/durations.ts';

/** Value of `--from` or `--to`: an absolute time, or milliseconds after time zero. */
export type TimeBoundOption = { readonly instant: Instant } | { readonly afterZeroMs: number };

/** How to read logs. */
export interface LogOptions {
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
}

export const LOG_OPTION_NAMES = [
  'name',
  'names',
  'offset',
  'zone',
  'zero',
  'from',
  'to',
  'failover',
] as const;

const MAX_FAILOVER_NUMBER = 999_999;

export function addLogOptions(command: Command): Command {
  return command
    .option(
      '--name <key=node>',
      'name a node by its address, host, Sentinel ID, log or container (repeatable)',
      parseNameOption,
    )
    .option('--names <file>', 'read names from a YAML file with lines such as "10.0.0.2:6379: redis-1"')
    .option(
      '--zero <time>',
      'time zero, as a log or ISO 8601 timestamp (default: first +sdown of a master)',
      parseInstantOption,
    )
    .option('--zone <zone>', 'time zone of the logs, such as Z or +02:00', parseZoneOption)
    .option(
      '--offset <log=time>',
      'shift the timestamps of a log, such as s2.log=-120ms (repeatable)',
      parseOffsetOption,
    )
    .option(
      '--from <time>',
      'skip events before this timestamp or offset from time zero, such as -10s',
      parseTimeBound,
    )
    .option('--to <time>', 'skip events from this timestamp or offset on', parseTimeBound)
    .option(
      '--failover <n>',
      'import only failover attempt n and the events that led to it',
      integerParser(1, MAX_FAILOVER_NUMBER),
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
    throw new InvalidArgumentError(
      `A node name may contain only letters, digits, dots, underscores and hyphens.`,
    );
  }
  return new Map([...previous, [key, name]]);
}

function parseOffsetOption(
  text: string,
  previous: ReadonlyMap<string, number> = new Map(),
): Map<string, number> {
  const [key, value] = splitAssignment(text, 'a log and an offset, like s2.log=-120ms');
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
  if (/^[+-]?(?:[\d.]+[a-zµ]+)+$/.test(text)) return { afterZeroMs: parseSignedMs(text) };
  return { instant: parseInstantOption(text) };
}

function parseZoneOption(text: string): number {
  const zone = parseZone(text);
  if (zone === null) throw new InvalidArgumentError('Expected Z or a UTC offset, like +02:00.');
  return zone;
}
