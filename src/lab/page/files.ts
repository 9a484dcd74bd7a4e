/** The content of `files.js`. The page and the editor's worker share it, because both need the readers of files. */
import { read, runResultText, scenarioText } from '../filesBundle.ts';
import type { LabInput } from '../labInput.ts';
import type { ExplainLogs } from '../runResultInput.ts';
import { inputWithSecrets, sharedInput } from '../sharedInput.ts';
import { contentsOf } from './droppedItems.ts';
import { serveLayoutTests } from './editor/worker.ts';

export const fileSupportWith = (explainLogs: ExplainLogs) => ({
  read: (files: ReadonlyMap<string, Uint8Array>): LabInput | string => read(files, explainLogs),
  runResultText,
  scenarioText,
  inputWithSecrets,
  sharedInput,
  contentsOf,
  serveLayoutTests,
});
