/**
 * The terminal report of `sentinelsim test` for the built-in checks: a summary, a table, and the runs to
 * replay.
 */

import type { SavedCounterexample } from '../../../analysis/search/saveCounterexamples.ts';
import type { Finding, SearchSummary } from '../../../analysis/search/search.ts';
import type { Check, SearchPlan } from '../../../analysis/search/searchPlan.ts';
import { plainFaultText } from '../../../domain/runResult/actions/timelineEntryText.ts';
import type { TimelineEntry } from '../../../domain/scenario/scenario.ts';
import { formatExactMs, formatMs, formatNumber, pluralize } from '../../../util/text/format.ts';
import { wrapCommand } from '../../../util/text/shellCommand.ts';
import type { Paint } from '../../../util/text/terminalColours.ts';
import { PAGE_WIDTH, withLabelColumn, wrap } from '../../../util/text/wrap.ts';
import { counterexampleLines } from './counterexampleBlock.ts';
import { measuredText } from './measuredValues.ts';
import { speedText } from './testReport.ts';

/** How a check is shown in the table. */
interface CheckDisplay {
  readonly label: string;
  /** Formats the measured value. Null for a pass/fail check. */
  readonly show: ((value: number) => string) | null;
  /**
   * The label to show if the value is zero, for checks where zero is the goal, such as lost writes. Null for
   * other checks.
   */
  readonly none: string | null;
}

const formatTime = (ms: number) => (ms === 0 ? '0 s' : formatMs(ms));

const CHECK_DISPLAYS: Readonly<Record<string, CheckDisplay>> = {
  'takes-over': { label: 'another takes over, writes wait for', show: formatTime, none: null },
  'writes-go-on': { label: 'writes go on with any one node down', show: null, none: null },
  'comes-back': { label: 'all replicas are back in sync after', show: formatTime, none: null },
  'lost-writes': {
    label: 'acknowledged writes are lost',
    show: formatNumber,
    none: 'no acknowledged write is lost',
  },
  'second-master': {
    label: 'a second master takes writes for',
    show: formatTime,
    none: 'never do two masters take writes',
  },
};

function displayOf({ name, requirement }: Check): CheckDisplay {
  if (requirement === null) return CHECK_DISPLAYS[name]!;
  const format = (value: number) => measuredText(requirement.expectation, value);
  return { label: name, show: format, none: null };
}

const LABEL_WIDTH = 36;
const FIGURE_WIDTH = 12;
const MARGIN = 11;

/** Summarizes a timeline, e.g. `redis-master crashes, back in 30 s`. */
function describeTimeline(timeline: readonly TimelineEntry[]): string {
  const [first, second] = timeline;
  if (first === undefined) return 'nothing fails';
  if (timeline.length > 2) return pluralize(timeline.length, 'fault');
  if (second === undefined) return plainFaultText(first);
  if (second.verb.do !== 'start') return `${plainFaultText(first)}, ${plainFaultText(second)}`;
  return `${plainFaultText(first)}, back in ${formatExactMs((second.atUs - first.atUs) / 1000)}`;
}

function worstFaultText({ counterexample }: Finding): string {
  return counterexample === null ? '' : describeTimeline(counterexample.prepared.scenario.timeline);
}

function isWarning({ check, verdict, worst }: Finding): boolean {
  return verdict === 'held' && displayOf(check).none !== null && (worst?.value ?? 0) > 0;
}

/** The sort order of rows: failed checks, then warnings such as lost writes, then the rest. */
function sortRank(finding: Finding): number {
  return finding.verdict === 'falsified' ? 0 : isWarning(finding) ? 1 : 2;
}

function rowLines(finding: Finding, paint: Paint): string[] {
  const { check, verdict, worst, median } = finding;
  const { label, show, none } = displayOf(check);
  const text = none === null || isWarning(finding) ? label : none;
  const mark =
    verdict === 'falsified' ? paint.red('✗') : isWarning(finding) ? paint.yellow('!') : paint.green('✓');
  const figures = [median, worst].map((each) =>
    show === null || each === null || text === none ? '' : show(each.value),
  );
  const cells = figures.map((text) => text.padStart(FIGURE_WIDTH)).join('');
  const indent = 2 + LABEL_WIDTH + 2 * FIGURE_WIDTH + 3;
  const when = wrap(worstFaultText(finding), PAGE_WIDTH - indent);
  const [head = '', ...rest] = when;
  return [
    `${mark} ${text.padEnd(LABEL_WIDTH)}${cells}   ${head}`.trimEnd(),
    ...rest.map((line) => ' '.repeat(indent) + line),
  ];
}

