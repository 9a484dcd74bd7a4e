/** A run document as an exhibit: played again where it says what was played, otherwise shown as it is told. */
import type { ExplainableRun } from '../../input/recordings/dialects.ts';
import { readRunDocument } from '../../input/recordings/readRunDocument.ts';
import type { LabInput, ToldExhibit } from './exhibit.ts';
import { ownExhibit } from './ownExhibit.ts';
import { playedIn } from './played.ts';
import { withoutSecrets } from './withoutSecrets.ts';

/** Scenarios are YAML and deployments YAML or folders, so the ending tells. */
export function isRunDocument(path: string): boolean {
  return /\.(json|jsonl|ndjson)$/i.test(path);
}

/**
 * `seed` chooses one of several runs; null: the first.
 * @throws InputError with what is wrong with the file or the document.
 */
export function documentExhibit(file: string, seed: number | null): LabInput {
  const { run } = readRunDocument(file, seed);
  const prepared = playedIn(run);
  return prepared === null ? toldExhibit(run) : ownExhibit(prepared, run.seed ?? 1);
}

const ASK =
  'This run happened elsewhere, and is shown as it was written down. Not known are the messages between the nodes, what a node believed between two of its lines, and what would have happened otherwise: nothing here can be changed.';

export function toldExhibit(told: ExplainableRun): ToldExhibit {
  const { scenario, source, clients } = told;
  const from = source === '' ? '' : ` Written by ${source}.`;
  const writes = clients.length > 0 ? '' : ' Nothing is known of clients.';
  return {
    title: scenario === '' ? 'What was written down' : scenario,
    ask: `${ASK}${writes}${from}`,
    prediction: null,
    prepared: null,
    told: withoutSecrets(told),
    seed: told.seed ?? 0,
    view: null,
    at: null,
    changes: [],
  };
}
