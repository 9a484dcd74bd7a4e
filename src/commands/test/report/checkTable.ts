/** The table of `sentinelsim test --verbose`, with the median and the worst value of each check. */

import { asLowerBound, formatNumber } from '../../../util/text/format.ts';
import type { Paint } from '../../../util/text/terminalColours.ts';
import { PAGE_WIDTH, wrapKeepingUnits } from '../../../util/text/wrap.ts';
import { counterexampleSummary } from '../../../verdict/faultSummary.ts';
import { durationCell, measuredText } from '../../../verdict/measuredValues.ts';
import type { SearchFinding, SearchSummary } from '../../../verdict/search/search.ts';
import type { Check, SearchPlan } from '../../../verdict/search/searchPlan.ts';
import { limitsUnbounded } from '../../../verdict/search/unboundedFigures.ts';
import { untestedText } from './reportLayout.ts';

/** How a check is shown in the table. */
interface CheckDisplay {
  readonly label: string;
  /** Formats the measured value. Null for a pass/fail check. */
  readonly show: ((value: number) => string) | null;
  /** True if any value above zero is worth a warning, although it does not fail the test. */
  readonly warnsAboveZero: boolean;
  /** Replaces the figures if the check fails. */
  readonly failure?: string;
}

const CHECK_DISPLAYS: Readonly<Record<string, CheckDisplay>> = {
  'keeps-data': { label: 'Earlier data is kept', failure: 'lost', show: null, warnsAboveZero: false },
  'takes-over': {
    label: 'Write downtime',
    failure: 'no failover',
    show: durationCell,
    warnsAboveZero: false,
  },
  'writes-go-on': { label: 'Writes resume before repair', failure: 'no', show: null, warnsAboveZero: false },
  'comes-back': {
    label: 'Time from repair to in sync',
    failure: 'never',
    show: durationCell,
    warnsAboveZero: false,
  },
  'lost-writes': { label: 'Lost writes', show: formatNumber, warnsAboveZero: true },
  'second-master': { label: 'Split brain', show: durationCell, warnsAboveZero: true },
};

export function displayOf({ name, requirement }: Check): CheckDisplay {
  if (requirement === null) return CHECK_DISPLAYS[name] ?? { label: name, show: null, warnsAboveZero: false };
  return {
    label: name,
    show: (value) => measuredText(requirement.expectation, value),
    warnsAboveZero: false,
  };
}

const LABEL_WIDTH = 30;
const MIN_FIGURE_WIDTH = 8;

function isWarning({ check, verdict, worst }: SearchFinding): boolean {
  return verdict === 'held' && displayOf(check).warnsAboveZero && (worst?.value ?? 0) > 0;
}

const FIGURE_ROWS = ['takes-over', 'lost-writes', 'second-master'];

/** The sort order of rows: failed checks, the main figures, thresholds, then the rest. */
function sortRank({ verdict, check }: SearchFinding): number {
  if (verdict === 'falsified') return 0;
  if (FIGURE_ROWS.includes(check.name)) return 1;
  return check.requirement === null ? 3 : 2;
}

function markOf(finding: SearchFinding, unbounded: readonly string[], paint: Paint): string {
  const { verdict, check } = finding;
  if (verdict !== 'held') return verdict === 'falsified' ? paint.red('✗') : paint.dim('·');
  if (isWarning(finding) || (check.requirement && limitsUnbounded(check.requirement, unbounded)))
    return paint.yellow('!');
  // Without a threshold, write downtime is only measured, so it gets no tick.
  return check.name === 'takes-over' ? ' ' : paint.green('✓');
}

function cellsText(label: string, figures: readonly string[], width: number, fault: string): string {
  const cells = figures.map((text) => ` ${text.padStart(width)}`).join('');
  return `${label.padEnd(LABEL_WIDTH)}${cells}  ${fault}`.trimEnd();
}

function figuresOf({ check, verdict, median, worst }: SearchFinding): string[] {
  // The figures of a built-in check say nothing about the runs that failed it.
  if (verdict === 'falsified' && check.requirement === null)
    return ['', CHECK_DISPLAYS[check.name]?.failure ?? 'failed'];
  const { show } = displayOf(check);
  // These figures have their median in a row of their own.
  const repeatsFigure = ['downtime', 'lostWrites'].includes(check.requirement?.expectation.kind ?? '');
  return [repeatsFigure ? null : median, worst].map((each) =>
    show === null || each === null ? '' : asLowerBound(show(each.value), each.isOpen),
  );
}

function rowLines(finding: SearchFinding, plan: SearchPlan, width: number, mark: string): string[] {
  const { check, verdict, counterexample } = finding;
  const { label } = displayOf(check);
  const figures = figuresOf(finding);
  const faultColumn = 2 + LABEL_WIDTH + 2 * (width + 1) + 2;
  const untested = verdict === 'not tested' ? untestedText(finding) : '';
  const fault = counterexample === null ? untested : counterexampleSummary(counterexample, plan);
  const [head = '', ...rest] = wrapKeepingUnits(fault, PAGE_WIDTH - faultColumn);
  return [
    ...(label.length > LABEL_WIDTH
      ? [`${mark} ${label}`, `  ${cellsText('', figures, width, head)}`]
      : [`${mark} ${cellsText(label, figures, width, head)}`]),
    ...rest.map((line) => ' '.repeat(faultColumn) + line),
  ];
}

export function checkTableLines(
  { findings, figures }: SearchSummary,
  plan: SearchPlan,
  paint: Paint,
): string[] {
  const rows = findings
    .filter(({ verdict, check }) => verdict !== 'not tested' || check.requirement !== null)
    .sort((a, b) => sortRank(a) - sortRank(b));
  const width = Math.max(MIN_FIGURE_WIDTH, ...rows.flatMap(figuresOf).map(({ length }) => length + 1));
  return [
    paint.dim(`  ${cellsText('', ['Median', 'Worst'], width, 'Fault of the worst run')}`),
    ...rows.flatMap((finding) => rowLines(finding, plan, width, markOf(finding, figures.unbounded, paint))),
  ];
}
