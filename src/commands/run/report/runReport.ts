/** The report of `run --verbose`: the verdict, the grid of nodes, the steps of `explain`, what clients saw, and all notes. */

import { bodyLines, notesOf, titleLines } from '../../../cli/explanation/findingText.ts';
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
import { createEventContext, type EventContext } from '../../../explain/eventContext.ts';
import type { Finding, FindingKind } from '../../../explain/explanation.ts';
import { decisiveSteps } from '../../../explain/ranking.ts';
import type { MasterVerdict, StepVerdict } from '../../../simulation/run/failoverTestVerdicts.ts';
import { formatMs, formatRoughTime, formatTime } from '../../../util/text/format.ts';
import { createPaint, type Paint } from '../../../util/text/terminalColours.ts';
import { PAGE_WIDTH, withLabelColumn, wrap, wrapItems } from '../../../util/text/wrap.ts';
import { clientsText } from './clientResults.ts';
import { filterByMaster } from './filterByMaster.ts';
import { headerText } from './header.ts';
import { nodeGridLines } from './nodeGrid.ts';

const LABEL_WIDTH = 10;

/** The findings about the Sentinels. The grid, the figures and the rows of the clients cover the others. */
const TOLD_KINDS: readonly FindingKind[] = ['failover', 'attempt', 'no-failover'];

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
  const { deployment, tests, waits = new Map() } = context;
  yield sectionLines(runVerdictSection(document, context, paint, true));
  const forecasts = context.applications?.() ?? null;
  yield keyFigureLines(document, context, forecasts !== null);
  yield afterRowOf(context);
  if (forecasts !== null) yield sectionLines(clientLibrarySection(forecasts, paint, true));
  const shownDocument =
    document.actions.length === 0 ? { ...document, events: eventsWithStartUp(document) } : document;
  const story = createEventContext(shownDocument, deployment);
  yield headerText(story, paint);
  const findings = (context.explanation?.().findings ?? []).filter(({ kind }) => TOLD_KINDS.includes(kind));
  if (tests.length > 1) {
    for (const test of tests) yield* masterSections(document, context, test, findings, paint);
  } else {
    yield* timelineSections(story, tests[0], findings, waits, paint);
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
  findings: readonly Finding[],
  paint: Paint,
): string[][] {
  const masterRun = filterByMaster(document, deployment, test, tests);
  const story = createEventContext(masterRun.document, masterRun.deployment);
  const own = findings.filter(({ subject }) => subject === test.name);
  return [[paint.bold(`── ${test.name} ──`)], ...timelineSections(story, test, own, new Map(), paint)];
}

/** The grid, the findings, the failover phases and client results, and the steps of the failover test. */
function timelineSections(
  story: EventContext,
  test: MasterVerdict | undefined,
  findings: readonly Finding[],
  waits: NonNullable<ReportContext['waits']>,
  paint: Paint,
): string[][] {
  const { failovers, events, actions, clients } = story.document;
  const phases = failovers
    .filter(({ promotedAt }) => promotedAt !== null)
    .flatMap((failover) => phaseLines(failover, phasesOf(failover, events, actions)));
  return [
    nodeGridLines(story, paint),
    ...findings.map((finding, index) => findingLines(finding, index === 0, paint)),
    [...phases, ...clientsText(clients, waits, LABEL_WIDTH, paint)],
    stepsText(test?.steps ?? [], paint),
  ];
}

/**
 * A finding as `explain` prints it, with the decisive steps that give a reason: the grid has the others. The
 * milestones of the protocol are alike in each failover, so only the first finding has them.
 */
function findingLines(finding: Finding, hasMilestones: boolean, paint: Paint): string[] {
  const decisive = decisiveSteps(finding).filter(
    ({ because, importance }) => because !== '' && (hasMilestones || importance === 'high'),
  );
  const steps = finding.steps.filter((step) => decisive.includes(step));
  const outlook = notesOf(finding).filter(({ label }) => label === 'Outlook:');
  return [...titleLines(finding, paint), ...bodyLines(steps, outlook, paint, formatTime)];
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
