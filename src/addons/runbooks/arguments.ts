/** The argument specification of `sentinelsim rehearse`. */

import type { Command } from 'commander';
import type { FailOnOption } from '../../cli/exitStatus.ts';
import {
  addDeploymentOptions,
  addVerboseOption,
  failOnOption,
  type VerboseOption,
} from '../../cli/options/deploymentOptions.ts';
import { parseFirstSeed } from '../../cli/options/integerOptions.ts';
import { type WithSecretsOption, withSecretsOption } from '../../cli/options/withSecretsOption.ts';
import type { LoadOptions } from '../../domain/deployment/loadOptions.ts';

export interface RehearseRequest extends FailOnOption, LoadOptions, VerboseOption, WithSecretsOption {
  readonly command: 'rehearse';
  /** The runbook (Markdown) or shell script to rehearse. */
  readonly target: string;
  /** Arguments for the script: everything after `--`. */
  readonly given: readonly string[];
  /** By default, it is searched for from the target's folder. */
  readonly deployment?: string;
  readonly seed: number;
  readonly json?: true;
  readonly md?: true;
  /** Output file for the HTML report. */
  readonly html?: string;
  readonly quiet?: true;
  readonly color: boolean;
}

const EXAMPLES = `
Runs the docker, docker compose, redis-cli and shell commands of the document in a simulation.
They do not touch your containers, files or network.

Examples:
  sentinelsim rehearse RUNBOOK.md                    find the deployment near the document
  sentinelsim rehearse docs/redis.md compose.yaml    use another deployment
  sentinelsim rehearse test-failover.sh              run a script
  sentinelsim rehearse failover.sh . -- redis-1      pass arguments to a script
  sentinelsim rehearse RUNBOOK.md --md --with-secrets
                                                     print the document with the results added

Exit status: 0 PASS; 1 WARN or FAIL; 2 invalid input, or nothing could be judged.`;

export function registerRehearse(
  program: Command,
  accept: (request: RehearseRequest) => void,
  given: readonly string[],
): void {
  addVerboseOption(addDeploymentOptions(program.command('rehearse')), 'every step and checklist item')
    .description('Test a runbook or script against a simulated cluster')
    .argument('<document>', 'a Markdown runbook, a shell script or a Makefile')
    .argument('[deployment]', 'a Compose file, manifests or a folder (default: found near the document)')
    .option('--seed <n>', 'random seed', parseFirstSeed, 1)
    .option('--json', 'print the result as JSON')
    .option('--md', 'print the result as Markdown')
    .option('--html <file>', 'also write an HTML report')
    .addOption(withSecretsOption('--md and --html'))
    .option('--quiet', 'print only the verdict and the failed steps')
    .addOption(failOnOption())
    .option('--no-color', 'disable colour (same as NO_COLOR)')
    .addHelpText('after', EXAMPLES)
    .action(
      (
        target: string,
        deployment: string | undefined,
        options: Omit<RehearseRequest, 'command' | 'target' | 'given'>,
      ) => {
        accept({
          command: 'rehearse',
          target,
          given,
          ...(deployment === undefined ? {} : { deployment }),
          ...options,
        });
      },
    );
}
