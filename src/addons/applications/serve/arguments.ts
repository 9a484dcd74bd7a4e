/** The argument specification of `sentinelsim serve`. */
import { type Command, InvalidArgumentError } from 'commander';
import { addDeploymentOptions, withTarget } from '../../../cli/options/deploymentOptions.ts';
import { integerParser, MAX_PORT, MAX_SEED } from '../../../cli/options/integerOptions.ts';
import type { LoadOptions } from '../../../domain/deployment/loadOptions.ts';

export interface ServeRequest extends LoadOptions {
  readonly command: 'serve';
  readonly target: string;
  readonly seed: number;
  readonly speed: number;
  readonly port: number;
  readonly json?: true;
  /** False when `--no-color` was given. */
  readonly color: boolean;
}

const MIN_SPEED = 0.01;
const MAX_SPEED = 1000;

const EXAMPLES = `
Examples:
  sentinelsim serve docker-compose.yml            print the addresses, then events as they happen
  sentinelsim serve . --port 26379                fixed ports, the Sentinels' first
  sentinelsim serve . --json --speed 10           for a test fixture: one line of JSON
  curl -d '{"kill":"@master"}' CONTROL/inject     crash the master

Everything listens on 127.0.0.1 until you press Ctrl-C. See docs/applications.md.`;

function parseSpeed(text: string): number {
  const speed = /^\d*\.?\d+x?$/.test(text) ? Number.parseFloat(text) : Number.NaN;
  if (speed >= MIN_SPEED && speed <= MAX_SPEED) return speed;
  throw new InvalidArgumentError(`Expected a number from ${MIN_SPEED} to ${MAX_SPEED}.`);
}

export function registerServe(program: Command, accept: (request: ServeRequest) => void): void {
  addDeploymentOptions(program.command('serve'))
    .description('Serve a simulated cluster on local ports, for clients in any language')
    .argument('[target]', 'a Compose file, manifests, a deployment folder or a scenario')
    .option('--speed <factor>', 'simulated seconds per real second', parseSpeed, 1)
    .option('--seed <n>', 'random seed', integerParser(0, MAX_SEED), 1)
    .option('--port <n>', 'first of consecutive ports; 0 picks free ports', integerParser(0, MAX_PORT), 0)
    .option('--json', 'print only the addresses, as one line of JSON')
    .option('--no-color', 'disable colour (same as NO_COLOR)')
    .addHelpText('after', EXAMPLES)
    .action((target: string | undefined, options: Omit<ServeRequest, 'command' | 'target'>) => {
      accept({ command: 'serve', ...withTarget(target, options, 'sentinelsim serve --help') });
    });
}
