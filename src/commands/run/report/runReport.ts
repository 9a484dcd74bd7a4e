/** The report of `run --verbose`: the verdict, the timeline per node, what clients saw, and all notes. */

import { createEventContext, type EventContext } from '../../../analysis/explain/eventContext.ts';
import type { NoFailover } from '../../../analysis/explain/explanation.ts';
import { footerLines } from '../../../cli/footer.ts';
import { afterRowOf, fullAdviceParagraphs, otherSeedsLines } from '../../../cli/runScreen/adviceRows.ts';
import { clientLibrarySection } from '../../../cli/runScreen/clientLibraryTable.ts';
import { keyFigureLines } from '../../../cli/runScreen/keyFigures.ts';
import type { ReportContext, ReportOptions } from '../../../cli/runScreen/reportContext.ts';
import type { RunNote } from '../../../cli/runScreen/runNote.ts';
import { runNotesOf } from '../../../cli/runScreen/runNotes.ts';
import { sectionLines } from '../../../cli/runScreen/screenLayout.ts';
import { runVerdictSection } from '../../../cli/runScreen/verdict.ts';
import { configWarningsOf, warningsSection } from '../../../cli/runScreen/warnings.ts';
import { phasesOf } from '../../../domain/metrics/failoverPhases.ts';
import {
  eventsWithStartUp,
  type RunDocument,
  type RunFailover,
} from '../../../domain/runResult/runDocument.ts';
import type { MasterVerdict, StepVerdict } from '../../../simulation/run/failoverTestVerdicts.ts';
import { formatMs, formatRoughTime } from '../../../util/text/format.ts';
import { createPaint, type Paint } from '../../../util/text/terminalColours.ts';
import { PAGE_WIDTH, withLabelColumn, wrap, wrapItems } from '../../../util/text/wrap.ts';
import { clientsText } from './clientResults.ts';
import { filterByMaster } from './filterByMaster.ts';
import { headerText } from './header.ts';
import { timelineText } from './timeline/timelineText.ts';

const LABEL_WIDTH = 10;

/**
 * Yields the report's paragraphs lazily, so the verdict can be printed before the slower parts are computed.
 */
export function* reportParagraphs(
  document: RunDocument,
  context: ReportContext,
  { colour }: ReportOptions,
): Generator<string> {
  for (const lines of sectionsOf(document, context, createPaint(colour)))
    if (lines.length > 0) yield lines.join('\n');
}

function* sectionsOf(document: RunDocument, context: ReportContext, paint: Paint): Generator<string[]> {
  const { deployment, tests, noFailover, waits = new Map() } = context;
  yield sectionLines(runVerdictSection(document, context, paint, true));
  const forecasts = context.applications?.() ?? null;
  yield keyFigureLines(document, context, forecasts !== null);
  yield afterRowOf(context);
  if (forecasts !== null) yield sectionLines(clientLibrarySection(forecasts, paint, true));
  const shownDocument =
    document.actions.length === 0 ? { ...document, events: eventsWithStartUp(document) } : document;
  const story = createEventContext(shownDocument, deployment);
  yield headerText(story, paint);
  if (tests.length > 1) {
    for (const test of tests) yield* masterSections(document, context, test, paint);
  } else {
    yield* timelineSections(story, tests[0], noFailover, waits, paint);
  }
  yield expectationsText(document, paint);
  yield* notesSections(story, context, paint);
  if (context.advice !== undefined) yield* fullAdviceParagraphs(context.advice());
  yield otherSeedsLines(context);
  yield closingLines(context, paint);
}

/** The sections for one master of a deployment that has several. */
function masterSections(
  document: RunDocument,
  { tests, deployment }: ReportContext,
  test: MasterVerdict,
  paint: Paint,
): string[][] {
  const masterRun = filterByMaster(document, deployment, test, tests);
  const story = createEventContext(masterRun.document, masterRun.deployment);
  return [[paint.bold(`── ${test.name} ──`)], ...timelineSections(story, test, [], new Map(), paint)];
}

