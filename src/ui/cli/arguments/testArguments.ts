/** The argument specification of `sentinelsim test`. */
import { type Command, InvalidArgumentError } from 'commander';
import type { LoadOptions } from '../../../domain/deployment/loadOptions.ts';
import { describeInvalidDuration, parseDuration } from '../../../util/text/durations.ts';
import { UsageError } from '../usageError.ts';
import {
  addClientOption,
  addDeploymentOptions,
  type ClientOption,
  collectRepeated,
  labOptionConflict,
  withTarget,
} from './deploymentOptions.ts';
import { integerParser, parseFirstSeed, parseRunCount } from './integerOptions.ts';

export interface TestRequest extends LoadOptions, ClientOption {
  readonly command: 'test';
  readonly target: string;
  /** Only describe the properties named by `--property`; run nothing. */
  readonly about?: true;
  /** Check all protocol properties that real Sentinel satisfies. */
  readonly laws?: true;
  /** Names of the protocol properties to check. */
  readonly property: readonly string[];
  /** The user's requirements, such as `downtime within 15s`. */
  readonly require: readonly string[];
  /** Comma-separated fault kinds, not yet parsed. If absent, the default kinds are used. */
  readonly faults?: string;
  /** Maximum number of faults injected in one run. */
  readonly maxFaults?: number;
  readonly runs?: number;
  /** Time limit in ms, after which no new run starts. */
  readonly time?: number;
  readonly seed: number;
  /** Number of worker processes. Defaults to one per core. */
  readonly workers?: number;
  readonly json?: true;
  /** Open the counterexamples and worst runs in the lab afterwards. */
  readonly lab?: true;
  readonly junit?: string;
  /** Output folder for counterexamples. */
  readonly out: string;
  readonly quiet?: true;
  /** False when `--no-color` was given. */
  readonly color: boolean;
}

const MAX_WORKERS = 256;
const MAX_FAULTS = 50;
export const DEFAULT_MAX_FAULTS = 5;

const EXAMPLES = `
Every node crashes, hangs, is cut off, loses its machine and is shut down, one at a time, for long and
for short; every master is told to fail over. The answers say what comes of it, worst first.

Limits make a gate of them, as do those under a scenario's expect:
  downtime within 15s           the longest time without an acknowledged write
  lostWrites atMost 0           acknowledged, and not on the one master at the end
  failover within 10s           in every run in which a failover is due: an ODOWN, or an attempt
  p99 downtime within 15s       99 % of the runs; also of failover, lostWrites, failovers
  '{ event: { name: +tilt, happens: false } }'    or any other entry of a scenario's expect

--faults takes crash (kill-master, kill, power-off), partition (isolate, cut, cut-one-way), operator (what
operators type: FAILOVER, SHUTDOWN, SENTINEL RESET ...), and each kind by its name; a wrong name lists them.

Examples:
  sentinelsim test examples/redis-ha
  sentinelsim test . --require "downtime within 15s" --require "lostWrites atMost 200"
  sentinelsim test . --max-faults 3 --time 60s             several faults at once
  sentinelsim test . --property no-lost-write              the smallest way to lose a write
  sentinelsim test scenario.yaml --faults none             the scenario as it is, seed after seed

Exit status: 0 it survives, within all limits; 1 it does not; 2 bad input; 70 an error of sentinelsim
itself; 130 interrupted.`;

/** Parses a positive duration into milliseconds. */
export function parseTimeLimitMs(text: string): number {
  const us = parseDuration(text);
  if (us === null || us <= 0) {
    throw new InvalidArgumentError(
      us === null ? `${describeInvalidDuration(text)}.` : 'Expected more than zero.',
    );
  }
  return us / 1000;
}

export function registerTest(program: Command, accept: (request: TestRequest) => void): void {
  addClientOption(addDeploymentOptions(program.command('test')))
    .description('what does this deployment survive? every single fault, and what comes of it')
    .argument('[target]', 'a deployment or a scenario file')
    .option(
      '--require <text>',
      'a limit of yours, such as "downtime within 15s" (repeatable)',
      collectRepeated,
    )
    .option('--faults <kinds>', 'random ones: crash, pause, partition, ... joined by commas; or none')
    .option('--max-faults <n>', 'up to so many random faults in a run', integerParser(1, MAX_FAULTS))
    .option(
      '--runs <n>',
      'number of runs, with consecutive seeds (default: 200, or what --time allows)',
      parseRunCount,
    )
    .option('--time <duration>', 'begin no new run after this, such as 60s', parseTimeLimitMs)
    .option('--seed <n>', 'seed of the first run', parseFirstSeed, 1)
    .option(
      '--workers <n>',
      'processes (default: one a core); they change nothing in the result',
      integerParser(1, MAX_WORKERS),
    )
    .option('--laws', 'test the laws of Sentinel itself, that is, this simulator')
    .option(
      '--property <name>',
      'only this law, even one that Sentinel does not hold (repeatable)',
      collectRepeated,
    )
    .option('--about', 'say what the law of --property means, and play nothing')
    .option('--json', 'print one JSON document and nothing else')
    .option('--lab', 'then show the runs that were found in the browser')
    .option('--junit <file>', 'also write a JUnit report')
    .option('--out <folder>', 'folder for the runs to look at', 'found')
    .option('--quiet', 'print only what is falsified')
    .option('--no-color', 'plain text (as NO_COLOR does)')
    .addHelpText('after', EXAMPLES)
    .action((target: string | undefined, options: Partial<TestRequest>) => {
      const { about, property = [], require = [] } = options;
      const conflict = labOptionConflict(options);
      if (conflict !== null) throw new UsageError(`error: ${conflict}`);
      if (about && property.length === 0) throw new UsageError('error: --about needs a --property');
      const targetOptions = about
        ? { ...options, target: '' }
        : withTarget(target, options, 'sentinelsim test --help');
      accept({ ...targetOptions, command: 'test', property, require } as TestRequest);
    });
}
