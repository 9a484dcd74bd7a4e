/** The argument specification of `sentinelsim check`. */

import { type Command, Option } from 'commander';
import {
  addDeploymentOptions,
  addVerboseOption,
  type VerboseOption,
  withTarget,
} from '../../cli/options/deploymentOptions.ts';
import { AliasOption } from '../../cli/options/helpOverview.ts';
import { UsageError } from '../../cli/usageError.ts';
import { hasChangedSettings } from '../../domain/deployment/changes/serverChange.ts';
import type { LoadOptions } from '../../domain/deployment/loadOptions.ts';

export const FORMATS = ['text', 'json', 'sarif', 'github', 'junit'] as const;
export const FAIL_ON = ['error', 'warning', 'note', 'never'] as const;

export interface CheckRequest extends LoadOptions, VerboseOption {
  readonly command: 'check';
  readonly target: string;
  readonly format: (typeof FORMATS)[number];
  /** Lowest severity that makes the exit status 1. */
  readonly failOn: (typeof FAIL_ON)[number];
  /** Print findings of severity `note` in full. */
  readonly notes?: true;
  readonly fix?: true;
  readonly unsafeFixes?: true;
  readonly errorsOnly?: true;
  readonly yes?: true;
  readonly watch?: true;
  /** Folder in which to save the simulated scenarios behind the findings. */
  readonly save?: string;
  /** False when `--no-color` was given. */
  readonly color: boolean;
}

const EXAMPLES = `
Examples:
  sentinelsim check .                     list the findings, most severe first
  sentinelsim check sentinel.conf         only the rules that this file settles
  sentinelsim check . --fix               show the fixes, and ask before writing them
  sentinelsim check . --fail-on error     fail only on errors, as in a commit hook
  sentinelsim check . --format sarif > check.sarif
  sentinelsim check example:basic --change sites=2   run --help lists the targets and settings

To suppress a rule, list it in the Compose file, or put a comment on or above the line:
  x-sentinelsim: { allow: [one-machine] }
  # sentinelsim: allow no-write-fence, this is a cache

Exit status: 0 PASS; 1 WARN, FAIL or INCONCLUSIVE; 2 invalid input; 70 internal error.`;

interface CheckFlags extends Partial<Omit<CheckRequest, 'command'>> {
  readonly json?: true;
}

export function registerCheck(program: Command, accept: (request: CheckRequest) => void): void {
  addVerboseOption(addDeploymentOptions(program.command('check')), 'every finding in full')
    .description('Lint the configuration for failover risks')
    .argument('[target]', 'Compose, .conf files, manifests (or -), a chart, Ansible, a redis:// URL')
    .option('--notes', 'show every finding in full, including notes')
    .option('--fix', 'test and show the automatic fixes, and write them after confirmation')
    .addOption(
      new Option('--unsafe-fixes', '--fix, and also the fixes that need steps on a running cluster').implies({
        fix: true,
      }),
    )
    .option('--errors-only', 'with --fix, repair only errors and what fails the test')
    .option('--yes', 'with --fix, write without asking')
    .option('--save <folder>', 'save the simulated scenarios in this folder')
    .option('--watch', 'check again whenever a file changes')
    .addOption(new AliasOption('--json', '--format json'))
    .addOption(new Option('--format <format>', 'output format').choices(FORMATS).default('text'))
    .addOption(
      new Option('--fail-on <severity>', 'lowest severity that fails the check')
        .choices(FAIL_ON)
        .default('warning'),
    )
    .option('--no-color', 'disable colour (same as NO_COLOR)')
    .addHelpText('after', EXAMPLES)
    .action((target: string | undefined, { json, ...options }: CheckFlags) => {
      const format = json ? 'json' : options.format;
      if (options.fix && format !== 'text')
        throw new UsageError('error: --fix cannot be combined with --format or --json');
      if (options.fix && hasChangedSettings(options))
        throw new UsageError('error: --fix cannot be combined with --change, except for the server');
      if (options.yes && !options.fix) throw new UsageError('error: --yes requires --fix');
      if (options.errorsOnly && !options.fix) throw new UsageError('error: --errors-only requires --fix');
      if (options.watch && options.fix) throw new UsageError('error: --fix cannot be combined with --watch');
      accept({
        ...withTarget(target, options, 'sentinelsim check --help'),
        command: 'check',
        format,
      } as CheckRequest);
    });
}
