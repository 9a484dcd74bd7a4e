/** Formats one counterexample: its faults, their effects and causes, and the commands that reproduce it. */

import type { FirstDiagnosis } from '../../../diagnosis/repair/causeOfTest.ts';
import { knownViolationOf } from '../../../domain/deployment/versions/versions.ts';
import { phasesOf } from '../../../domain/metrics/failoverPhases.ts';
import { isRepair, toRecordedAction } from '../../../domain/runResult/actions/classifyActions.ts';
import { timelineEntryText } from '../../../domain/runResult/actions/timelineEntryText.ts';
import type { RunDocument } from '../../../domain/runResult/runDocument.ts';
import { otherSeedsText } from '../../../experiment/shrinking/otherSeeds.ts';
import type { Finding as Cause } from '../../../explain/explanation.ts';
import type { LintContext } from '../../../lint/lintContext.ts';
import { formatNumber, formatRoughTime, formatTime, pluralize } from '../../../util/text/format.ts';
import { shellCommand } from '../../../util/text/shellCommand.ts';
import type { Paint } from '../../../util/text/terminalColours.ts';
import { PAGE_WIDTH, withLabelColumn, wrap } from '../../../util/text/wrap.ts';
import {
  countFaults,
  earlierFailoverOf,
  podEntryText,
  withoutPreparation,
} from '../../../verdict/faultSummary.ts';
import { filesOf } from '../../../verdict/filesOf.ts';
import { percentileText } from '../../../verdict/measuredValues.ts';
import {
  type ExplainedCounterexample,
  explainCounterexample,
} from '../../../verdict/search/counterexampleCauses.ts';
import type { SavedCounterexample } from '../../../verdict/search/saveCounterexamples.ts';
import type { SearchFinding } from '../../../verdict/search/search.ts';
import type { SearchPlan } from '../../../verdict/search/searchPlan.ts';

const LABEL_WIDTH = 9;
const TIME_WIDTH = 11;
const KIND_WIDTH = 9;
/**
 * Only this many final steps of a causal chain are shown, because they name what blocked the failover or the
 * writes. `explain` shows the rest.
 */
const MAX_STEPS = 4;
const SIMULATOR_BUG_NOTICE =
  'Real Sentinel satisfies this property and no setting explains the failure, so it may be a bug in sentinelsim. Please report it with the saved scenario.';

interface TimelineLine {
  readonly at: number;
  readonly kind: 'fault' | 'repair' | 'then' | 'effect';
  readonly text: string;
}

function faultLines({ counterexample }: SavedCounterexample, plan: SearchPlan): TimelineLine[] {
  const { scenario } = counterexample.prepared;
  const failover = earlierFailoverOf(counterexample, plan);
  const { timeline } = failover === null ? scenario : withoutPreparation(counterexample, plan);
  const lines = timeline.map(
    (entry): TimelineLine => ({
      at: entry.atUs / 1000,
      kind: isRepair(toRecordedAction(entry.verb)) ? 'repair' : 'fault',
      text: podEntryText(entry, scenario) ?? timelineEntryText(entry),
    }),
  );
  if (failover === null) return lines;
  const at = scenario.timeline.find(({ verb }) => verb.do === 'kill')!.atUs / 1000;
  return [
    { at, kind: 'then', text: `the first master crashes, and rejoins as a replica of ${failover.promoted}` },
    ...lines,
  ];
}

function failoverLines(document: RunDocument): TimelineLine[] {
  const shown = document.failovers.filter(
    ({ outcome, promotedAt }) => outcome !== 'superseded' || promotedAt !== null,
  );
  return shown.map((failover): TimelineLine => {
    const { from, to, leader, outcome, promotedAt, tryAt, epoch } = failover;
    if (promotedAt === null) {
      return { at: tryAt, kind: 'then', text: `${leader} attempts a failover in epoch ${epoch}: ${outcome}` };
    }
    const { startAt, phases } = phasesOf(failover, document.events, document.actions);
    const promoteIndex = phases.findIndex(({ name }) => name === 'promote');
    const at = phases.slice(0, promoteIndex + 1).reduce((sum, { ms }) => sum + ms, startAt);
    return { at, kind: 'then', text: `${leader} promotes ${to} to replace ${from}` };
  });
}

