/** The default screen of a run: verdict, key figures, failed checks, the decisive events and warnings. */
import { createEventContext } from '../../../analysis/explain/eventContext.ts';
import type { RunDocument } from '../../../domain/runResult/runDocument.ts';
import { createPaint, type Paint } from '../../../util/text/terminalColours.ts';
import { footerLines } from '../footer.ts';
import { clientLibrarySection, slowLibraryTexts } from './clientLibraryTable.ts';
import { keyFigureLines } from './keyFigures.ts';
import type { ReportContext, ReportOptions } from './reportContext.ts';
import { runNotesOf } from './runNotes.ts';
import { fitSections, fixedSection, hangingLines, moreLineFor, RANK, type Section } from './screenLayout.ts';
import { storySection } from './story.ts';
import { failedChecksOf, runVerdictSection } from './verdict.ts';
import { configWarningsOf, warningsSection } from './warnings.ts';

/** The screen in at most `maxLines` lines, without a trailing newline. */
export function runScreenText(
  document: RunDocument,
  context: ReportContext,
  { colour }: ReportOptions,
  maxLines: number,
): string {
  const { deployment, tests, noFailover, footer } = context;
  const paint = createPaint(colour);
  const events = createEventContext(document, deployment);
  const forecasts = context.applications?.() ?? null;
  const warnings = [
    ...runNotesOf(events).flatMap(({ text, isRoutine }) => (isRoutine ? [] : [text])),
    ...configWarningsOf(deployment, tests, noFailover, false),
    ...(context.furtherWarnings?.() ?? []),
  ];
  const sections = [
    runVerdictSection(document, context, paint, false, forecasts === null ? [] : slowLibraryTexts(forecasts)),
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
  const entries = failedChecksOf(document, tests).map(({ text, observed }) => ({
    lines: hangingLines('  ✗ ', observed === '' ? text : `${text} (got: ${observed})`).map((line) =>
      line.replace('✗', paint.red),
    ),
    rank: RANK.failure,
  }));
  return { entries, moreLine: moreLineFor('failed check') };
}
