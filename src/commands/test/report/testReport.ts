/** The terminal report of `sentinelsim test` for protocol properties and requirements. */

import { headlineOf, labelledText } from '../../../cli/screen.ts';
import {
  asLowerBound,
  formatExactMs,
  formatList,
  formatMs,
  formatNumber,
  pluralize,
} from '../../../util/text/format.ts';
import type { Paint } from '../../../util/text/terminalColours.ts';
import { PAGE_WIDTH, wrap, wrapItems } from '../../../util/text/wrap.ts';
import { measuredText, percentileText } from '../../../verdict/measuredValues.ts';
import { type SearchFinding, type SearchSummary, verdictOfSearch } from '../../../verdict/search/search.ts';
import {
  assembleReport,
  inconclusiveSentences,
  type TestReport,
  type TestReportContext,
} from './reportLayout.ts';

const MARKS: Readonly<Record<SearchFinding['verdict'], string>> = {
  held: '✓',
  falsified: '✗',
  'not tested': '·',
};
const NAME_WIDTH = 33;
const RUNS_WIDTH = 12;

function colourOf(verdict: SearchFinding['verdict'], paint: Paint): (text: string) => string {
  if (verdict === 'held') return paint.green;
  return verdict === 'falsified' ? paint.red : paint.dim;
}

/** The indexes of the runs that {@link detailTexts} mentions. */
export function reportedRunIndexes({ tally, atPercentile, worst, check }: SearchFinding): number[] {
  const atWorst = check.requirement === null ? null : worst;
  return [tally.first, tally.tightest, atPercentile ?? atWorst].flatMap((each) => each?.index ?? []);
}

/** The statistics shown next to the name of a check. */
function detailTexts({ tally, atPercentile, ...finding }: SearchFinding, seed: number): readonly string[] {
  const { violations, first, tightest } = tally;
  const parts: string[] = [];
  if (violations > 0)
    parts.push(`failed in ${formatNumber(violations)}, first with seed ${seed + first!.index}`);
  if (tightest !== null) {
    const { observedMs, boundMs, isMinimum, index } = tightest;
    const limit = `${isMinimum ? 'at least ' : ''}${formatExactMs(Math.round(boundMs))}`;
    parts.push(`${formatMs(observedMs)} of ${limit} (seed ${seed + index})`);
  }
  const { worst, check } = finding;
  if (atPercentile === null && worst !== null && check.requirement !== null) {
    const value = asLowerBound(measuredText(check.requirement.expectation, worst.value), worst.isOpen);
    parts.push(`worst ${value} (seed ${seed + worst.index})`);
  }
  if (atPercentile !== null) {
    parts.push(`${percentileText({ tally, atPercentile, ...finding })} (seed ${seed + atPercentile.index})`);
  }
  return parts;
}

function findingLines(finding: SearchFinding, seed: number, paint: Paint): string[] {
  const { check, verdict, tally } = finding;
  const runs = verdict === 'not tested' ? 'no run' : pluralize(tally.witnesses, 'run');
  const figures = `${runs.padStart(RUNS_WIDTH)}   `;
  const indent = 2 + NAME_WIDTH + figures.length;
  const [head = '', ...rest] = wrapItems(detailTexts(finding, seed), PAGE_WIDTH - indent);
  const mark = colourOf(verdict, paint)(MARKS[verdict]);
  const names = wrap(check.name, check.name.length < NAME_WIDTH ? NAME_WIDTH : PAGE_WIDTH - 2);
  const lines = [...names.slice(0, -1)];
  const last = names.at(-1)!;
  if (last.length < NAME_WIDTH) lines.push(`${last.padEnd(NAME_WIDTH)}${figures}${head}`);
  else lines.push(last, `${' '.repeat(NAME_WIDTH)}${figures}${head}`);
  const all = [...lines, ...rest.map((line) => ' '.repeat(indent - 2) + line)].map((line) => line.trimEnd());
  const text = verdict === 'not tested' ? all.map(paint.dim) : all;
  return text.map((line, index) => `${index === 0 ? mark : ' '} ${line}`);
}

