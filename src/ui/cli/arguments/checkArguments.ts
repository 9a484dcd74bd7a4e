/** The argument specification of `sentinelsim check`. */
import { type Command, Option } from 'commander';
import type { LoadOptions } from '../../../domain/deployment/loadOptions.ts';
import { UsageError } from '../usageError.ts';
import { addDeploymentOptions, withTarget } from './deploymentOptions.ts';

export const FORMATS = ['text', 'json', 'sarif', 'github', 'junit'] as const;
export const FAIL_ON = ['error', 'warning', 'note', 'never'] as const;

export interface CheckRequest extends LoadOptions {
  readonly command: 'check';
  readonly target: string;
  readonly format: (typeof FORMATS)[number];
  /** Lowest severity that makes the exit status 1. */
  readonly failOn: (typeof FAIL_ON)[number];
  /** Print findings of severity `note` in full. */
  readonly notes?: true;
  readonly fix?: true;
  readonly yes?: true;
  readonly watch?: true;
  /** Folder in which to save the simulated scenarios behind the findings. */
  readonly save?: string;
  /** False when `--no-color` was given. */
  readonly color: boolean;
}

const EXAMPLES = `
Examples:
  sentinelsim check .                              what will hurt, the worst first
  sentinelsim check docker-compose.yml --fix       shows lines that mend it, and writes them after a yes
  sentinelsim check . --fail-on error              for a hook that stops only what does not work at all
  sentinelsim check . --format sarif > check.sarif

What is meant to be so is allowed in the compose file, x-sentinelsim: { allow: [one-machine] }, or by a
comment on the line or above it: # sentinelsim: allow no-write-fence, it is a cache

Exit status: 0 nothing or only notes; 1 something hurts; 2 bad input; 70 an error of sentinelsim itself.`;

interface CheckOptions extends Partial<Omit<CheckRequest, 'command'>> {
  readonly json?: true;
}

export function registerCheck(program: Command, accept: (request: CheckRequest) => void): void {
  addDeploymentOptions(program.command('check'))
    .description('what will hurt in an outage, found by reading the files of a deployment, and the mend')
    .argument('[target]', 'a docker-compose file, a folder with one, or a folder of configuration files')
    .option('--notes', 'tell notes in full, too')
    .option('--fix', 'show the lines that would mend it, and write them after a yes')
    .option('--yes', 'with --fix: write them without a question')
    .option('--save <folder>', 'write the runs behind the figures there, as scenarios to play again')
    .option('--watch', 'again whenever a file is saved')
    .option('--json', 'print one JSON document and nothing else')
    .addOption(new Option('--format <format>', 'how to print it').choices(FORMATS).default('text'))
    .addOption(
      new Option('--fail-on <severity>', 'what makes the exit status 1').choices(FAIL_ON).default('warning'),
    )
    .option('--no-color', 'plain text (as NO_COLOR does)')
    .addHelpText('after', EXAMPLES)
    .action((target: string | undefined, { json, ...options }: CheckOptions) => {
      const format = json ? 'json' : options.format;
      if (options.fix && format !== 'text')
        throw new UsageError('error: --fix talks to people: leave out --format and --json');
      if (options.change !== undefined)
        throw new UsageError(
          'error: --change: check reads the files as they are; sentinelsim run shows what a value would do',
        );
      if (options.yes && !options.fix) throw new UsageError('error: --yes is for --fix');
      if (options.watch && options.fix) throw new UsageError('error: --fix and --watch exclude each other');
      accept({
        ...withTarget(target, options, 'sentinelsim check --help'),
        command: 'check',
        format,
      } as CheckRequest);
    });
}
