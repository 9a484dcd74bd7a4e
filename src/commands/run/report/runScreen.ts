/** The default screen of a run: verdict, key figures, failed checks, the decisive events and warnings. */

import { createEventContext } from '../../../analysis/explain/eventContext.ts';
import { footerLines } from '../../../cli/footer.ts';
import type { RunDocument } from '../../../domain/runResult/runDocument.ts';
import { runChecksOf, unmetChecksOf } from '../../../simulation/run/runChecks.ts';
import { createPaint, type Paint } from '../../../util/text/terminalColours.ts';
import { clientLibrarySection } from './clientLibraryTable.ts';
import { keyFigureLines } from './keyFigures.ts';
import type { ReportContext, ReportOptions } from './reportContext.ts';
import { runNotesOf } from './runNotes.ts';
import { fitSections, fixedSection, moreLineFor, RANK, type Section } from './screenLayout.ts';
import { storySection } from './story.ts';
import { unmetCheckLines } from './unmetChecks.ts';
import { runVerdictSection } from './verdict.ts';
import { configWarningsOf, warningsSection } from './warnings.ts';

/** The screen in at most `maxLines` lines, without a trailing newline. */
export function runScreenText(
  document: RunDocument,
  context: ReportContext,
  { colour }: ReportOptions,
  maxLines: number,
): string {
  const { deployment, likelyCause, footer } = context;
  const paint = createPaint(colour);
  const events = createEventContext(document, deployment);
  const forecasts = context.applications?.() ?? null;
  const warnings = [
    // The likely cause has a more exact fix than the note on erased replicas.
    ...runNotesOf(events).flatMap(({ text, isRoutine, rules }) =>
      isRoutine
        ? []
        : likelyCause?.losesData && rules.includes('R-LOSS-7')
          ? text.replace(/ Fix: .*/, '')
          : text,
    ),
    ...configWarningsOf(context, false),
    ...(context.furtherWarnings?.() ?? []),
  ];
  const sections = [
    runVerdictSection(document, context, paint),
    fixedSection(keyFigureLines(document, context, forecasts !== null)),
    failedChecksSection(document, context, paint),
    ...(forecasts === null ? [] : [clientLibrarySection(forecasts, paint, false)]),
    storySection(events),
    warningsSection('Warnings', warnings, paint),
    fixedSection(footer === undefined ? [] : footerLines(footer)),
  ];
  return fitSections(sections, maxLines);
}

function failedChecksSection(document: RunDocument, { tests }: ReportContext, paint: Paint): Section {
  const entries = unmetChecksOf(runChecksOf(document, tests)).map(({ text, observed, ...check }) => ({
    lines: unmetCheckLines(check, observed === '' ? text : `${text} (got: ${observed})`, paint),
    rank: RANK.failure,
  }));
  return { entries, moreLine: moreLineFor('failed check') };
}
