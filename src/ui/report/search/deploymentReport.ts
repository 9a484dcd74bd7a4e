/** The terminal report of `sentinelsim test` for the built-in checks: verdict, table, and runs to replay. */

import type { OwnLibraryResult } from '../../../analysis/search/ownLibraries.ts';
import type { SavedCounterexample } from '../../../analysis/search/saveCounterexamples.ts';
import type { Finding, SearchSummary } from '../../../analysis/search/search.ts';
import type { Check, SearchPlan } from '../../../analysis/search/searchPlan.ts';
import { hasDefaultOptions, libraryLabel } from '../../../domain/clients/libraryChoice.ts';
import { maskPasswordsIn } from '../../../domain/clients/maskPasswords.ts';
import { capitalize, formatNumber, pluralize } from '../../../util/text/format.ts';
import { shellQuote } from '../../../util/text/shellCommand.ts';
import type { Paint } from '../../../util/text/terminalColours.ts';
import { PAGE_WIDTH, wrap } from '../../../util/text/wrap.ts';
import { labelledText, verdictLines } from '../screen.ts';
import { faultSummary } from './faultSummary.ts';
import { durationCell, measuredText, percentileText } from './measuredValues.ts';
import { assembleReport, type ReportContext } from './reportLayout.ts';

/** How a check is shown in the table. */
interface CheckDisplay {
  readonly label: string;
  /** Formats the measured value. Null for a pass/fail check. */
  readonly show: ((value: number) => string) | null;
  /** True if any value above zero is worth a warning, although it does not fail the test. */
  readonly warnsAboveZero: boolean;
}

const CHECK_DISPLAYS: Readonly<Record<string, CheckDisplay>> = {
  'keeps-data': { label: 'Earlier data is kept', show: null, warnsAboveZero: false },
  'takes-over': { label: 'Write downtime', show: durationCell, warnsAboveZero: false },
  'writes-go-on': { label: 'Writes resume before repair', show: null, warnsAboveZero: false },
  'comes-back': { label: 'Time from repair to in sync', show: durationCell, warnsAboveZero: false },
  'lost-writes': { label: 'Lost writes', show: formatNumber, warnsAboveZero: true },
  'second-master': { label: 'Split brain', show: durationCell, warnsAboveZero: true },
};

function displayOf({ name, requirement }: Check): CheckDisplay {
  if (requirement === null) return CHECK_DISPLAYS[name]!;
  return {
    label: name,
    show: (value) => measuredText(requirement.expectation, value),
    warnsAboveZero: false,
  };
}

const LABEL_WIDTH = 30;
const FIGURE_WIDTH = 8;
const FAULT_COLUMN = 2 + LABEL_WIDTH + 2 * (FIGURE_WIDTH + 1) + 2;

function isWarning({ check, verdict, worst }: Finding): boolean {
  return verdict === 'held' && displayOf(check).warnsAboveZero && (worst?.value ?? 0) > 0;
}

/** The sort order of rows: failed checks, then warnings such as lost writes, then the rest. */
function sortRank(finding: Finding): number {
  return finding.verdict === 'falsified' ? 0 : isWarning(finding) ? 1 : 2;
}

function cellsText(label: string, figures: readonly string[], fault: string): string {
  const cells = figures.map((text) => ` ${text.padStart(FIGURE_WIDTH)}`).join('');
  return `${label.padEnd(LABEL_WIDTH)}${cells}  ${fault}`.trimEnd();
}

function rowLines(finding: Finding, paint: Paint): string[] {
  const { check, verdict, worst, median, counterexample } = finding;
  const { label, show } = displayOf(check);
  // Without a threshold, write downtime is only measured, so it gets no tick.
  const hasTick = verdict === 'held' && check.name !== 'takes-over';
  const marks = [paint.red('✗'), paint.yellow('!'), hasTick ? paint.green('✓') : ' '];
  const figures = [median, worst].map((each) => (show === null || each === null ? '' : show(each.value)));
  const untested = verdict === 'not tested' ? 'no run exercised it' : '';
  const fault = counterexample === null ? untested : faultSummary(counterexample.prepared.scenario);
  const [head = '', ...rest] = wrap(fault, PAGE_WIDTH - FAULT_COLUMN);
  const mark = marks[sortRank(finding)];
  return [
    ...(label.length > LABEL_WIDTH
      ? [`${mark} ${label}`, `  ${cellsText('', figures, head)}`]
      : [`${mark} ${cellsText(label, figures, head)}`]),
    ...rest.map((line) => ' '.repeat(FAULT_COLUMN) + line),
  ];
}