function lostWriteLines(causes: readonly Cause[], withRules = true): TimelineLine[] {
  const lostWriteCauses = causes.filter(({ kind }) => kind === 'lost-writes');
  return lostWriteCauses.flatMap(({ subject, steps }) =>
    steps.map(({ at, node, what, because, rule }) => ({
      at: at ?? 0,
      kind: 'then' as const,
      text: `${lostWriteCauses.length > 1 ? `${subject}: ` : ''}${node ?? subject} ${what}${because === '' ? '' : `: ${because}`}${rule === null || !withRules ? '' : ` (${rule})`}`,
    })),
  );
}

const briefTime = (ms: number): string => (ms === Infinity ? '' : ms < 0 ? 'earlier' : formatRoughTime(ms));

function formatTimeline(lines: readonly TimelineLine[], paint: Paint, timeText = formatTime): string[] {
  const width = 2 + TIME_WIDTH + 2 + KIND_WIDTH;
  return [...lines]
    .sort((a, b) => a.at - b.at)
    .flatMap(({ at, kind, text }) => {
      const label = `  ${timeText(at).padStart(TIME_WIDTH)}  ${(kind === 'then' ? '' : kind).padEnd(KIND_WIDTH)}`;
      const wrapped = withLabelColumn(label, wrap(text, PAGE_WIDTH - width), width);
      return kind === 'fault' || kind === 'repair' ? wrapped.map(paint.bold) : wrapped;
    });
}

/** True for causes that the timeline section does not cover. It already shows failovers and lost writes. */
function isMissingFromTimeline({ kind }: Cause): boolean {
  return kind !== 'failover' && kind !== 'lost-writes';
}

/** Explains why no replica was promoted, or why writes were refused. */
function causeLines(cause: Cause): string[] {
  const steps = cause.steps.filter(({ because }) => because !== '');
  const shown = steps.slice(-MAX_STEPS).map(({ at, node, what, because, rule }) => {
    const when = at === null ? '' : `${formatTime(at)}: `;
    return `${when}${node === null ? '' : `${node} `}${what}: ${because}${rule === null ? '' : ` (${rule})`}`;
  });
  const omitted = steps.length - shown.length;
  return [
    cause.title,
    ...(omitted === 0 ? [] : [`(explain shows ${pluralize(omitted, 'earlier step')})`]),
    ...shown,
  ];
}

function statisticsText(
  finding: SearchFinding,
  { counterexample }: SavedCounterexample,
  plan: SearchPlan,
): string {
  const { tally } = finding;
  const { shrinks, index, otherSeeds } = counterexample;
  const frequency =
    finding.check.requirement?.percentile == null
      ? `failed in ${formatNumber(tally.violations)} of ${pluralize(tally.witnesses, 'relevant run')}`
      : percentileText(finding);
  const faults = pluralize(countFaults(withoutPreparation(counterexample, plan)), 'fault');
  const shrunk =
    shrinks === null
      ? `${faults}, not shrunk`
      : shrinks === 0
        ? faults
        : `shrunk ${pluralize(shrinks, 'time')} to ${faults}`;
  return `${frequency} · seed ${plan.space.kind === 'single' || finding.check.requirement?.faults ? counterexample.seed : plan.seed + index}, ${shrunk}${otherSeeds ? ` · ${otherSeedsText(otherSeeds)}` : ''}`;
}

function block(label: string, texts: readonly string[]): string[] {
  const lines = texts.flatMap((text) => wrap(text, PAGE_WIDTH - LABEL_WIDTH - 2));
  return withLabelColumn(label, lines, LABEL_WIDTH).map((line) => `  ${line}`);
}

function bugNoticeLines(
  { finding: { check }, counterexample: { prepared } }: SavedCounterexample,
  causes: readonly Cause[],
  diagnosis: FirstDiagnosis | undefined,
): string[] {
  if (check.property?.holds !== true) return [];
  const isExplained =
    check.property.dependsOnSettings ||
    diagnosis?.cause.defects.length ||
    causes.some(({ lasting }) => lasting) ||
    knownViolationOf(check.name, prepared.scenario.deployment) !== null;
  return block('', isExplained ? [] : [SIMULATOR_BUG_NOTICE]);
}

