/** The argument specification of `sentinelsim rehearse`. */
import type { Command } from 'commander';
import type { LoadOptions } from '../../../domain/deployment/loadOptions.ts';
import { addDeploymentOptions } from './deploymentOptions.ts';
import { parseFirstSeed } from './integerOptions.ts';

export interface RehearseRequest extends LoadOptions {
  readonly command: 'rehearse';
  /** The runbook (Markdown) or shell script to rehearse. */
  readonly target: string;
  /** Arguments for the script: everything after `--`. */
  readonly given: readonly string[];
  /** Defaults to the deployment in the target's folder. */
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
It types what the document says into a simulated cluster: docker, docker compose, redis-cli, and the shell around them.
Nothing real is run, and no file is written.

Examples:
  sentinelsim rehearse RUNBOOK.md                    on the deployment in the document's folder
  sentinelsim rehearse docs/redis.md compose.yaml    on another one
  sentinelsim rehearse test-failover.sh              a script
  sentinelsim rehearse failover.sh . -- redis-1      a script that is called with arguments
  sentinelsim rehearse RUNBOOK.md --md               the document again, with its boxes ticked

Exit status: 0 every step does what the document says, 1 one does not, 2 bad input.`;

/**
 * Splits the arguments of `rehearse` at `--` into those for sentinelsim (`own`) and those for the script
 * (`given`).
 */
export function splitScriptArguments(args: readonly string[]): {
  readonly own: readonly string[];
  readonly given: readonly string[];
} {
  const at = args[0] === 'rehearse' ? args.indexOf('--') : -1;
  return at < 0 ? { own: args, given: [] } : { own: args.slice(0, at), given: args.slice(at + 1) };
}

export function registerRehearse(
  program: Command,
  given: readonly string[],
  accept: (request: RehearseRequest) => void,
): void {
  addDeploymentOptions(program.command('rehearse'))
    .description('type a runbook or a script into a simulated cluster: does each step do what it says?')
    .argument('<document>', 'a document in Markdown, or a shell script')
    .argument('[deployment]', "a docker-compose file, or a folder (default: the document's folder)")
    .option('--seed <n>', 'other luck', parseFirstSeed, 1)
    .option('--json', 'print one JSON document and nothing else')
    .option('--md', 'print the document with its boxes ticked, and what happens under each step')
    .option('--html <file>', 'write the same as a page')
    .option('--quiet', 'print only the steps that do not do what the document says')
    .option('--no-color', 'plain text (as NO_COLOR does)')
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
