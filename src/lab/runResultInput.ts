/**
 * Loads a run result as a lab input. The run is simulated again if it embeds its scenario, and otherwise
 * shown as recorded.
 */

import { workloadOf } from '../domain/scenario/workload.ts';
import { withoutSecrets } from '../domain/secrets/withoutSecrets.ts';
import { diagnose } from '../explain/incidents/diagnose.ts';
import { isImported } from '../explain/incidents/logs/logView.ts';
import type { ExplainableRun } from '../input/runResults/explainableRun.ts';
import { readRunDocument } from '../input/runResults/readRunDocument.ts';
import { isInputError } from '../util/parsing/diagnostic.ts';
import { addError, type Problems, toInputError } from '../util/parsing/problems.ts';
import { createLabInput } from './createLabInput.ts';
import { CURRENT_SOURCE, embeddedScenarioOf } from './embeddedScenario.ts';
import type { LabInput, RecordedInput, SimulatedInput } from './labInput.ts';

/**
 * Whether the path is a run result. The JSON extension is enough, since scenarios are YAML and deployments
 * are YAML or folders.
 */
export function isRunDocument(path: string): boolean {
  return /\.(json|jsonl|ndjson)$/i.test(path);
}

type EventReplay = (input: SimulatedInput) => ExplainableRun['events'];

/**
 * `seed` selects a run in a file with several; null selects the first.
 * @param replay simulates the embedded scenario, to find damage before the page does
 * @throws InputError if the file cannot be read or is not a valid run result.
 */
export function loadDocumentInput(file: string, seed: number | null, replay?: EventReplay): LabInput {
  const { run, at } = readRunDocument(file, seed);
  try {
    return labInputOf(run, replay);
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

/** Leaves out the messages, in which passwords are masked. */
const outlineOf = (events: ExplainableRun['events']) =>
  events
    .map(({ t, node, event }) => `${t} ${node} ${event}`)
    .sort()
    .join('\n');

function labInputOf(run: ExplainableRun, replay?: EventReplay): LabInput {
  const prepared = embeddedScenarioOf(run);
  if (prepared === null) return recordedInputOf(run);
  if (Number.isNaN(workloadOf(prepared.scenario).events)) throw new TypeError('a time is not a number');
  const input = createLabInput(prepared, run.seed ?? 1);
  const events = replay?.(input) ?? run.events;
  if (run.source === CURRENT_SOURCE) {
    if (outlineOf(events) === outlineOf(run.events)) return input;
    const recorded = recordedInputOf(run);
    return { ...recorded, ask: `${NOT_REPRODUCED} ${recorded.ask}` };
  }
  const note = `This run was saved by ${run.source} and is simulated again, so it can differ where a model was corrected.`;
  return { ...input, ask: `${input.ask} ${note}` };
}

const RECORDED_RUN_INTRO =
  'This run is shown as it was recorded, so you cannot edit it. The recording contains events, but not the messages between nodes or their state between events.';

/** Leaves out the embedded scenario, which is not simulated and may hold secrets. */
export function recordedInputOf({ played: _, ...recording }: ExplainableRun): RecordedInput {
  const { scenario, source, clients } = recording;
  const sourceNote = source === '' ? '' : ` Source: ${source}.`;
  const clientsNote = clients.length > 0 ? '' : ' It has no client data.';
  return {
    title: scenario === '' ? 'Recorded run' : scenario,
    ask: `${RECORDED_RUN_INTRO}${clientsNote}${sourceNote}`,
    prediction: null,
    prepared: null,
    told: withoutSecrets(
      isImported(recording) ? { ...recording, explanation: diagnose(recording) } : recording,
    ),
    seed: recording.seed ?? 0,
    view: null,
    at: null,
    changes: [],
  };
}
