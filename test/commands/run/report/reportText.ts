import { reportParagraphs } from '../../../../src/commands/run/report/runReport.ts';
import { explainDocument } from '../../../../src/explain/explain.ts';

const SETTINGS = { quorum: null, downAfterMs: null, failoverTimeoutMs: null };

/** The complete report, without a trailing newline. By default, its steps come from the run result alone. */
export function reportText(document, context, options) {
  const explanation = () => explainDocument({ ...document, settings: SETTINGS }, context.deployment);
  return [...reportParagraphs(document, { explanation, ...context }, options)].join('\n\n');
}
