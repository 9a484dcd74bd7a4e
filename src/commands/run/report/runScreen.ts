/** The default screen of a run: verdict, the decisive events, key figures, failed checks and warnings. */

import { createEventContext } from '../../../analysis/explain/eventContext.ts';
import type { TriedFix } from '../../../analysis/explain/explanation.ts';
import { sizeOf } from '../../../analysis/explain/fixes/figures.ts';
import { fixRows } from '../../../cli/explanation/fixLines.ts';
import { footerLines } from '../../../cli/footer.ts';
import { noteLines } from '../../../cli/screen.ts';
import { compareFigure } from '../../../domain/metrics/pairedComparison.ts';
import { lostWritesOf } from '../../../domain/metrics/runMetrics.ts';
import type { RunDocument } from '../../../domain/runResult/runDocument.ts';
import { runChecksOf, unmetChecksOf } from '../../../simulation/run/runChecks.ts';
import { worstOutcomeOf } from '../../../simulation/run/runOutcome.ts';
import { pluralize } from '../../../util/text/format.ts';
import { createPaint, type Paint } from '../../../util/text/terminalColours.ts';
import { clientLibrarySection } from './clientLibraryTable.ts';
import { keyFigureLines } from './keyFigures.ts';
import type { ReportContext, ReportOptions } from './reportContext.ts';
import { runNotesOf } from './runNotes.ts';
import { fitSections, fixedSection, moreLineFor, RANK, type Section } from './screenLayout.ts';
import { storySection } from './story.ts';
import { unmetCheckLines } from './unmetChecks.ts';
import { asideTexts, runVerdictSection } from './verdict.ts';
import { configWarningsOf, warningsSection } from './warnings.ts';

/** The screen in at most `maxLines` lines, without a trailing newline. */
export function runScreenText(
  document: RunDocument,
  context: ReportContext,
  { colour }: ReportOptions,
  maxLines: number,
): string {
  const { deployment, replayNotes = [], footer } = context;
  const paint = createPaint(colour);
  const events = createEventContext(document, deployment);
  const forecasts = context.applications?.() ?? null;
  const hasHarm = Boolean(
    lostWritesOf(document.clients) || (deployment && worstOutcomeOf(document, deployment)),
  );
  const mayPlayPart = (rule: string | undefined): boolean => rule === undefined || hasHarm;
  const otherLint = configWarningsOf(context, false, (rule) => !mayPlayPart(rule)).length;
  const asides = asideTexts(document, context);
  const lintLine =
    otherLint === 0 || asides.some((text) => text.includes('sentinelsim check'))
      ? []
      : [
          `The files have ${pluralize(otherLint, 'warning')} about other faults (--verbose, or sentinelsim check).`,
        ];
  const ownWarnings = [
    ...[...replayNotes, ...runNotesOf(events)].flatMap(({ text, isRoutine }) => (isRoutine ? [] : text)),
    ...configWarningsOf(context, false, mayPlayPart),
  ];
  const warnings = [...ownWarnings, ...(context.furtherWarnings?.() ?? [])];
  const unmet = unmetChecksOf(runChecksOf(document, context.tests));
  const missesOnlyDowntime = unmet.length > 0 && unmet.every(({ text }) => text.startsWith('downtime'));
  const sections = [
    runVerdictSection(document, context, paint, asides),
    storySection(events),
    fixedSection(keyFigureLines(document, context, forecasts !== null)),
    failedChecksSection(document, context, paint),
    ...(forecasts === null ? [] : [clientLibrarySection(forecasts, paint, false)]),
    warningsSection(
      'Warnings',
      warnings,
      paint,
      hasHarm ? RANK.step : ownWarnings.length > 0 ? RANK.high : RANK.medium,
    ),
    fixesSection(context, missesOnlyDowntime),
    fixedSection([
      ...noteLines([asides.join(' ').replace('this warning', 'the WARN'), ...lintLine].filter(Boolean)),
      ...(footer === undefined ? [] : footerLines({ ...footer, isBrief: asides.length > 0 })),
    ]),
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

const shortensDowntime = ({ effects }: TriedFix): boolean =>
  effects.some(
    ({ figure, before, after }) =>
      figure === 'downtimeMs' && compareFigure(sizeOf(before), sizeOf(after), 'ms') === 'better',
  );

/** `isForDowntime` leaves out what concerns another harm. The verdict then names the longest part of the downtime. */
export function fixesSection(context: ReportContext, isForDowntime = false): Section {
  const { fixes = [], failedTries = 0, cause } = context.fixes?.() ?? {};
  const hasCause = cause && (!isForDowntime || (cause.aim === 'downtimeMs' && cause.fix !== undefined));
  const shown = isForDowntime ? fixes.filter(shortensDowntime) : fixes;
  const entries = fixRows({ fixes: shown, failedTries, ...(hasCause && { cause }) }).map(
    ({ lines, isFirst }) => ({
      lines,
      rank: isFirst ? RANK.failure : RANK.medium,
    }),
  );
  return {
    entries,
    moreLine: (count) => `         … ${count} more ${count === 1 ? 'fix' : 'fixes'} (--verbose)`,
  };
}
