/** Formats one counterexample: its faults, their effects and causes, and the commands that reproduce it. */

import type { Finding as Cause } from '../../../analysis/explain/explanation.ts';
import { explainCounterexample } from '../../../analysis/search/counterexampleCauses.ts';
import type { SavedCounterexample } from '../../../analysis/search/saveCounterexamples.ts';
import type { Finding } from '../../../analysis/search/search.ts';
import { phasesOf } from '../../../domain/metrics/failoverPhases.ts';
import { isRepair, toRecordedAction } from '../../../domain/runResult/actions/classifyActions.ts';
import { timelineEntryText } from '../../../domain/runResult/actions/timelineEntryText.ts';
import type { RunDocument } from '../../../domain/runResult/runDocument.ts';
import { formatMs, formatNumber, formatTime, pluralize } from '../../../util/text/format.ts';
import { wrapCommand } from '../../../util/text/shellCommand.ts';
import type { Paint } from '../../../util/text/terminalColours.ts';
import { PAGE_WIDTH, withLabelColumn, wrap } from '../../../util/text/wrap.ts';
import { percentileText } from './measuredValues.ts';

const LABEL_WIDTH = 12;
const TIME_WIDTH = 11;
const KIND_WIDTH = 9;
/**
 * Only this many final steps of a causal chain are shown, because they name what blocked the failover or the
 * writes. `explain` shows the rest.
 */
const MAX_STEPS = 4;
const SIMULATOR_BUG_NOTICE =
  'A real Sentinel keeps this law, so this is an error of sentinelsim or of the law. Please report it with the file.';

interface TimelineLine {
  readonly at: number;
  readonly kind: 'fault' | 'repair' | 'then';
  readonly text: string;
}

function faultLines({ counterexample }: SavedCounterexample): TimelineLine[] {
  return counterexample.prepared.scenario.timeline.map((entry) => ({
    at: entry.atUs / 1000,
    kind: isRepair(toRecordedAction(entry.verb)) ? 'repair' : 'fault',
    text: timelineEntryText(entry),
  }));
}

function failoverLines(document: RunDocument): TimelineLine[] {
  const lines = document.failovers.map((failover): TimelineLine => {
    const { from, to, leader, outcome, promotedAt, tryAt, epoch } = failover;
    if (promotedAt === null) {
      return { at: tryAt, kind: 'then', text: `${leader} attempts a failover in epoch ${epoch}: ${outcome}` };
    }
    const { startAt, phases } = phasesOf(failover, document.events, document.actions);
    const parts = phases.map(({ name, ms }) => `${name} ${formatMs(ms)}`).join(' · ');
    const promoteIndex = phases.findIndex(({ name }) => name === 'promote');
    const at = phases.slice(0, promoteIndex + 1).reduce((sum, { ms }) => sum + ms, startAt);
    return { at, kind: 'then', text: `${to} is the master in place of ${from}, by ${leader} (${parts})` };
  });
  return lines.filter(({ text }) => !text.endsWith(': superseded'));
}

function lostWriteLines(causes: readonly Cause[]): TimelineLine[] {
  const lostWriteCauses = causes.filter(({ kind }) => kind === 'lost-writes');
  return lostWriteCauses.flatMap(({ subject, steps }) =>
    steps.map(({ at, node, what, because, rule }) => ({
      at: at ?? 0,
      kind: 'then' as const,
      text: `${lostWriteCauses.length > 1 ? `${subject}: ` : ''}${node ?? subject} ${what}: ${because}${rule === null ? '' : ` (${rule})`}`,
    })),
  );
}

function formatTimeline(lines: readonly TimelineLine[], paint: Paint): string[] {
  const width = 2 + TIME_WIDTH + 2 + KIND_WIDTH;
  return [...lines]
    .sort((a, b) => a.at - b.at)
    .flatMap(({ at, kind, text }) => {
      const label = `  ${formatTime(at).padStart(TIME_WIDTH)}  ${(kind === 'then' ? '' : kind).padEnd(KIND_WIDTH)}`;
      const wrapped = withLabelColumn(label, wrap(text, PAGE_WIDTH - width), width);
      return kind === 'then' ? wrapped : wrapped.map(paint.bold);
    });
}

