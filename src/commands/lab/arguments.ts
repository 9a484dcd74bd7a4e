/**
 * The argument specification of `sentinelsim lab`, which opens the lab: a browser page that animates a run.
 */

import { type Command, InvalidArgumentError, Option } from 'commander';
import { addDeploymentOptions, withTarget } from '../../cli/options/deploymentOptions.ts';
import { integerParser, MAX_PORT, MAX_SEED } from '../../cli/options/integerOptions.ts';
import { addFaultOption } from '../../cli/options/questionOptions.ts';
import { type WithSecretsOption, withSecretsOption } from '../../cli/options/withSecretsOption.ts';
import type { LoadOptions } from '../../domain/deployment/loadOptions.ts';
import { parseTimeMs } from '../../lab/parseTime.ts';

export interface LabRequest extends LoadOptions, WithSecretsOption {
  readonly command: 'lab';
  /**
   * The path of a scenario, a deployment, a run result or a lesson (a Markdown file with a question about a
   * scenario). If absent, the lab opens on its start page.
   */
  readonly target?: string;
  readonly seed?: number;
  /** Initial playback position, in ms after time zero. */
  readonly at?: number;
  readonly port?: number;
  /** The HTML file to write instead of starting a server. */
  readonly export?: string;
}

const EXAMPLES = `
Examples:
  sentinelsim lab                                  the example deployment and the lessons
  sentinelsim lab docker-compose.yml               a failover of your deployment
  sentinelsim lab scenario.yaml --seed 7 --at 5s   one run of a scenario, opened at 5 s
  sentinelsim lab run.json                         a run result from run --json or import
  sentinelsim lab example:lessons/02-quorum        one lesson
  sentinelsim lab --export lessons.html            the lessons as one file that you can send
  sentinelsim lab course/ --export course.html     your own folder of lessons as one file

sentinelsim run --help lists the built-in targets, the settings and the faults.
Without --export, the lab is served on 127.0.0.1 until you press Ctrl-C.
An exported page has no passwords and none of your scripts, unless you add --with-secrets.`;

function parseAtOption(text: string): number {
  const ms = parseTimeMs(text);
  if (ms === null) throw new InvalidArgumentError('Expected a time, such as -0.5s or 5.1s.');
  return ms;
}

/** Requires the extension, so that `lab --export docker-compose.yml` cannot overwrite a deployment. */
function parseExportOption(file: string): string {
  if (!/\.html?$/i.test(file)) throw new InvalidArgumentError('Expected a file name that ends in .html.');
  return file;
}

export function registerLab(program: Command, accept: (request: LabRequest) => void): void {
  addFaultOption(addDeploymentOptions(program.command('lab')))
    .description('Watch and edit a failover in the browser')
    .argument(
      '[target]',
      'a deployment, scenario, run result (.json, .jsonl), lesson (.md) or folder of lessons',
    )
    .option(
      '--seed <n>',
      'seed to simulate, or to select from a file of several run results',
      integerParser(0, MAX_SEED),
    )
    .option('--at <time>', 'initial playback position, such as 5.1s', parseAtOption)
    .option(
      '--port <n>',
      'port to listen on; 0 picks a free one (default: a fixed one, if free)',
      integerParser(0, MAX_PORT),
    )
    .addOption(
      new Option('--export <file>', 'write one self-contained HTML page and exit')
        .argParser(parseExportOption)
        .conflicts('port'),
    )
    .addOption(withSecretsOption('the exported page'))
    .addHelpText('after', EXAMPLES)
    .action((target: string | undefined, options: Omit<LabRequest, 'command' | 'target'>) => {
      const hasTarget = target !== undefined || options.file !== undefined;
      accept({
        command: 'lab',
        ...(hasTarget ? withTarget(target, options, 'sentinelsim lab --help') : options),
      });
    });
}