export const mainCauseOf = (causes: readonly Cause[]): Cause | undefined =>
  causes.find(isMissingFromTimeline) ?? causes[0];

const filesOfPlan = ({ space }: SearchPlan): LintContext | null =>
  space.kind === 'clusters' ? null : filesOf(space.base);

export const explainSaved = (
  { finding, counterexample }: SavedCounterexample,
  plan: SearchPlan,
): ExplainedCounterexample => explainCounterexample(finding.check, counterexample, () => filesOfPlan(plan));

/** The whole block. */
export function counterexampleLines(
  saved: SavedCounterexample,
  plan: SearchPlan,
  paint: Paint,
  diagnosis?: FirstDiagnosis,
): string[] {
  const { counterexample, replayArgs, explainArgs } = saved;
  const { document, causes } = explainSaved(saved, plan);
  const command = (label: string, args: readonly string[]) =>
    `  ${label.padEnd(LABEL_WIDTH)}${shellCommand(args)}`;
  return [
    ...titleLines(saved, plan, paint),
    '',
    ...formatTimeline(
      [...faultLines(saved, plan), ...failoverLines(document), ...lostWriteLines(causes)],
      paint,
    ),
    ...block('Result', counterexample.violation === null ? [] : [counterexample.violation]),
    ...block('Why', causes.filter(isMissingFromTimeline).flatMap(causeLines)),
    ...bugNoticeLines(saved, causes, diagnosis),
    '',
    command('Explain', explainArgs),
    command('Replay', replayArgs),
  ];
}

/** The parts of the block that fit `maxLines`, chosen by importance. Empty if not even the title fits. */
export function briefCounterexampleLines(
  saved: SavedCounterexample,
  plan: SearchPlan,
  paint: Paint,
  maxLines: number,
  diagnosis?: FirstDiagnosis,
): string[] {
  const { finding, counterexample } = saved;
  const { document, causes } = explainSaved(saved, plan);
  const { otherSeeds, shrinks } = counterexample;
  const unshrunk = shrinks === null && finding.check.property ? ' (not shrunk)' : '';
  const again = otherSeeds ? `, which ${otherSeedsText(otherSeeds)}` : '';
  const title = [`One of the failing runs${unshrunk}${again}:`];
  let freeLines = maxLines - title.length;
  if (freeLines < 0) return [];
  const firstThatFits = (...choices: readonly string[][]): string[] => {
    const lines = choices.find(({ length }) => length <= freeLines) ?? [];
    freeLines -= lines.length;
    return lines;
  };
  const notice = firstThatFits(bugNoticeLines(saved, causes, diagnosis));
  const main = mainCauseOf(causes);
  const format = (lines: readonly TimelineLine[]) => formatTimeline(lines, paint, briefTime);
  const faults = firstThatFits(format(faultLines(saved, plan)));
  const effects = [finding.check.property && counterexample.violation, main?.title].flatMap((text) =>
    text ? firstThatFits(format([{ at: Infinity, kind: 'effect', text }])) : [],
  );
  freeLines += faults.length;
  const withFailovers = [...faultLines(saved, plan), ...failoverLines(document)];
  const losses = main?.kind === 'lost-writes' ? lostWriteLines([main], false) : [];
  const timeline = firstThatFits(format([...withFailovers, ...losses]), format(withFailovers), faults);
  return [...title, ...timeline, ...effects, ...notice];
}

function titleLines(saved: SavedCounterexample, plan: SearchPlan, paint: Paint): string[] {
  const { check } = saved.finding;
  const statistics = statisticsText(saved.finding, saved, plan);
  const isBuiltInCheck = check.property === null && check.requirement === null;
  const head = `✗ ${isBuiltInCheck ? `Expected: ${check.statement}` : check.name}`;
  const statement = check.property === null ? [] : wrap(check.property.statement, PAGE_WIDTH - 2);
  const isShort = head.length + statistics.length + 3 <= PAGE_WIDTH;
  const red = (text: string) => paint.red(paint.bold(text));
  return [
    ...(isShort ? [`${red(head)}   ${statistics}`] : wrap(head, PAGE_WIDTH).map(red)),
    ...(isShort ? [] : wrap(statistics, PAGE_WIDTH - 2).map((line) => `  ${line}`)),
    ...statement.map((line) => `  ${line}`),
  ];
}
