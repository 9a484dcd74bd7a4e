/** The arguments of `sentinelsim run`. */

import { type Command, Option } from 'commander';
import type { FailOnOption } from '../../cli/exitStatus.ts';
import {
  addClientOption,
  addDeploymentOptions,
  addVerboseOption,
  type ClientOption,
  failOnOption,
  labOptionConflict,
  withTarget,
} from '../../cli/options/deploymentOptions.ts';
import { FAULT_HELP, settingsHelp, TARGETS_HELP, THRESHOLD_HELP } from '../../cli/options/helpTopics.ts';
import { integerParser, MAX_SEED, parseRunCount } from '../../cli/options/integerOptions.ts';
import { addQuestionOptions, type RequireOption } from '../../cli/options/questionOptions.ts';
import { type WithSecretsOption, withSecretsOption } from '../../cli/options/withSecretsOption.ts';
import { UsageError } from '../../cli/usageError.ts';
import type { LoadOptions } from '../../domain/deployment/loadOptions.ts';

/** The parsed arguments of `run`. As in all requests, options without a default are absent unless given. */
export interface RunRequest
  extends LoadOptions,
    FailOnOption,
    ClientOption,
    RequireOption,
    WithSecretsOption {
  readonly command: 'run';
  readonly target: string;
  readonly seed: number;
  /** Set if `--seed` is given, which overrides the seed of a scenario. */
  readonly hasSeed?: true;
  readonly runs: number;
  readonly json?: true;
  /** Output file, with one run result (JSON) per line. */
  readonly out?: string;
  readonly quiet?: true;
  readonly verbose?: true;
  /** Open the run in the lab afterwards. */
  readonly lab?: true;
  /** Print every message instead of the run report. */
  readonly trace?: 'messages';
  /** False when `--no-color` was given. */
  readonly color: boolean;
}

const EXAMPLES = `
For a deployment, run crashes each master, restarts it, and checks the eight steps of the built-in
failover test. For a scenario, it applies the timeline and checks the expectations.

${TARGETS_HELP}

${settingsHelp()}

${FAULT_HELP}

${THRESHOLD_HELP}

Examples:
  sentinelsim run example:basic --fault "crash @master for 1s" --change appendonly=no
  sentinelsim run example:basic --fault "crash sentinel-2" --fault "down host-1 at 10s"
  sentinelsim run example:basic --fault "down host-1" --require "downtime within 10s"
  sentinelsim run example:basic --change sites=2 --fault "partition site-1 for 60s"
  sentinelsim run . --client ioredis                   your deployment, with your client library
  sentinelsim run scenario.yaml --seed 7 --verbose     one scenario, with the grid of nodes
  sentinelsim run scenario.yaml --runs 200             the distribution over 200 seeds
  sentinelsim run scenario.yaml --json | jq .failovers

Exit status: 0 PASS, or a harmless run without expectations; 1 WARN, FAIL or INCONCLUSIVE;
2 invalid input; 70 internal error.`;

export function registerRun(program: Command, accept: (request: RunRequest) => void): void {
  addVerboseOption(
    addClientOption(addQuestionOptions(addDeploymentOptions(program.command('run')))),
    'the grid of nodes, the steps of explain and of the test, and all client libraries',
  )
    .description('Simulate a failover, or a fault of your choice, and show what happens')
    .argument('[target]', 'a deployment (Compose file, manifests, folder, redis:// URL) or a scenario')
    .option('--seed <n>', 'seed of the first run', integerParser(0, MAX_SEED), 1)
    .option('--runs <n>', 'number of runs, with consecutive seeds', parseRunCount, 1)
    .option('--json', 'print the result as JSON')
    .option('--out <file>', 'also write the run results to this file, one JSON line per run')
    .addOption(withSecretsOption('the run result'))
    .option('--quiet', 'print only failed checks')
    .option('--lab', 'then open the reported runs in the browser')
    .addOption(
      new Option('--trace <what>', 'print every network message instead of the report').choices(['messages']),
    )
    .addOption(failOnOption())
    .option('--no-color', 'disable colour (same as NO_COLOR)')
    .addHelpText('after', EXAMPLES)
    .action(
      (target: string | undefined, options: Omit<RunRequest, 'command' | 'target'>, command: Command) => {
        const { seed, runs, client = [], trace, lab } = options;
        const conflict = labOptionConflict(options);
        if (conflict !== null) throw new UsageError(`error: ${conflict}`);
        if (lab && trace !== undefined) throw new UsageError('error: --lab cannot be combined with --trace');
        if (trace !== undefined && (runs > 1 || options.json || options.quiet))
          throw new UsageError(
            'error: --trace prints one run as text and cannot be combined with --runs, --json or --quiet',
          );
        if (trace !== undefined && options.require !== undefined)
          throw new UsageError(
            'error: --trace judges nothing and cannot be combined with --require.\nFix: Leave out one of them. The same seed gives the same run.',
          );
        if (runs > 1 && client.length > 0 && (options.fault ?? options.require) === undefined)
          throw new UsageError(
            'error: --client cannot be combined with --runs.\nFix: To run a client library with many seeds, use sentinelsim test TARGET --client LIBRARY.',
          );
        if (seed > MAX_SEED - runs + 1)
          throw new UsageError(
            `error: --seed ${seed} is too large for ${runs} consecutive seeds; the maximum seed is ${MAX_SEED}`,
          );
        accept({
          command: 'run',
          ...withTarget(target, options, 'sentinelsim run --help'),
          ...(command.getOptionValueSource('seed') === 'cli' && { hasSeed: true }),
        });
      },
    );
}
