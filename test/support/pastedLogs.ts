/** Imports and explains logs that are given as text. */

import { explainLogs } from '../../src/addons/incidents/analysis/diagnose.ts';
import { importLogs } from '../../src/addons/incidents/logs/importLogs.ts';
import { explainableRun, runDocumentSchema } from '../../src/input/runResults/explainableRun.ts';

/** `files` maps a file name to its text. */
export function importTexts(files: Readonly<Record<string, string>>) {
  const window = () => ({ zeroMs: null, from: null, to: null, failover: null });
  const logs = Object.entries(files).map(([path, text]) => ({ path, text }));
  return importLogs(logs, { userNames: new Map(), zoneMin: null, offsetsMs: new Map(), window });
}

/** The result goes through JSON, as it does between `import` and `explain`. */
export function explainTexts(files: Readonly<Record<string, string>>) {
  const stored = JSON.parse(JSON.stringify(importTexts(files).document));
  return explainLogs(explainableRun(runDocumentSchema.parse(stored)));
}