export interface PropertyReportContext extends TestReportContext {
  /** Properties that were skipped because real Sentinel violates them, although users often expect them. */
  readonly skipped: readonly string[];
}

function verdictText({ findings, runs }: SearchSummary): string {
  const named = (verdict: SearchFinding['verdict']) => findings.filter((each) => each.verdict === verdict);
  const [failed, passed, untested] = [named('falsified'), named('held'), named('not tested')];
  const inRuns = `in ${pluralize(runs, 'run')}`;
  const checks = pluralize(findings.length, 'check');
  if (failed.length === 1)
    return `${failed[0]!.check.name} failed ${failed[0]!.tally.violations > 0 ? `in ${formatNumber(failed[0]!.tally.violations)} of ${pluralize(failed[0]!.tally.witnesses, 'run')}` : inRuns}.`;
  if (failed.length > 1) return `${failed.length} of ${checks} failed ${inRuns}.`;
  if (untested.length === 0) return `${checks} passed ${inRuns}.`;
  return `${passed.length} of ${checks} passed ${inRuns}. No run exercised the other ${untested.length}; add runs or faults.`;
}

/** Without `--verbose`, more passing checks than this are only counted. */
const MAX_LISTED = 6;

const statementLines = ({ check }: SearchFinding): string[] =>
  wrap(check.property?.statement ?? '', PAGE_WIDTH - 4).map((line) => `    ${line}`);

/** One row for the checks that pass, and one for those that no run exercised. */
function countRows(findings: readonly SearchFinding[], paint: Paint): string[][] {
  return (['held', 'not tested'] as const).flatMap((verdict) => {
    const { length } = findings.filter((each) => each.verdict === verdict);
    const checks = pluralize(length, 'check');
    const text = verdict === 'held' ? `${checks} passed` : `No run exercised ${checks}`;
    return length === 0 ? [] : [[`${colourOf(verdict, paint)(MARKS[verdict])} ${text} (see --verbose)`]];
  });
}

const ROW_ORDER: readonly SearchFinding['verdict'][] = ['falsified', 'held', 'not tested'];

export function searchReport(context: PropertyReportContext, paint: Paint): TestReport {
  const { summary: search, plan, skipped, knownFailures = [] } = context;
  const { findings } = search;
  const title = `  ${'Check'.padEnd(NAME_WIDTH)}${'Exercised in'.padStart(RUNS_WIDTH)}   `;
  const sorted = ROW_ORDER.flatMap((verdict) => findings.filter((each) => each.verdict === verdict));
  const isVerbose = context.maxLines === Number.POSITIVE_INFINITY;
  const failed = findings.filter((each) => each.verdict === 'falsified');
  const listed = isVerbose || (failed.length === 0 && findings.length <= MAX_LISTED) ? sorted : failed;
  const hasTimes = listed.some(({ tally, atPercentile }) => tally.tightest !== null || atPercentile !== null);
  const verdict = verdictOfSearch(search, knownFailures);
  const text = verdict === 'INCONCLUSIVE' ? inconclusiveSentences(search) : verdictText(search);
  return assembleReport(context, paint, {
    headline: headlineOf({ verdict, result: text, knownFailures }, paint),
    rows: [
      ...(listed.length === 0
        ? []
        : [[paint.dim(`${title}${hasTimes ? 'Closest to its limit' : ''}`.trimEnd())]]),
      ...listed.map((finding) => [
        ...findingLines(finding, plan.seed, paint),
        ...(isVerbose ? [] : statementLines(finding)),
      ]),
      ...countRows(
        sorted.filter((each) => !listed.includes(each)),
        paint,
      ),
    ],
    method:
      skipped.length === 0 || (failed.length > 0 && !isVerbose)
        ? []
        : labelledText(
            'Skipped',
            isVerbose
              ? `Real Sentinel violates ${formatList(skipped)}. Select one with --property.`
              : `${pluralize(skipped.length, 'property', 'properties')} that real Sentinel is known to violate. --verbose names them.`,
          ),
  });
}