function capitalize(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}

/** The summary sentence: the first failed check, or else the worst downtime and write loss. */
function summarySentence({ findings, runs }: SearchSummary): string {
  if (runs === 0) return 'No run was made.';
  const failed = findings.find(({ verdict }) => verdict === 'falsified');
  if (failed !== undefined) {
    const [first] = failed.counterexample!.prepared.scenario.timeline;
    const when = first === undefined ? '' : ` when ${plainFaultText(first)}`;
    const violation = failed.counterexample!.violation ?? '';
    // The text looks like `nobody takes over: no write is taken ...`; the fault is inserted before the colon.
    const what =
      failed.check.requirement === null ? violation : `${failed.check.name} is not kept: ${violation}`;
    return `${capitalize(what.replace(/:|$/, `${when}$&`))}.`;
  }
  const worst = (name: string) => findings.find(({ check }) => check.name === name)?.worst?.value ?? 0;
  const [waitMs, lost] = [worst('takes-over'), worst('lost-writes')];
  const waits = waitMs === 0 ? 'no write waits' : `writes wait for ${formatMs(waitMs)} at most`;
  const losses = lost === 0 ? 'none is lost' : `up to ${pluralize(lost, 'acknowledged write')} are lost`;
  return `It survives every fault that was tried: ${waits}, ${losses}.`;
}

const SINGLE_FAULTS_TEXT =
  'every node crashes, hangs, is cut off, loses power and is shut down, for long and for short, one at a time; every master is told to fail over';
const CLIENTS_TEXT = 'applications write 10 times a second, one of them beside each master';

function methodText({ runs }: SearchSummary, { space, seed }: SearchPlan): string {
  const hasNoAddedFaults = space.kind === 'around' && space.kinds.length === 0;
  const faults =
    space.kind === 'single'
      ? SINGLE_FAULTS_TEXT
      : hasNoAddedFaults
        ? 'the scenario as it is'
        : 'random faults';
  const writes = space.kind !== 'clusters' && space.base.isDeployment ? `; ${CLIENTS_TEXT}` : '';
  const seeds = runs < 2 ? `seed ${seed}` : `seeds ${seed} to ${seed + runs - 1}`;
  return `${faults}${writes}; ${pluralize(runs, 'run')}, ${seeds}`;
}

/** The whole report. Its last line is a command that the user can run next. */
export function deploymentReportText(
  search: SearchSummary,
  saved: readonly SavedCounterexample[],
  plan: SearchPlan,
  paint: Paint,
): string {
  const name = plan.space.kind === 'clusters' ? '' : plan.space.base.scenario.name;
  const rows = search.findings.filter(({ verdict }) => verdict !== 'not tested');
  rows.sort((a, b) => sortRank(a) - sortRank(b));
  const isFirst = ({ file }: SavedCounterexample, index: number) =>
    file === null || saved.findIndex((each) => each.file === file) === index;
  const runs = saved.filter(isFirst);
  const falsified = runs.filter(({ finding }) => finding.verdict === 'falsified');
  const worst = runs.filter((each) => !falsified.includes(each));
  const title = `${name}   `;
  const [first = '', ...more] = withLabelColumn(
    title,
    wrap(summarySentence(search), PAGE_WIDTH - title.length),
    title.length,
  );
  const columns = ['median', 'worst'].map((word) => word.padStart(FIGURE_WIDTH)).join('');
  return [
    paint.bold(first),
    ...more.map(paint.bold),
    '',
    paint.dim(`${' '.repeat(2 + LABEL_WIDTH)}${columns}   the worst when`),
    ...rows.flatMap((finding) => rowLines(finding, paint)),
    '',
    ...withLabelColumn('tested', wrap(methodText(search, plan), PAGE_WIDTH - MARGIN), MARGIN),
    ...withLabelColumn('speed', [speedText(search)], MARGIN),
    ...withLabelColumn(
      'the worst',
      worst.flatMap(({ replayArgs }) => wrapCommand(replayArgs, MARGIN)),
      MARGIN,
    ),
    ...falsified.flatMap((each) => ['', ...counterexampleLines(each, plan.seed, paint)]),
  ].join('\n');
}
