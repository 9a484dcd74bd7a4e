/**
 * The argument specification of `sentinelsim lab`, which opens the lab: a browser page that animates a run.
 */
import { type Command, InvalidArgumentError } from 'commander';
import type { LoadOptions } from '../../../domain/deployment/loadOptions.ts';
import { parseTimeMs } from '../../lab/parseTime.ts';
import { addDeploymentOptions } from './deploymentOptions.ts';
import { integerParser, MAX_SEED } from './integerOptions.ts';

export interface LabRequest extends LoadOptions {
  readonly command: 'lab';
  /**
   * The path of a scenario, a deployment, a run result or a lesson (a Markdown file with a question about a
   * scenario). If absent, the lab opens the built-in example and lessons.
   */
  readonly target?: string;
  readonly seed?: number;
  /** Initial playback position, in ms after time zero. */
  readonly at?: number;
  readonly port: number;
}

const MAX_PORT = 65_535;

const EXAMPLES = `
Examples:
  sentinelsim lab                                    the example, and lessons
  sentinelsim lab docker-compose.yml                 your own cluster: see it fail over, change the past, ask why
  sentinelsim lab scenario.yaml --seed 7             one run of a scenario
  sentinelsim lab scenario.yaml --at 5.1s            at this moment
  sentinelsim lab run.json                           what run --json, import or a recording has written
  sentinelsim lab examples/lessons/02-quorum.md      a lesson: a question about a scenario, in Markdown

The page is served to this machine alone, and holds no passwords. Ctrl-C ends it.`;

function parseAtOption(text: string): number {
  const ms = parseTimeMs(text);
  if (ms === null) throw new InvalidArgumentError('Expected a moment, such as -0.5s or 5.1s.');
  return ms;
}

export function registerLab(program: Command, accept: (request: LabRequest) => void): void {
  addDeploymentOptions(program.command('lab'))
    .description('the same in the browser: see a failover, change the past, ask why')
    .argument('[target]', 'a scenario, a deployment, a run document (.json, .jsonl), or a lesson (.md)')
    .option(
      '--seed <n>',
      'seed of the run; in a file of several runs, which of them',
      integerParser(0, MAX_SEED),
    )
    .option('--at <time>', 'where to begin, such as 5.1s (default: just before the failover)', parseAtOption)
    .option('--port <n>', 'port on this machine; 0: any that is free', integerParser(0, MAX_PORT), 0)
    .addHelpText('after', EXAMPLES)
    .action((target: string | undefined, options: Omit<LabRequest, 'command' | 'target'>) => {
      accept({ command: 'lab', ...(target === undefined ? {} : { target }), ...options });
    });
}
