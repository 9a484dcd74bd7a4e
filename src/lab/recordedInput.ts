/** Makes a lab input of a run that can only be displayed. */

import type { RunDocument } from '../domain/runResult/runDocument.ts';
import type { RecordedInput } from './labInput.ts';
import type { ExplainedRecording } from './runView.ts';

const RECORDED_RUN_INTRO =
  'This run is shown as it was recorded, so you cannot edit it. The recording contains events, but not the messages between nodes or their state between events.';

/** What happens in a run, without the messages, which may hold a secret or its stand-in. */
export function outlineOf(events: RunDocument['events']): string {
  return events
    .map(({ t, node, event }) => `${t} ${node} ${event}`)
    .sort()
    .join('\n');
}

/** Leaves out the embedded scenario, which is not simulated and may hold secrets. `reason` has whole sentences. */
export function recordedInputOf({ played: _, ...recording }: ExplainedRecording, reason = ''): RecordedInput {
  const { scenario, source, clients } = recording;
  const sourceNote = source === '' ? '' : ` Source: ${source}.`;
  const clientsNote = clients.length > 0 ? '' : ' It has no client data.';
  return {
    title: scenario === '' ? 'Recorded run' : scenario,
    ask: `${reason} ${RECORDED_RUN_INTRO}${clientsNote}${sourceNote}`.trimStart(),
    prediction: null,
    prepared: null,
    told: recording,
    seed: recording.seed ?? 0,
    view: null,
    at: null,
    changes: [],
  };
}