/** What went wrong and under which fault, without a capital or a full stop. */
function failureText(finding: Finding): string {
  const { check, counterexample, atPercentile } = finding;
  const fault = faultSummary(counterexample!.prepared.scenario);
  if (atPercentile !== null) return `"${check.name}" is not met: ${percentileText(finding)}`;
  if (check.requirement !== null)
    return `"${check.name}" is not met when ${fault}: ${counterexample!.violation}`;
  // A built-in check's violation is `what: detail`.
  return counterexample!.violation!.replace(/:|$/, (end) => ` when ${fault}${end}`);
}

function verdictText({ findings, runs }: SearchSummary, plan: SearchPlan, isComplete: boolean): string {
  const failed = findings.find(({ verdict }) => verdict === 'falsified');
  if (failed !== undefined) return `${capitalize(failureText(failed))}.`;
  const worst = (name: string) => findings.find(({ check }) => check.name === name)?.worst?.value;
  const [downtimeMs, lost] = [worst('takes-over'), worst('lost-writes')];
  const costs = [
    ...(downtimeMs === undefined ? [] : [`${durationCell(downtimeMs)} of write downtime`]),
    ...(lost === undefined ? [] : [pluralize(lost, 'lost write')]),
  ];
  const scope =
    plan.space.kind === 'single' && isComplete
      ? 'Recovers from each single fault.'
      : `No check failed in ${pluralize(runs, 'run')}.`;
  return costs.length === 0 ? scope : `${scope} Worst case: ${costs.join(', ')}.`;
}

/** Says that the worst-case figures cannot fail the test, and how to change that. */
function thresholdNotes({ findings }: SearchSummary): string[] {
  if (findings.some(({ check, verdict }) => check.requirement !== null || verdict === 'falsified')) return [];
  return ['No threshold is set for these figures. Add one with --require "downtime within 20s".'];
}

function ownLibraryText({ application: { library, text }, failure }: OwnLibraryResult): string {
  const isDefault = hasDefaultOptions(library);
  const subject = `Your project uses ${libraryLabel(library)}. With ${isDefault ? 'its default' : 'your'} options`;
  return failure === null
    ? `${subject} this test passes too.`
    : `${subject} this test FAILS: ${failureText(failure)}. See --client ${shellQuote(maskPasswordsIn(text))}.`;
}

function faultsText({ space }: SearchPlan, isComplete: boolean): string {
  if (space.kind === 'around' && space.kinds.length === 0) return 'None added: the scenario runs as written.';
  if (space.kind === 'around') return `Random, up to ${space.maxFaults} in a run.`;
  const faults =
    space.kind === 'single' && space.base.scenario.deployment.kubernetes !== undefined
      ? 'container crash or pause; pod deleted or replaced late; node lost, drained or partitioned; rolling update; SENTINEL FAILOVER'
      : 'crash, pause or shutdown of a node; host down or partitioned; SENTINEL FAILOVER';
  return `One temporary fault in each run: ${faults}.${isComplete ? '' : ' Too few runs to try them all.'}`;
}

export interface DeploymentReportContext extends ReportContext {
  /** True if there were enough runs to try every single fault with every duration. */
  readonly isComplete: boolean;
  readonly ownLibraries: readonly OwnLibraryResult[];
}

export function deploymentReportText(
  search: SearchSummary,
  saved: readonly SavedCounterexample[],
  context: DeploymentReportContext,
  paint: Paint,
): string {
  const { plan, isComplete, ownLibraries } = context;
  const rows = search.findings.filter(
    ({ verdict, check }) => verdict !== 'not tested' || check.requirement !== null,
  );
  rows.sort((a, b) => sortRank(a) - sortRank(b));
  const hasPassed = rows.every(({ verdict }) => verdict !== 'falsified');
  const survivalNote =
    plan.space.kind === 'single' ? ' The survive command adds lasting and double failures.' : '';
  return assembleReport(search, saved, context, paint, {
    verdict: verdictLines(hasPassed, verdictText(search, plan, isComplete), paint, [
      ...ownLibraries.map(ownLibraryText),
      ...thresholdNotes(search),
    ]),
    tableHead: paint.dim(`  ${cellsText('', ['Median', 'Worst'], 'Worst-case fault')}`),
    rows: rows.map((finding) => rowLines(finding, paint)),
    method: labelledText('Faults', faultsText(plan, isComplete) + survivalNote),
  });
}
