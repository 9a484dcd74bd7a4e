/** The argument specification of `sentinelsim explain`. */
import type { Command } from 'commander';
import type { LoadOptions } from '../../../domain/deployment/loadOptions.ts';
import { UsageError } from '../usageError.ts';
import { addDeploymentOptions, labOptionConflict } from './deploymentOptions.ts';
import { parseFirstSeed } from './integerOptions.ts';

export interface ExplainRequest extends LoadOptions {
  readonly command: 'explain';
  /** A run result, a scenario or a deployment. Absent with `--glossary`. */
  readonly target?: string;
  readonly seed?: number;
  readonly json?: true;
  /** Open the run in the lab afterwards. */
  readonly lab?: true;
  /** A word to look up in the glossary, or true for the whole glossary. */
  readonly glossary?: string | true;
  /** False when `--no-color` was given. */
  readonly color: boolean;
}

const EXAMPLES = `
Examples:
  sentinelsim explain examples/redis-ha              why the failover of this deployment took as long as it did
  sentinelsim explain scenario.yaml --seed 7         why there was none in this run
  sentinelsim explain real.json                      what the events of a recorded or imported run prove
  sentinelsim explain --glossary                     every event with its meaning
  sentinelsim explain --glossary odown               the events that have to do with ODOWN

Exit status: 0, 2 bad input, 70 an error of sentinelsim itself.`;

export function registerExplain(program: Command, accept: (request: ExplainRequest) => void): void {
  addDeploymentOptions(program.command('explain'))
    .description('tell why a failover happened, or did not, and why writes were refused or lost')
    .argument('[target]', 'a run document (.json, .jsonl), a scenario file, or a deployment')
    .option('--seed <n>', 'seed of the run; in a file of several runs, which of them', parseFirstSeed)
    .option('--json', 'print one JSON document and nothing else')
    .option('--lab', 'then show the run in the browser, where it is told')
    .option('--glossary [word]', 'print the meaning of every event, or of those that have to do with a word')
    .option('--no-color', 'plain text (as NO_COLOR does)')
    .addHelpText('after', EXAMPLES)
    .action((target: string | undefined, options: Omit<ExplainRequest, 'command' | 'target'>) => {
      const conflict = targetError(target, options.glossary) ?? labOptionConflict(options);
      if (conflict !== null) throw new UsageError(`error: ${conflict}\nSee sentinelsim explain --help.`);
      accept({ command: 'explain', ...(target === undefined ? {} : { target }), ...options });
    });
}

function targetError(target: string | undefined, glossary: string | true | undefined): string | null {
  if (target === undefined && glossary === undefined)
    return 'nothing to explain: name a run document, a scenario or a deployment';
  return target === undefined || glossary === undefined
    ? null
    : '--glossary stands alone: it explains no run';
}
