/** The argument specification of `sentinelsim explore`. */

import { type Command, InvalidArgumentError, Option } from 'commander';
import type { FailOnOption } from '../../cli/exitStatus.ts';
import {
  addClientOption,
  addDeploymentOptions,
  addVerboseOption,
  type ClientOption,
  collectRepeated,
  failOnOption,
  labOptionConflict,
  type VerboseOption,
  withTarget,
} from '../../cli/options/deploymentOptions.ts';
import { settingsHelp, TARGETS_HELP } from '../../cli/options/helpTopics.ts';
import {
  integerParser,
  parseFirstSeed,
  parseRunCount,
  parseTimeLimitMs,
} from '../../cli/options/integerOptions.ts';
import { addQuestionOptions } from '../../cli/options/questionOptions.ts';
import { type WithSecretsOption, withSecretsOption } from '../../cli/options/withSecretsOption.ts';
import { UsageError } from '../../cli/usageError.ts';
import type { LoadOptions } from '../../domain/deployment/loadOptions.ts';
import { LIMITS } from '../../util/limits.ts';
import { parseQueueAddress, type QueueAddress } from './queue/address.ts';
import type { Shard } from './yearly/shards.ts';

export const DEFAULT_OUT = 'found';

export interface ExploreRequest
  extends FailOnOption,
    LoadOptions,
    ClientOption,
    VerboseOption,
    WithSecretsOption {
  readonly command: 'explore';
  /** Deployments, or one study file. */
  readonly targets: readonly string[];
  readonly vary: readonly string[];
  readonly require: readonly string[];
  /** Fault rates: the name of a preset, or a file. */
  readonly faults?: string;
  /** Maximum number of runs per variant. */
  readonly runs: number;
  readonly hasOwnRuns?: true;
  /** Time limit in ms, after which no new round of runs starts. */
  readonly time?: number;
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

export const parseWorkers = integerParser(1, LIMITS.workers);
const DEFAULT_RUNS = 1000;

function parseShard(text: string): Shard {
  const [part = 0, of = 0] = /^\d+\/\d+$/.test(text) ? text.split('/').map(Number) : [];
  if (part < 1 || of < part || of > LIMITS.shards)
    throw new InvalidArgumentError(`Expected PART/TOTAL, such as 2/8, with at most ${LIMITS.shards} parts.`);
  return { part, of };
}

export function parseQueueOption(text: string): QueueAddress {
  const address = parseQueueAddress(text);
  if (address === null)
    throw new InvalidArgumentError(
      'Expected redis://host:6379 or sentinel://host1,host2/mymaster, with ports from 1 to 65535.',
    );
  return address;
}

/**
 * Validates the lab URL and strips its fragment. Links put the run in the fragment, which is never sent to a
 * server.
 */
function parseLabUrl(text: string): string {
  if (!/^(https?|file):/.test(text) || !URL.canParse(text))
    throw new InvalidArgumentError('Expected a URL, such as https://example.org/lab/index.html.');
  return text.replace(/#.*$/, '');
}

const EXAMPLES = `
Measures one crash, pause and partition of the master for the current configuration and each
variant, then a year of faults at assumed rates. Without --require, it recommends a variant only if
yearly write downtime, lost writes and false failovers are no worse. Otherwise it shows trade-offs.
It never recommends a variant that test fails with the same thresholds.

--fault, written as for run, or a scenario's timeline replaces the year. A range in --vary finds the
values that meet the thresholds, under those faults or else the single faults of test. --runs is
then the number of seeds (default: 40 for a variant, 300 for a limit, or 3 whole tests).

With thresholds that are not yearly, and no --vary or --fault, it finds a small set of changes
that meets them all, and confirms it with a whole test.

${TARGETS_HELP}

${settingsHelp('--vary and --change')}
Several --client options are compared like --vary client=A,B.

With a year, --require sets a threshold for a master crash and the faults of test, or for the year:
  p99 downtime within 10s           lostWrites atMost 0
  downtime within 10m a year        false failovers atMost 2 a year

--faults takes cloud-vm (default), kubernetes, own-metal, or a YAML file such as
  { preset: cloud-vm, pause: 200 }
For pods the default is kubernetes, and every preset adds deletions, late replacements and drains.

Examples:
  sentinelsim explore .                          vary the settings most likely to matter
  sentinelsim explore . --require "downtime within 25s"
  sentinelsim explore . --fault "pause @master for 1s..60s" --require "no failover"
  sentinelsim explore . --vary down-after-milliseconds=1s,5s --require "p99 downtime within 10s"
  sentinelsim explore example:basic --vary sentinels=3,5 --vary sites=2,3 --client ioredis
  sentinelsim explore . --vary min-replicas-max-lag=1..30 --require "lostWrites atMost 100"
  sentinelsim explore . --vary quorum=2,3 --fault "down host-1"
  sentinelsim explore before/ after/ --md        compare two deployments for a pull request
  sentinelsim explore study.yaml                 read the options from a study file

To resume an interrupted year, repeat the command.

Exit status: 0 a result, including a trade-off; 1 WARN, FAIL, INCONCLUSIVE or no result;
2 invalid input; 130 interrupted.`;

export function registerExplore(program: Command, accept: (request: ExploreRequest) => void): void {
  addVerboseOption(
    addClientOption(addQuestionOptions(addDeploymentOptions(program.command('explore')))),
    'all variants, margins, sensitivity and worst runs',
  )
    .description('Find settings for a goal or their limits, or compare them')
    .argument(
      '[targets...]',
      'a deployment or redis:// URL, several to compare with the first, or a study file',
    )
    .option(
      '--vary <name=values>',
      'a list such as quorum=1,2, or a range such as quorum=1..5 (repeatable)',
      collectRepeated,
    )
    .option('--faults <preset|file>', 'the faults of a year and their rates')
    .option(
      '--runs <n>',
      'run limit per variant; the first batch of a few hundred always runs',
      parseRunCount,
      DEFAULT_RUNS,
    )
    .option('--time <duration>', 'start no new batch of runs after this time, such as 60s', parseTimeLimitMs)
    .option('--seed <n>', 'random seed', parseFirstSeed, 1)
    .option('--workers <n>', 'number of processes (default: one per core)', parseWorkers)
    .option('--on <address>', 'run on the workers of this queue, such as redis://host', parseQueueOption)
    .addOption(withSecretsOption('the jobs of --on and the runs of --html'))
    .addOption(
      new Option('--shard <part>', 'run one part of the study, such as 2/8; --from merges the parts')
        .argParser(parseShard)
        .conflicts(['from', 'time']),
    )
    .addOption(
      new Option('--from <files...>', 'merge the results of --shard, and run what is missing').conflicts(
        'time',
      ),
    )
    .option('--json', 'print the result as JSON')
    .option('--csv', 'print one CSV line per variant and figure')
    .option('--md', 'print Markdown for a pull request comment')
    .option('--html <file>', 'also write a self-contained HTML report')
    .option('--lab', 'open the worst run of each variant in the browser')
    .option(
      '--lab-site <url>',
      'link the HTML report to this hosted lab instead of embedding one',
      parseLabUrl,
    )
    .option('--out <folder>', 'folder for cached results and worst runs', DEFAULT_OUT)
    .option('--quiet', 'omit configuration warnings')
    .addOption(failOnOption())
    .option('--no-color', 'disable colour (same as NO_COLOR)')
    .addHelpText('after', EXAMPLES)
    .action((positionals: readonly string[], options: Partial<ExploreRequest>, command: Command) => {
      const { vary = [], require = [] } = options;
      const conflict = labOptionConflict(options);
      if (conflict !== null) throw new UsageError(`error: ${conflict}`);
      const { target, ...otherOptions } = withTarget(positionals[0], options, 'sentinelsim explore --help');
      const targets = [target, ...positionals.slice(1)];
      const hasOwnRuns = command.getOptionValueSource('runs') !== 'default';
      accept({
        ...otherOptions,
        ...(hasOwnRuns && { hasOwnRuns }),
        command: 'explore',
        targets,
        vary,
        require,
      } as ExploreRequest);
    });
}
