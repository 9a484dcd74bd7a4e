/** The argument specification of `sentinelsim shell`. */
import type { Command } from 'commander';
import type { LoadOptions } from '../../../domain/deployment/loadOptions.ts';
import { addDeploymentOptions } from './deploymentOptions.ts';
import { integerParser, MAX_SEED } from './integerOptions.ts';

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
  sentinelsim shell docker-compose.yml               type docker, docker compose and redis-cli at a simulated cluster
  sentinelsim shell --drill                          something is wrong: find it and mend it, the clock runs
  echo 'docker stop redis-master' | sentinelsim shell examples/redis-ha

Nothing real is ever run or changed. help lists what the shell knows beside.`;

export function registerShell(program: Command, accept: (request: ShellRequest) => void): void {
  addDeploymentOptions(program.command('shell'))
    .description("operators' own commands, typed at a simulated cluster")
    .argument('[target]', 'a docker-compose file, a folder with one, or a scenario file', '.')
    .option('--seed <n>', 'seed of the run; the first, in a drill any', integerParser(0, MAX_SEED))
    .option('--drill', 'a fault that nobody tells you, and an account at the end')
    .option('--no-color', 'plain text (as NO_COLOR does)')
    .addHelpText('after', EXAMPLES)
    .action((target: string, options: Omit<ShellRequest, 'command' | 'target'>) => {
      accept({ command: 'shell', target, ...options });
    });
}
