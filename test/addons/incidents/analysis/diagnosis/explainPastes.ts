/** Runs texts through the readers and the diagnosis, as `sentinelsim explain` does. */

import { diagnoseIncident } from '../../../../../src/addons/incidents/analysis/diagnose.ts';
import { importWithOptions } from '../../../../../src/addons/incidents/import/importWithOptions.ts';
import { separateReplies } from '../../../../../src/addons/incidents/replies/pastedReplies.ts';
import { explainableRun, runDocumentSchema } from '../../../../../src/input/runResults/explainableRun.ts';

/** `files` maps a file name to its text. */
export function explainPastes(files: Readonly<Record<string, string>>) {
  const { state, logs } = separateReplies(Object.entries(files).map(([path, text]) => ({ path, text })));
  const document = logs.length === 0 ? null : importWithOptions(logs, {}).imported.document;
  return diagnoseIncident({
    run: document === null ? undefined : explainableRun(runDocumentSchema.parse(document)),
    states: state === null ? [] : [state],
  });
}
