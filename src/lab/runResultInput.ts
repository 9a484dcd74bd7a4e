/**
 * Loads a run result as a lab input. The run is simulated again if it embeds its scenario, and otherwise
 * shown as recorded.
 */

import type { LoadOptions } from '../domain/deployment/loadOptions.ts';
import type { PreparedRun } from '../domain/scenario/preparedRun.ts';
import { workloadOf } from '../domain/scenario/workload.ts';
import type { Explanation } from '../explain/explanation.ts';
import type { ExplainableRun } from '../input/runResults/explainableRun.ts';
import { readRunDocument } from '../input/runResults/readRunDocument.ts';
import { isInputError } from '../util/parsing/diagnostic.ts';
import { addError, type Problems, toInputError } from '../util/parsing/problems.ts';
import { createLabInput } from './createLabInput.ts';
import { CURRENT_SOURCE, embeddedScenarioOf } from './embeddedScenario.ts';
import type { LabInput, SimulatedInput } from './labInput.ts';
import { outlineOf, recordedInputOf } from './recordedInput.ts';
import { reloadedRun } from './reloadedRun.ts';
import { neededFilesText, omittedScriptsOf, runsWithoutScripts } from './sharedInput.ts';

/**
 * Whether the path is a run result. The JSON extension is enough, since scenarios are YAML and deployments
 * are YAML or folders.
 */
export function isRunDocument(path: string): boolean {
  return /\.(json|jsonl|ndjson)$/i.test(path);
}

/** Null if the run was not imported from logs. An add-on supplies it. */
export type ExplainLogs = (run: ExplainableRun) => Explanation | null;

interface DocumentOptions {
  readonly explainLogs?: ExplainLogs;
  /** Simulates the embedded scenario, to find damage before the page does. */
  readonly replay?: (input: SimulatedInput) => ExplainableRun['events'];
  /** The values of `--set` and `--change` that the result leaves out. */
  readonly given?: LoadOptions;
}

/**
 * `seed` selects a run in a file with several; null selects the first.
 * @throws InputError if the file cannot be read or is not a valid run result.
 */
export function loadDocumentInput(
  file: string,
  seed: number | null,
  options: DocumentOptions = {},
): LabInput {
  const { run, at } = readRunDocument(file, seed);
  try {
    return labInputOf(run, file, options);
  } catch (error) {
    // The embedded scenario has no schema, so damage shows only when it is used.
    if (run.played === undefined || isInputError(error)) throw error;
    const problems: Problems = [];
    addError(problems, at(['played']), 'the scenario in this run result is damaged', {
      hint: 'create the file again, or remove the key "played" to see the run as it was recorded',
    });
    throw toInputError(problems);
  }
}

const NOT_REPRODUCED =
  'The scenario in this file does not give its events: the file was changed, or another build wrote it.';

/** The input of a run whose scripts are not stored. It is interactive if their files are there, or if none of them runs. */
function inputWithoutScripts(
  run: ExplainableRun,
  stored: PreparedRun,
  file: string,
  { replay, given = {} }: DocumentOptions,
): LabInput {
  const seed = run.seed ?? 1;
  // A page cannot read the files.
  const reloaded = replay === undefined ? null : reloadedRun(stored, file, given);
  const input = reloaded && createLabInput(reloaded, seed);
  if (input !== null && outlineOf(replay!(input)) === outlineOf(run.events)) return input;
  if (runsWithoutScripts(stored, seed, run.events)) return createLabInput(stored, seed);
  const state = reloaded === null ? '' : ' The files here give another run.';
  return recordedInputOf(run, neededFilesText(omittedScriptsOf(stored)!) + state);
}

function labInputOf(run: ExplainableRun, file: string, options: DocumentOptions): LabInput {
  const prepared = embeddedScenarioOf(run);
  if (prepared === null) {
    const explanation = options.explainLogs?.(run);
    return recordedInputOf({ ...run, ...(explanation && { explanation }) });
  }
  if (Number.isNaN(workloadOf(prepared.scenario).events)) throw new TypeError('a time is not a number');
  if (omittedScriptsOf(prepared) !== undefined) return inputWithoutScripts(run, prepared, file, options);
  const input = createLabInput(prepared, run.seed ?? 1);
  const events = options.replay?.(input) ?? run.events;
  if (run.source === CURRENT_SOURCE)
    return outlineOf(events) === outlineOf(run.events) ? input : recordedInputOf(run, NOT_REPRODUCED);
  const note = `This run was saved by ${run.source} and is simulated again, so it can differ where a model was corrected.`;
  return { ...input, ask: `${input.ask} ${note}` };
}
