/** The terminal report of `sentinelsim test` for protocol properties and requirements. */

import type { SavedCounterexample } from '../../../analysis/search/saveCounterexamples.ts';
import type { Finding, SearchSummary } from '../../../analysis/search/search.ts';
import { formatExactMs, formatMs, formatNumber, pluralize } from '../../../util/text/format.ts';
import { wrapCommand } from '../../../util/text/shellCommand.ts';
import type { Paint } from '../../../util/text/terminalColours.ts';
import { PAGE_WIDTH, withLabelColumn, wrap, wrapItems } from '../../../util/text/wrap.ts';
import { counterexampleLines } from './counterexampleBlock.ts';
import { measuredText, percentileText } from './measuredValues.ts';

const MARKS: Readonly<Record<Finding['verdict'], string>> = { held: '✓', falsified: '✗', 'not tested': '·' };
const NAME_WIDTH = 33;
const RUNS_WIDTH = 12;
const LABEL_WIDTH = 11;

function colorOf(verdict: Finding['verdict'], paint: Paint): (text: string) => string {
  if (verdict === 'held') return paint.green;
  return verdict === 'falsified' ? paint.red : paint.dim;
}

/** The indexes of the runs that {@link detailTexts} mentions. */
export function reportedRunIndexes({ tally, atPercentile, worst, check }: Finding): number[] {
  const atWorst = check.requirement === null ? null : worst;
  return [tally.first, tally.tightest, atPercentile ?? atWorst].flatMap((each) => each?.index ?? []);
}

/** The statistics shown next to the name of a check. */
function detailTexts({ tally, atPercentile, ...finding }: Finding, seed: number): readonly string[] {
  const { violations, first, tightest } = tally;
  const parts: string[] = [];
  if (violations > 0)
    parts.push(`broken in ${formatNumber(violations)}, first by seed ${seed + first!.index}`);
  if (tightest !== null) {
    const { observedMs, boundMs, index } = tightest;
    parts.push(`${formatMs(observedMs)} of ${formatExactMs(Math.round(boundMs))} (seed ${seed + index})`);
  }
  const { worst, check } = finding;
  if (atPercentile === null && worst !== null && check.requirement !== null) {
    const value = measuredText(check.requirement.expectation, worst.value);
    parts.push(`${value} at worst (seed ${seed + worst.index})`);
  }
  if (atPercentile !== null) {
    parts.push(`${percentileText({ tally, atPercentile, ...finding })} (seed ${seed + atPercentile.index})`);
  }
  return parts;
}

function findingLines(finding: Finding, seed: number, paint: Paint): string[] {
  const { check, verdict, tally } = finding;
  const runs = verdict === 'not tested' ? 'no run' : pluralize(tally.witnesses, 'run');
  const figures = `${runs.padStart(RUNS_WIDTH)}   `;
  const indent = 2 + NAME_WIDTH + figures.length;
  const [head = '', ...rest] = wrapItems(detailTexts(finding, seed), PAGE_WIDTH - indent);
  const mark = colorOf(verdict, paint)(MARKS[verdict]);
  const names = wrap(check.name, check.name.length < NAME_WIDTH ? NAME_WIDTH : PAGE_WIDTH - 2);
  const lines = [...names.slice(0, -1)];
  const last = names.at(-1)!;
  if (last.length < NAME_WIDTH) lines.push(`${last.padEnd(NAME_WIDTH)}${figures}${head}`);
  else lines.push(last, `${' '.repeat(NAME_WIDTH)}${figures}${head}`);
  const all = [...lines, ...rest.map((line) => ' '.repeat(indent - 2) + line)].map((line) => line.trimEnd());
  const text = verdict === 'not tested' ? all.map(paint.dim) : all;
  return text.map((line, index) => `${index === 0 ? mark : ' '} ${line}`);
}

