/** The text report of a run: what happened, how long it took, what clients saw, and notes on the result. */
import type { Forecasts } from '../../../analysis/clients/libraryForecasts.ts';
import { createEventContext, type EventContext } from '../../../analysis/explain/eventContext.ts';
import type { NoFailover } from '../../../analysis/explain/explanation.ts';
import type { Deployment } from '../../../domain/deployment/deployment.ts';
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
import { clientLibraryTable } from './clientLibraryTable.ts';
import { clientsText } from './clientResults.ts';
import { filterByMaster } from './filterByMaster.ts';
import { headerText } from './header.ts';
import { caveatsText, headlinesOf, pinnedApplicationsText } from './headline.ts';
import { runNotesOf } from './runNotes.ts';
import { timelineText } from './timeline/timelineText.ts';

export interface ReportContext {
  readonly deployment?: Deployment;
  /** Result of the built-in failover test for each master. Empty if a scenario was run. */
  readonly tests: readonly MasterVerdict[];
  /** The command that reproduces the run. */
  readonly replay: string;
  /** Such as `60 s simulated in 2.1 ms, 28,000 × real time`. Empty to omit it. */
  readonly speed: string;
  /** Why no replica was promoted, as determined by `explain`. */
  readonly noFailover: readonly NoFailover[];
  /** By client name: what the client was waiting for during each of its outages. */
  readonly waits?: ReadonlyMap<string, readonly string[]>;
  /**
   * Predicts what applications see with each client library. Slow, so it is called only after the report's
   * earlier paragraphs have been produced.
   */
  readonly applications?: () => Forecasts | null;
  /**
   * Describes, in a sentence or two, how a hostname that stops resolving would affect the deployment. Also
   * called lazily.
   */
  readonly slowNames?: () => string | null;
}

export interface ReportOptions {
  readonly colour: boolean;
}

const LABEL_WIDTH = 10;

/** The complete report, without a trailing newline. */
export function reportText(document: RunDocument, context: ReportContext, options: ReportOptions): string {
  return [...reportParagraphs(document, context, options)].join('\n\n');
}

/**
 * Yields the report's paragraphs lazily, so the headline can be printed before the slower parts are computed.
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
  const { deployment, tests, noFailover, waits = new Map(), applications, slowNames } = context;
  for (const text of headlinesOf(document, tests, noFailover)) yield wrap(text, PAGE_WIDTH).map(paint.bold);
  for (const text of caveatsText(deployment, tests)) yield wrap(text, PAGE_WIDTH);
  for (const text of pinnedApplicationsText(document, tests, deployment?.pinned ?? []))
    yield wrap(text, PAGE_WIDTH);
  const forecasts = applications?.() ?? null;
  if (forecasts !== null) yield clientLibraryTable(forecasts, paint);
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
  yield notesText(story, slowNames?.() ?? null, paint);
  yield footerText(context, paint);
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
  // For a failover test, the headline already explains why no failover happened.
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
      ? 'no Sentinel has named the new master'
      : `clients can find ${failover.to} ${formatMs(measured.switchAt - measured.startAt)} after ${startName(failover, measured.startAt)}`;
  return withLabelColumn('phases', [...wrapItems(parts, PAGE_WIDTH - LABEL_WIDTH), total], LABEL_WIDTH);
}

function startName(failover: RunFailover, startAt: number): string {
  if (failover.odownAt === null) return 'the command';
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
    const label = (index === 0 ? 'expected' : '').padEnd(LABEL_WIDTH);
    const verdict = verdictMark(expectation.held, paint);
    return `${label}${expectation.expect.padEnd(width)}${verdict}  ${expectation.observed}`.trimEnd();
  });
}

const NOTES_WIDTH = 16;

function notesText(context: EventContext, slowNames: string | null, paint: Paint): string[] {
  const sentences = [...runNotesOf(context), ...(slowNames === null ? [] : [slowNames])];
  const noteLines = sentences.flatMap((sentence, index) =>
    withLabelColumn(index === 0 ? 'worth knowing' : '', bullet(sentence), NOTES_WIDTH),
  );
  const unmodelledLines = context.document.unmodelled.flatMap((sentence, index) =>
    withLabelColumn(index === 0 ? 'notes' : '', wrap(sentence, PAGE_WIDTH - NOTES_WIDTH), NOTES_WIDTH),
  );
  return [
    ...noteLines.map((line) => line.replace(/^worth knowing/, paint.bold('worth knowing'))),
    ...unmodelledLines,
  ];
}

function bullet(sentence: string): string[] {
  return wrap(sentence, PAGE_WIDTH - NOTES_WIDTH - 2).map(
    (line, index) => (index === 0 ? '· ' : '  ') + line,
  );
}

function footerText(context: ReportContext, paint: Paint): string[] {
  const replayLine = withLabelColumn('again', [context.replay], LABEL_WIDTH).join('');
  if (context.speed === '') return [replayLine];
  const freeWidth = PAGE_WIDTH - replayLine.length - context.speed.length;
  if (freeWidth >= 3) return [`${replayLine}${' '.repeat(freeWidth)}${paint.dim(context.speed)}`];
  return [replayLine, `${' '.repeat(LABEL_WIDTH)}${paint.dim(context.speed)}`];
}
