/** The argument specification of `sentinelsim import`. */
import type { Command } from 'commander';
import { addVerboseOption, type VerboseOption } from '../../../cli/options/deploymentOptions.ts';
import { addLogOptions, type LogOptions } from '../../../commands/explain/logOptions.ts';

export interface ImportRequest extends LogOptions, VerboseOption {
  readonly command: 'import';
  readonly logs: readonly string[];
  readonly json?: true;
  readonly out?: string;
  /** False when `--no-color` was given. */
  readonly color: boolean;
}

const EXAMPLES = `
Examples:
  sentinelsim import sentinel-*.log redis-*.log --out run.json
  docker compose logs -t > all.log && sentinelsim import all.log
  sentinelsim import s1.log s2.log --name 10.0.0.2:6379=redis-1 --failover 2 --out run.json
  sentinelsim import s1.log s2.log --zero "23 Nov 2026 21:10:02.300" --offset s2.log=-120ms

By default a node is named after its log file or container, or its address if it has no log.
Times without a zone are in the local time of the logs.

Exit status: 0 imported, 2 invalid input, 70 internal error.`;

export function registerImport(program: Command, accept: (request: ImportRequest) => void): void {
  const command = addLogOptions(program.command('import'))
    .description('Convert real Sentinel and Redis logs to a run result')
    .argument('<logs...>', 'logs of Sentinels or Redis servers, whole or in part')
    .option('--json', 'print the run result as JSON')
    .option('--out <file>', 'write the run result to this file');
  addVerboseOption(command, 'every node, failover attempt, warning, and place of an unrecognised line')
    .option('--no-color', 'disable colour (same as NO_COLOR)')
    .addHelpText('after', EXAMPLES)
    .action((logs: string[], options: Omit<ImportRequest, 'command' | 'logs'>) =>
      accept({ command: 'import', logs, ...options }),
    );
}
