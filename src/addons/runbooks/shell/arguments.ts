/** The argument specification of `sentinelsim shell`. */
import type { Command } from 'commander';
import { addDeploymentOptions } from '../../../cli/options/deploymentOptions.ts';
import { integerParser, MAX_SEED } from '../../../cli/options/integerOptions.ts';
import type { LoadOptions } from '../../../domain/deployment/loadOptions.ts';

export interface ShellRequest extends LoadOptions {
  readonly command: 'shell';
  readonly target: string;
  readonly seed?: number;
  readonly drill?: true;
  /** False when `--no-color` was given. */
  readonly color: boolean;
}

const EXAMPLES = `
Examples:
  sentinelsim shell docker-compose.yml    open a prompt on the simulated Docker host
  sentinelsim shell --drill               find and fix a hidden fault
  echo 'docker stop redis-master' | sentinelsim shell example:redis-ha

Commands affect only the simulation. Type help at the prompt for the built-in commands.`;

export function registerShell(program: Command, accept: (request: ShellRequest) => void): void {
  addDeploymentOptions(program.command('shell'))
    .description('Run docker and redis-cli commands on a simulated cluster')
    .argument('[target]', 'a Compose file, manifests, a deployment folder or a scenario', '.')
    .option(
      '--seed <n>',
      'random seed (default: 1, or a random one with --drill)',
      integerParser(0, MAX_SEED),
    )
    .option('--drill', 'inject a hidden fault, and print a debrief at the end')
    .option('--no-color', 'disable colour (same as NO_COLOR)')
    .addHelpText('after', EXAMPLES)
    .action((target: string, options: Omit<ShellRequest, 'command' | 'target'>) => {
      accept({ command: 'shell', target, ...options });
    });
}
