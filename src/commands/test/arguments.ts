/** The argument specification of `sentinelsim test`. */

import { type Command, Option } from 'commander';
import type { FailOnOption } from '../../cli/exitStatus.ts';
import {
  addClientOption,
  addDeploymentOptions,
  addVerboseOption,
  collectRepeated,
  failOnOption,
  labOptionConflict,
  type VerboseOption,
  withTarget,
} from '../../cli/options/deploymentOptions.ts';
import { FAULT_HELP, settingsHelp, TARGETS_HELP, THRESHOLD_HELP } from '../../cli/options/helpTopics.ts';
import {
  integerParser,
  parseFirstSeed,
  parseRunCount,
  parseTimeLimitMs,
} from '../../cli/options/integerOptions.ts';
import { addQuestionOptions } from '../../cli/options/questionOptions.ts';
import type { TestSettings } from '../../cli/testPlan.ts';
import { UsageError } from '../../cli/usageError.ts';
import type { LoadOptions } from '../../domain/deployment/loadOptions.ts';
import { DEFAULT_RUN_FOLDER } from '../../input/scenarioWriter/runFolder.ts';
import { LIMITS } from '../../util/limits.ts';

export interface TestRequest extends LoadOptions, FailOnOption, TestSettings, VerboseOption {
  readonly command: 'test';
  readonly target: string;
  /** Only describe the properties named by `--property`; run nothing. */
  readonly about?: true;
  readonly json?: true;
  /** Open the counterexamples and worst runs in the lab afterwards. */
  readonly lab?: true;
  readonly junit?: string;
  /** Output folder for counterexamples. */
  readonly out: string;
  readonly watch?: true;
  /** The deployment or git revision to compare with. */
  readonly baseline?: string;
  readonly accept?: readonly string[];
  readonly md?: true;
  readonly quiet?: true;
  /** False when `--no-color` was given. */
  readonly color: boolean;
}

const EXAMPLES = `
By default each run injects one fault, with each promotable server as the master: a node crashes,
restarts, pauses or shuts down, a host or site is down or partitioned, or SENTINEL FAILOVER is sent.
Pods also get deletions, drains and rolling updates. The test fails if no failover happens, writes
stay down, earlier data is lost, the cluster does not recover, or a threshold is exceeded.

With --fault, it tests only that fault, with 200 seeds. On a scenario, the fault joins the timeline.
--faults is another option: it injects random faults of the kinds crash, pause, partition or
operator, or of single kinds. An unknown name lists them all.

${THRESHOLD_HELP}
  p99 downtime within 15s    in 99 % of the runs; also for failover, lostWrites and failovers
  survives restarts          of all nodes, also after a failover; otherwise only a warning
  survives the next crash    of the master, after each run

${FAULT_HELP}

${TARGETS_HELP}

${settingsHelp()}

Examples:
  sentinelsim test example:basic --change sentinels=5 --change quorum=3 --change sites=2
  sentinelsim test . --require "downtime within 15s" --require "lostWrites atMost 200"
  sentinelsim test . --fault "down host-1"          only this fault, with many seeds
  sentinelsim test . --baseline origin/main         fail only on what has become worse
  sentinelsim test . --client ioredis               with your client library
  sentinelsim test . --max-faults 3 --time 60s      several random faults in each run
  sentinelsim test . --property no-lost-write       the smallest scenario that loses a write
  sentinelsim test scenario.yaml --faults none      the scenario as written, with many seeds

Exit status: 0 PASS; 1 WARN, FAIL or INCONCLUSIVE; 2 invalid input; 70 internal error.`;

export function registerTest(program: Command, accept: (request: TestRequest) => void): void {
  addVerboseOption(
    addClientOption(addQuestionOptions(addDeploymentOptions(program.command('test')))),
    'every check and every failure in full',
  )
    .description('Inject faults one at a time and fail on a threshold (for CI)')
    .argument('[target]', 'a deployment, the redis:// URL of a Sentinel, or a scenario file')
    .option('--faults <kinds>', 'inject random faults of these comma-separated kinds, or none')
    .option(
      '--max-faults <n>',
      'inject up to this many random faults in each run',
      integerParser(1, LIMITS.faultsPerRun),
    )
    .option('--runs <n>', 'number of runs (default: enough to try each fault; otherwise 200)', parseRunCount)
    .option('--time <duration>', 'start no new run after this time, such as 60s', parseTimeLimitMs)
    .option('--seed <n>', 'seed of the first run', parseFirstSeed, 1)
    .option(
      '--workers <n>',
      'worker processes; the result is the same (default: one per core)',
      integerParser(1, LIMITS.workers),
    )
    .option('--all-properties', 'check the protocol properties, which tests the simulator itself')
    .option('--property <name>', 'check only this protocol property (repeatable)', collectRepeated)
    .option('--about', 'describe the --property instead of checking it')
    .addOption(
      new Option(
        '--watch',
        'test again when an input file changes, and show how the figures moved',
      ).conflicts('lab'),
    )
    .addOption(
      new Option(
        '--baseline <path>',
        'fail only on what is worse than in this deployment or git revision',
      ).conflicts(['watch', 'lab']),
    )
    .option('--accept <id>', 'with --baseline, accept the one change that has this id', collectRepeated)
    .addOption(new Option('--md', 'with --baseline, print Markdown for a pull request').conflicts('json'))
    .option('--json', 'print the result as JSON')
    .option('--lab', 'then open the failing and worst runs in the browser')
    .option('--junit <file>', 'also write a JUnit report')
    .option('--out <folder>', 'folder for the failing and worst runs', DEFAULT_RUN_FOLDER)
    .option('--quiet', 'print only failures')
    .addOption(failOnOption())
    .option('--no-color', 'disable colour (same as NO_COLOR)')
    .addHelpText('after', EXAMPLES)
    .action((target: string | undefined, options: Partial<TestRequest>) => {
      const { about, property = [], require = [] } = options;
      const conflict = labOptionConflict(options);
      if (conflict !== null) throw new UsageError(`error: ${conflict}`);
      if (about && property.length === 0) throw new UsageError('error: --about needs a --property');
      if ((options.md || options.accept) && options.baseline === undefined)
        throw new UsageError(`error: --${options.md ? 'md' : 'accept'} needs a --baseline`);
      const targetOptions = about
        ? { ...options, target: '' }
        : withTarget(target, options, 'sentinelsim test --help');
      accept({
        ...targetOptions,
        command: 'test',
        property,
        require,
      } as TestRequest);
    });
}
