/** The argument specification of `sentinelsim explore`. */
import { type Command, InvalidArgumentError, Option } from 'commander';
import { parseQueueAddress, type QueueAddress } from '../../../analysis/study/queue/address.ts';
import type { Shard } from '../../../analysis/study/shards.ts';
import type { LoadOptions } from '../../../domain/deployment/loadOptions.ts';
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
import { parseTimeLimitMs } from './testArguments.ts';

export interface ExploreRequest extends LoadOptions, ClientOption {
  readonly command: 'explore';
  /** Deployments, or one study file. */
  readonly targets: readonly string[];
  readonly vary: readonly string[];
  readonly require: readonly string[];
  /** Fault rates: the name of a preset, or a file. */
  readonly faults?: string;
  /** Maximum number of runs per variant. */
  readonly runs: number;
  /** Time limit in ms, after which no new round of runs starts. */
  readonly for?: number;
  readonly seed: number;
  readonly workers?: number;
  /** Address of a job queue whose remote workers run the study. */
  readonly on?: QueueAddress;
  readonly shard?: Shard;
  /** Result files to merge, each written by one `--shard` invocation. */
  readonly from?: readonly string[];
  readonly json?: true;
  readonly csv?: true;
  readonly md?: true;
  /** Output file for the HTML report. */
  readonly html?: string;
  readonly lab?: true;
  /** URL of a hosted lab page that the report links to. */
  readonly labSite?: string;
  /** Output folder for the results and the worst runs. */
  readonly out: string;
  readonly quiet?: true;
  readonly color: boolean;
}

const MAX_WORKERS = 256;
export const parseWorkers = integerParser(1, MAX_WORKERS);
export const DEFAULT_RUNS = 1000;

const MAX_SHARDS = 10_000;

function parseShard(text: string): Shard {
  const [part = 0, of = 0] = /^\d+\/\d+$/.test(text) ? text.split('/').map(Number) : [];
  if (part < 1 || of < part || of > MAX_SHARDS)
    throw new InvalidArgumentError('Expected 1/8 to 8/8 for eight parts.');
  return { part, of };
}

export function parseQueueOption(text: string): QueueAddress {
  const address = parseQueueAddress(text);
  if (address === null)
    throw new InvalidArgumentError('Expected redis://host:6379 or sentinel://host1,host2/mymaster.');
  return address;
}

/**
 * Validates the lab URL and strips its fragment. Links put the run in the fragment, which is never sent to a
 * server.
 */
function parseLabUrl(text: string): string {
  if (!/^(https?|file):/.test(text) || !URL.canParse(text))
    throw new InvalidArgumentError('Expected an address, such as https://example.org/lab/index.html.');
  return text.replace(/#.*$/, '');
}

const EXAMPLES = `
It plays what happens to a cluster in a year: crashes, reboots, stalls, cuts, upgrades, each with its rate.
All variants meet the same faults with the same luck. --faults lists the rates in force for another system:
cloud-vm (the default), kubernetes, own-metal, or a file of yours: { preset: cloud-vm, stall: 200 }.

--vary takes every directive of redis.conf and sentinel.conf, options of your client library, and
  replicas, sentinels, machines (over how many all nodes are spread), quorum, latency, client

--require says what must hold when the master dies, or in a year:
  p99 downtime within 10s           lostWrites atMost 0
  downtime within 10m a year        needless failovers atMost 2 a year

Examples:
  sentinelsim explore .                                       what is worth trying in this deployment
  sentinelsim explore . --vary down-after-milliseconds=1s,5s --require "p99 downtime within 10s"
  sentinelsim explore . --vary sentinels=3,5 --vary machines=2,3 --client ioredis
  sentinelsim explore before/ after/ --md                     a comment for a pull request
  sentinelsim explore . --html report.html                    a page to hand on, or to print
  sentinelsim explore study.yaml                              all of it in a file

On more machines: --on redis://host, with "sentinelsim worker redis://host" on each of them.
In a CI matrix: --shard 1/8 to 8/8, and --from where their files are together.

A study that was stopped goes on where it was when the same command is given again.

Exit status: 0 there is a variant to take; 1 none meets what is required; 2 bad input; 130 interrupted.`;

export function registerExplore(program: Command, accept: (request: ExploreRequest) => void): void {
  addClientOption(addDeploymentOptions(program.command('explore')))
    .description('which configuration should I run? what each costs in a year, and which one to take')
    .argument('[targets...]', 'a deployment, several to compare, or a study file')
    .option(
      '--vary <name=values>',
      'what to try: down-after-milliseconds=1s,5s (repeatable)',
      collectRepeated,
    )
    .option('--require <text>', 'what must hold: "p99 downtime within 10s" (repeatable)', collectRepeated)
    .option('--faults <preset|file>', 'what happens in a year, and how often')
    .option(
      '--runs <n>',
      'runs of each variant; the first round, some hundreds, is always played',
      parseRunCount,
      DEFAULT_RUNS,
    )
    .option('--for <duration>', 'begin no new round of runs after this, such as 60s', parseTimeLimitMs)
    .option('--seed <n>', 'other luck', parseFirstSeed, 1)
    .option(
      '--workers <n>',
      'processes (default: one a core); they change nothing in the result',
      parseWorkers,
    )
    .option('--on <address>', 'have the workers at this Redis play it: redis://host', parseQueueOption)
    .addOption(
      new Option('--shard <part>', 'play part 2/8 of all runs, to be put together by --from')
        .argParser(parseShard)
        .conflicts(['from', 'for']),
    )
    .addOption(
      new Option('--from <files...>', 'put these parts together, and play what is missing').conflicts('for'),
    )
    .option('--json', 'print one JSON document and nothing else')
    .option('--csv', 'print a line for each variant and figure')
    .option('--md', 'print a table for a comment on a pull request')
    .option('--html <file>', 'write a report for people as well: one file, for browsers and paper')
    .option('--lab', 'then show the worst run of each variant in the browser')
    .option(
      '--lab-site <url>',
      'have links of the report lead to this lab (npm run build:lab), not to the one within',
      parseLabUrl,
    )
    .option('--out <folder>', 'folder for results and the runs to look at', 'found')
    .option('--quiet', 'print only the answer, without notes')
    .option('--no-color', 'plain text (as NO_COLOR does)')
    .addHelpText('after', EXAMPLES)
    .action((positionals: readonly string[], options: Partial<ExploreRequest>) => {
      const { vary = [], require = [] } = options;
      const conflict = labOptionConflict(options);
      if (conflict !== null) throw new UsageError(`error: ${conflict}`);
      const { target, ...otherOptions } = withTarget(positionals[0], options, 'sentinelsim explore --help');
      const targets = [target, ...positionals.slice(1)];
      accept({ ...otherOptions, command: 'explore', targets, vary, require } as ExploreRequest);
    });
}
