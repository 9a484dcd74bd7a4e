/** Entry point of the lab's `files.js`. */
import { explainLogs } from './addons/incidents/analysis/diagnose.ts';
import { fileSupportWith } from './lab/page/files.ts';

export const support = fileSupportWith(explainLogs);