/** The timeline, the failover phases and client results, and the steps of the failover test. */
function timelineSections(
  story: EventContext,
  test: MasterVerdict | undefined,
  noFailover: readonly NoFailover[],
  waits: NonNullable<ReportContext['waits']>,
  paint: Paint,
): string[][] {
  // For a failover test, the verdict has the whole reason why no failover happened.
  const unreportedReasons = test === undefined ? noFailover : [];
  return [
    timelineText(story, paint),
    [
      ...outcomeText(story, unreportedReasons),
      ...clientsText(story.document.clients, waits, LABEL_WIDTH, paint),
    ],
    stepsText(test?.steps ?? [], paint),
  ];
}

function outcomeText(context: EventContext, noFailover: readonly NoFailover[]): string[] {
  const { failovers, events, actions } = context.document;
  const lines: string[] = [];
  for (const failover of failovers) {
    if (failover.outcome === 'completed' || failover.promotedAt !== null) {
      lines.push(...phaseLines(failover, phasesOf(failover, events, actions)));
    }
  }
  for (const { text } of noFailover) lines.push(...wrap(text, PAGE_WIDTH));
  return lines;
}

function phaseLines(failover: RunFailover, measured: ReturnType<typeof phasesOf>): string[] {
  const parts = measured.phases.map(({ name, ms }) => `${name} ${formatMs(ms)}`);
  const total =
    measured.switchAt === null
      ? 'no Sentinel has switched to the new master'
      : `the first Sentinel switches to ${failover.to} ${formatMs(measured.switchAt - measured.startAt)} after ${startName(failover, measured.startAt)}`;
  return withLabelColumn('Phases', [...wrapItems(parts, PAGE_WIDTH - LABEL_WIDTH), total], LABEL_WIDTH);
}

function startName(failover: RunFailover, startAt: number): string {
  if (failover.odownAt === null) return failover.requested ? 'the command' : 'the start of the attempt';
  return startAt < failover.tryAt && startAt !== failover.sdownAt
    ? `the fault at ${formatRoughTime(startAt)}`
    : 'SDOWN';
}

function verdictMark(verdict: boolean | null, paint: Paint): string {
  if (verdict === null) return paint.yellow('?');
  return verdict ? paint.green('✓') : paint.red('✗');
}

function stepsText(steps: readonly StepVerdict[], paint: Paint): string[] {
  const width = Math.max(0, ...steps.map((step) => step.text.length)) + 2;
  return steps.flatMap((step, index) => {
    const left = `${String(index + 1).padStart(2)} ${step.text.padEnd(width)}`;
    const details = wrap(step.detail, Math.max(20, PAGE_WIDTH - left.length - 3));
    const first = `${left}${verdictMark(step.verdict, paint)}  ${details[0] ?? ''}`.trimEnd();
    return [first, ...details.slice(1).map((line) => ' '.repeat(left.length + 3) + line)];
  });
}

function expectationsText(document: RunDocument, paint: Paint): string[] {
  const width = Math.max(0, ...document.expectations.map((expectation) => expectation.expect.length)) + 2;
  return document.expectations.map((expectation, index) => {
    const label = (index === 0 ? 'Expected' : '').padEnd(LABEL_WIDTH);
    const verdict = verdictMark(expectation.needs === undefined ? expectation.held : null, paint);
    return `${label}${expectation.expect.padEnd(width)}${verdict}  ${expectation.observed}`.trimEnd();
  });
}

function notesSections(story: EventContext, context: ReportContext, paint: Paint): string[][] {
  const notes = [...(context.replayNotes ?? []), ...runNotesOf(story)];
  const withRules = ({ text, rules }: RunNote) =>
    rules.length === 0 ? text : `${text} (${rules.join(', ')})`;
  const warnings = [
    ...notes.filter(({ isRoutine }) => !isRoutine).map(withRules),
    ...configWarningsOf(context, true),
    ...(context.furtherWarnings?.() ?? []),
  ];
  const routine = notes.filter(({ isRoutine }) => isRoutine).map(withRules);
  return [warningsSection('Warnings', warnings, paint), warningsSection('Notes', routine, paint)].map(
    (section) => sectionLines(section),
  );
}

function closingLines({ replay, speed = '', footer }: ReportContext, paint: Paint): string[] {
  return [
    `Reproduce with: ${replay}`,
    ...(speed === '' ? [] : [paint.dim(speed)]),
    ...(footer === undefined ? [] : ['', ...footerLines(footer)]),
  ];
}
