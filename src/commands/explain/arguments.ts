/** The argument specification of `sentinelsim explain`. */

import type { Command } from 'commander';
import type { FailOnOption } from '../../cli/exitStatus.ts';
import {
  addClientOption,
  addDeploymentOptions,
  addVerboseOption,
  type ClientOption,
  failOnOption,
  labOptionConflict,
  type VerboseOption,
} from '../../cli/options/deploymentOptions.ts';
import { parseFirstSeed } from '../../cli/options/integerOptions.ts';
import { addQuestionOptions, type RequireOption } from '../../cli/options/questionOptions.ts';
import { UsageError } from '../../cli/usageError.ts';
import type { LoadOptions } from '../../domain/deployment/loadOptions.ts';
import { addLogOptions, type LogOptions } from './logOptions.ts';

export interface ExplainRequest
  extends FailOnOption,
    LoadOptions,
    LogOptions,
    ClientOption,
    RequireOption,
    VerboseOption {
  readonly command: 'explain';
  /** A run result, a scenario, a deployment, a log, a folder of logs or `-`. Absent with `--glossary`. */
  readonly target?: string;
  /** Further logs, or folders of logs. */
  readonly moreTargets?: readonly string[];
  readonly seed?: number;
  readonly json?: true;
  /** Open the run in the lab afterwards. */
  readonly lab?: true;
  /** A rule ID or a word to look up, or true for all events. */
  readonly glossary?: string | true;
  /** False when `--no-color` was given. */
  readonly color: boolean;
}

const EXAMPLES = `
Examples:
  sentinelsim explain sentinel.log redis.log    a timeline, known errors and the next command
  kubectl logs redis-0 | sentinelsim explain -  the same for standard input
  sentinelsim explain example:basic             where the time of the failover went
  sentinelsim explain scenario.yaml --seed 7    what happened in the run with this seed, and why
  sentinelsim explain . --fault "down host-1" --require "downtime within 5s"
                                                why the run meets or misses the threshold
  sentinelsim explain . --client ioredis        a crash of the master, with your client library
  sentinelsim explain real.json                 what happened in a recording or an imported log
  sentinelsim explain --glossary S-SDOWN-2      one protocol rule (S-SDOWN lists the whole group)
  sentinelsim explain --glossary odown          the events that mention ODOWN

sentinelsim run --help lists the built-in targets, the settings, the faults and the thresholds.

Exit status: 0 success, 1 a threshold of --require is missed or cannot be judged, 2 invalid input,
70 internal error.`;

export function registerExplain(program: Command, accept: (request: ExplainRequest) => void): void {
  const command = addLogOptions(
    addClientOption(addQuestionOptions(addDeploymentOptions(program.command('explain')))),
  );
  addVerboseOption(command, 'every step of every finding')
    .description('Show a timeline, known errors and what to run next')
    .argument(
      '[target...]',
      'logs, redis-cli output, application errors, config files, a snapshot, a deployment, - for standard input; or one scenario or run result',
    )
    .option('--seed <n>', 'seed to simulate (default: 1), or to select from a file of runs', parseFirstSeed)
    .option('--json', 'print the result as JSON')
    .option('--lab', 'also open the run in the browser lab')
    .option('--glossary [word]', 'look up a rule ID or an event (default: list all events)')
    .addOption(failOnOption())
    .option('--no-color', 'disable colour (same as NO_COLOR)')
    .addHelpText('after', EXAMPLES)
    .action(([target, ...moreTargets]: string[], options: Omit<ExplainRequest, 'command' | 'target'>) => {
      const conflict = targetError(target, options.glossary) ?? labOptionConflict(options);
      if (conflict !== null) throw new UsageError(`error: ${conflict}\nSee sentinelsim explain --help.`);
      if (options.client && (options.lab || options.glossary))
        throw new UsageError(
          'error: --client cannot be combined with --lab or --glossary.\nFix: Leave out one of them.',
        );
      accept({
        command: 'explain',
        ...(target === undefined ? {} : { target }),
        ...(moreTargets.length === 0 ? {} : { moreTargets }),
        ...options,
      });
    });
}

function targetError(target: string | undefined, glossary: string | true | undefined): string | null {
  if (target === undefined && glossary === undefined)
    return 'nothing to explain. Name a deployment, a scenario, a run result or logs';
  return target === undefined || glossary === undefined
    ? null
    : '--glossary cannot be combined with a target';
}
