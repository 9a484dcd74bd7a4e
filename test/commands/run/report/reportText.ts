import { reportParagraphs } from '../../../../src/commands/run/report/runReport.ts';

/** The complete report, without a trailing newline. */
export function reportText(document, context, options) {
  return [...reportParagraphs(document, context, options)].join('\n\n');
}