function tableLines({ findings }: SearchSummary, seed: number, paint: Paint): string[] {
  const kinds = new Set(findings.map(({ check }) => (check.requirement === null ? 'law' : 'requirement')));
  const hasTimes = findings.some(
    ({ tally, atPercentile }) => tally.tightest !== null || atPercentile !== null,
  );
  const title = `  ${[...kinds].join(' or ').padEnd(NAME_WIDTH)}${'tested in'.padStart(RUNS_WIDTH)}   `;
  const head = `${title}${hasTimes ? 'nearest to its limit' : ''}`.trimEnd();
  return [paint.dim(head), ...findings.flatMap((finding) => findingLines(finding, seed, paint))];
}

export interface ReportContext {
  /** The tested path, or a placeholder if there is none. */
  readonly target: string;
  /** Description of the search, e.g. `200 runs with random faults`. */
  readonly about: string;
  readonly seed: number;
  /** The command line that continues where this search ended. */
  readonly next: readonly string[];
  /**
   * Properties that `--laws` skipped because real Sentinel violates them, although users often expect them to
   * hold.
   */
  readonly unasked: readonly string[];
}

/**
 * Reports runs per second per core, based on wall-clock time. Time spent shrinking counterexamples is shown
 * separately.
 */
export function speedText(search: SearchSummary): string {
  const { runs, runsMs, shrinkingMs, simulatedMs, processes, findings } = search;
  const runsPerSecond = runs / (runsMs / 1000) / processes;
  const rounded = runsPerSecond < 10 ? runsPerSecond.toFixed(1) : formatNumber(Math.round(runsPerSecond));
  const length = runs === 0 ? '' : ` of ${formatNumber(Math.round(simulatedMs / runs / 1000))} s`;
  const hasShrunk = findings.some(({ counterexample }) => counterexample !== null);
  const shrinking = hasShrunk ? ` · shrinking ${formatMs(shrinkingMs)}` : '';
  return `${rounded} runs${length} a second and core (${pluralize(processes, 'core')}) · ${formatMs(runsMs)} in all${shrinking}`;
}

function verdictCountsText(findings: readonly Finding[]): string {
  const countOf = (verdict: Finding['verdict']) => findings.filter((each) => each.verdict === verdict).length;
  const untested = countOf('not tested');
  return [
    ...(countOf('held') === 0 ? [] : [`${countOf('held')} held`]),
    ...(countOf('falsified') === 0 ? [] : [`${countOf('falsified')} falsified`]),
    ...(untested === 0
      ? []
      : [`${untested} not put to the test: that takes more runs (--runs, --time), or other faults`]),
  ].join(' · ');
}

/**
 * The whole report. Its last line is a command that replays the last counterexample or continues the search.
 */
export function searchReportText(
  search: SearchSummary,
  saved: readonly SavedCounterexample[],
  { target, about, seed, next, unasked }: ReportContext,
  paint: Paint,
): string {
  const block = (label: string, text: string) =>
    withLabelColumn(label, wrap(text, PAGE_WIDTH - LABEL_WIDTH), LABEL_WIDTH);
  const head = `${target}   ${about}`;
  const title =
    head.length <= PAGE_WIDTH
      ? [head.replace(target, () => paint.bold(target))]
      : [paint.bold(target), about];
  if (search.runs === 0) return [...title, '', ...block('result', 'no run was made')].join('\n');
  return [
    ...title,
    '',
    ...tableLines(search, seed, paint),
    '',
    ...block('result', verdictCountsText(search.findings)),
    ...(unasked.length === 0
      ? []
      : block(
          'not asked',
          `${unasked.join(', ')}: people expect them, a real Sentinel breaks them (--property)`,
        )),
    ...block('speed', speedText(search)),
    ...(saved.length > 0 ? [] : withLabelColumn('next', wrapCommand(next, LABEL_WIDTH), LABEL_WIDTH)),
    ...saved.flatMap((each) => ['', ...counterexampleLines(each, seed, paint)]),
  ].join('\n');
}