/** True for causes that the timeline section does not cover. It already shows failovers and lost writes. */
function isMissingFromTimeline({ kind }: Cause): boolean {
  return kind === 'no-failover' || kind === 'refused-writes';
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
    ...(omitted === 0 ? [] : [`… ${pluralize(omitted, 'step')} before, see explain`]),
    ...shown,
  ];
}

function statisticsText(finding: Finding, { counterexample }: SavedCounterexample, seed: number): string {
  const { tally } = finding;
  const { shrinks, index } = counterexample;
  const frequency =
    finding.check.requirement?.percentile == null
      ? `broken in ${formatNumber(tally.violations)} of ${pluralize(tally.witnesses, 'run')}`
      : percentileText(finding);
  const faults = pluralize(
    counterexample.prepared.scenario.timeline.filter((entry) => !isRepair(toRecordedAction(entry.verb)))
      .length,
    'fault',
  );
  const shrunk =
    shrinks === null
      ? `${faults}, not shrunk`
      : shrinks === 0
        ? faults
        : `shrunk ${pluralize(shrinks, 'time')} to ${faults}`;
  return `${frequency} · seed ${seed + index}, ${shrunk}`;
}

/** The lines of the block. `seed` is the first seed of the search. */
export function counterexampleLines(saved: SavedCounterexample, seed: number, paint: Paint): string[] {
  const { finding, counterexample, file, replayArgs, explainArgs } = saved;
  const { check } = finding;
  const { document, causes } = explainCounterexample(check, counterexample);
  const block = (label: string, texts: readonly string[]) =>
    withLabelColumn(
      label,
      texts.flatMap((text) => wrap(text, PAGE_WIDTH - LABEL_WIDTH - 2)),
      LABEL_WIDTH,
    ).map((line) => `  ${line}`);
  const command = (label: string, args: readonly string[]) =>
    withLabelColumn(label, wrapCommand(args, LABEL_WIDTH + 2), LABEL_WIDTH).map((line) => `  ${line}`);
  const fixes = [...new Set(causes.flatMap(({ toChange }) => toChange))];
  const fixLines = fixes.length > 1 ? fixes.map((fix) => `· ${fix}`) : fixes;
  return [
    ...titleLines(saved, seed, paint),
    '',
    ...formatTimeline([...faultLines(saved), ...failoverLines(document), ...lostWriteLines(causes)], paint),
    ...block('found', counterexample.violation === null ? [] : [counterexample.violation]),
    ...block('why', causes.filter(isMissingFromTimeline).flatMap(causeLines)),
    ...block('to change', fixLines),
    ...block('', check.property?.holds === true ? [SIMULATOR_BUG_NOTICE] : []),
    '',
    ...(file === null ? [] : block('saved as', [file])),
    ...command('explained', explainArgs),
    ...command('again', replayArgs),
  ];
}

function titleLines(saved: SavedCounterexample, seed: number, paint: Paint): string[] {
  const { check } = saved.finding;
  const statistics = statisticsText(saved.finding, saved, seed);
  const isBuiltInCheck = check.property === null && check.requirement === null;
  const head = `✗ ${isBuiltInCheck ? check.statement : check.name}`;
  const statement = check.property === null ? [] : wrap(check.property.statement, PAGE_WIDTH - 2);
  const isShort = head.length + statistics.length + 3 <= PAGE_WIDTH;
  const red = (text: string) => paint.red(paint.bold(text));
  return [
    ...(isShort ? [`${red(head)}   ${statistics}`] : wrap(head, PAGE_WIDTH).map(red)),
    ...(isShort ? [] : wrap(statistics, PAGE_WIDTH - 2).map((line) => `  ${line}`)),
    ...statement.map((line) => `  ${line}`),
  ];
}
