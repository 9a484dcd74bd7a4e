/** The default screen of `run` and `explain`: the harm, the story, the parts of the downtime, one Cause and one Fix. */

import { eventsOfCause } from '../../diagnosis/cause.ts';
import type { RunDocument } from '../../domain/runResult/runDocument.ts';
import { createEventContext, type EventContext } from '../../explain/eventContext.ts';
import { notSimulated } from '../../explain/fixText.ts';
import { runChecksOf, unmetChecksOf } from '../../simulation/run/runChecks.ts';
import { joinSentences, pluralize } from '../../util/text/format.ts';
import { createPaint, type Paint } from '../../util/text/terminalColours.ts';
import { type CauseAndFix, causeAndFixLines } from '../causeAndFix.ts';
import { shortFooterLines } from '../footer.ts';
import { noteLines } from '../screen.ts';
import {
  afterRowOf,
  causeAndFixOfRun,
  doesLossLead,
  isCauseMinor,
  otherSeedsLines,
  partsSection,
} from './adviceRows.ts';
import { clientLibrarySection } from './clientLibraryTable.ts';
import { notableFigureLines } from './keyFigures.ts';
import type { ReportContext, ReportOptions } from './reportContext.ts';
import { runNotesOf } from './runNotes.ts';
import { fitSections, fixedSection, moreLineFor, RANK, type ScreenSection } from './screenLayout.ts';
import { storySection } from './story.ts';
import { unmetCheckLines } from './unmetChecks.ts';
import { asideTexts, runVerdictSection } from './verdict.ts';
import { configWarningsOf, warningsSection } from './warnings.ts';

function failedChecksSection(
  document: RunDocument,
  { tests, steps }: ReportContext,
  paint: Paint,
): ScreenSection {
  if (steps !== undefined) return { entries: [] };
  const entries = unmetChecksOf(runChecksOf(document, tests)).map(({ text, observed, ...check }) => ({
    lines: unmetCheckLines(check, observed === '' ? text : `${text} (got: ${observed})`, paint),
    rank: RANK.failure,
  }));
  return { entries, moreLine: moreLineFor('failed check') };
}

/** Without another Fix, the rows get a broken state that has its own. */
function withBrokenState(rows: CauseAndFix, events: EventContext): CauseAndFix {
  const state = rows.fixes?.length ? undefined : runNotesOf(events).find(({ defect }) => defect)?.defect;
  if (state === undefined) return rows;
  return {
    ...rows,
    cause: joinSentences([rows.cause, state.text]),
    fixes: [{ text: notSimulated(state.fix) }],
  };
}

function noteTexts(document: RunDocument, context: ReportContext): string[] {
  if (context.steps !== undefined) return [];
  const asides = asideTexts(document, context).join(' ');
  if (asides !== '') return [asides];
  const count = context.tests.length === 0 ? 0 : configWarningsOf(context, false).length;
  return count === 0
    ? []
    : [`The files have ${pluralize(count, 'more warning')} (--verbose, or sentinelsim check).`];
}

/** The screen in at most `maxLines` lines, without a trailing newline. */
export function runScreenText(
  document: RunDocument,
  context: ReportContext,
  { colour }: ReportOptions,
  maxLines: number,
): string {
  const { deployment, footer, steps = [] } = context;
  const paint = createPaint(colour);
  const events = createEventContext(document, deployment);
  const forecasts = context.applications?.() ?? null;
  const advice = context.advice!();
  const hidesCause = isCauseMinor(advice, document);
  const own = causeAndFixOfRun(advice, false);
  const rows = withBrokenState(hidesCause ? { ...own, cause: undefined } : own, events);
  const sections = [
    runVerdictSection(document, context, paint, false),
    storySection(
      events,
      eventsOfCause(advice),
      advice.harm?.needsFix === true,
      doesLossLead(advice) ? advice.losses[0] : undefined,
    ),
    fixedSection(notableFigureLines(document, context)),
    failedChecksSection(document, context, paint),
    partsSection(advice, steps, hidesCause),
    fixedSection([...afterRowOf(context), ...causeAndFixLines(rows), ...otherSeedsLines(context)]),
    ...(forecasts === null ? [] : [clientLibrarySection(forecasts, paint, false)]),
    warningsSection('Warnings', context.furtherWarnings?.() ?? [], paint),
    fixedSection([
      ...noteLines(noteTexts(document, context)),
      ...(footer === undefined ? [] : shortFooterLines(footer)),
    ]),
  ];
  return fitSections(sections, maxLines);
}
