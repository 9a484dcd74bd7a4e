/** The argument specification of `sentinelsim snapshot`. */

import type { Command } from 'commander';
import { addVerboseOption, type VerboseOption } from '../../../cli/options/deploymentOptions.ts';
import type { UrlOptions } from '../../../cli/options/urlOptions.ts';
import { urlOptions } from '../../../cli/options/urlOptions.ts';

export interface SnapshotRequest extends UrlOptions, VerboseOption {
  readonly command: 'snapshot';
  readonly url: string;
  readonly out?: string;
  readonly json?: true;
  /** False when `--no-color` was given. */
  readonly color: boolean;
}

const EXAMPLES = `
Examples:
  sentinelsim snapshot redis://10.0.0.5:26379
  sentinelsim snapshot redis://localhost:26379 --out prod --map 10.0.0.2:6379=localhost:7002

Logins: SENTINELSIM_SENTINEL_USER and _PASSWORD, SENTINELSIM_REDIS_USER and _PASSWORD,
or REDISCLI_AUTH for both. It sends only read-only commands, and writes no password.
check, run, test, explore and explain also take the URL, with the same options.

Exit status: 0 written, even if partial; 2 invalid input or no reply; 70 internal error.`;

export function registerSnapshot(program: Command, accept: (request: SnapshotRequest) => void): void {
  const command = program
    .command('snapshot')
    .description('Save the state and settings of a running cluster')
    .argument('<url>', 'one Sentinel, as redis://host:26379 or rediss://user:@host:26379')
    .option('--out <folder>', 'folder to write, for every command (default: snapshot-HOST-PORT)');
  for (const option of urlOptions()) command.addOption(option);
  addVerboseOption(command, 'every finding and assumption in full')
    .option('--json', 'print the findings as JSON')
    .option('--no-color', 'disable colour (same as NO_COLOR)')
    .addHelpText('after', EXAMPLES)
    .action((url: string, options: Omit<SnapshotRequest, 'command' | 'url'>) =>
      accept({ command: 'snapshot', url, ...options }),
    );
}
