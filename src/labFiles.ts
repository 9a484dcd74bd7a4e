/** Entry point of the lab's `files.js`. */
import { explainLogs } from './explain/incidents/diagnose.ts';
import { fileSupportWith } from './lab/page/files.ts';

export const support = fileSupportWith(explainLogs);
