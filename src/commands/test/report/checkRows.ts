/** The rows of the default screen of `sentinelsim test`: the worst figures, or the checks that fail. */

import { clientDowntimesText } from '../../../cli/clientDowntimes.ts';
import { losingClientsOf, whoseLossText } from '../../../domain/metrics/countedLoss.ts';
import { MIN_SPLIT_BRAIN_MS } from '../../../domain/metrics/splitBrain.ts';
import { applicationClientsOf, isWriter } from '../../../domain/metrics/writeOutage.ts';
import { limitOf } from '../../../experiment/requirements/evaluateRequirement.ts';
import { evaluateProperties } from '../../../library/properties/evaluateProperties.ts';
import { breakdownOf, partText } from '../../../simulation/conditions/breakdown.ts';
import { simulate } from '../../../simulation/run/simulate.ts';
import { asLowerBound, formatDowntime, formatNumber, pluralize } from '../../../util/text/format.ts';
import { counterexampleSummary } from '../../../verdict/faultSummary.ts';
import { limitText, percentileText } from '../../../verdict/measuredValues.ts';
import type { SearchFinding, SearchSummary } from '../../../verdict/search/search.ts';
import type { Check, SearchPlan } from '../../../verdict/search/searchPlan.ts';
import { judgeRunAt } from '../../../verdict/search/searchTasks.ts';
import { limitsUnbounded } from '../../../verdict/search/unboundedFigures.ts';
import { displayOf } from './checkTable.ts';
import { untestedText } from './reportLayout.ts';
import type { ReportRow } from './subjectRows.ts';

/** The built-in checks that can fail, each with its label and what its failure means. */
const BUILT_IN_TEXTS: Readonly<Record<string, readonly [label: string, failure: string]>> = {
  'keeps-data': ['Data retention', 'data from before the fault is lost'],
  'takes-over': ['Failover', 'no failover happens'],
  'writes-go-on': ['Write availability', 'writes stop for as long as the fault lasts, or longer,'],
  'comes-back': ['Recovery', 'the cluster does not recover from the fault'],
};

/** The kind of threshold that limits each figure. */
const THRESHOLD_KINDS: Readonly<Record<string, string>> = {
  'takes-over': 'downtime',
  'lost-writes': 'lostWrites',
};

function worstText({ check, worst }: SearchFinding): string {
  const { show } = displayOf(check);
  return show === null || worst === null
    ? ''
    : `${asLowerBound(show(worst.value), worst.isOpen)} in the worst run`;
}

const whenText = ({ counterexample }: SearchFinding, plan: SearchPlan, lead = 'when'): string =>
  counterexample === null ? '' : `, ${lead} ${counterexampleSummary(counterexample, plan)}`;

/** The threshold that fits in the row of a figure, because it limits the same value. */
function thresholdOn(figure: SearchFinding, { findings }: SearchSummary): SearchFinding | undefined {
  return findings.find(
    ({ check: { requirement }, verdict, worst }) =>
      requirement !== null &&
      requirement.expectation.kind === THRESHOLD_KINDS[figure.check.name] &&
      limitOf(requirement.expectation) !== null &&
      requirement.percentile === null &&
      !requirement.faults &&
      verdict === 'held' &&
      worst?.value === figure.worst?.value,
  );
}

const markOf = ({ check }: SearchFinding, { figures }: SearchSummary) =>
  limitsUnbounded(check.requirement!, figures.unbounded) ? '!' : '✓';

/** Each client's downtime in the worst run. Without a limit, also what most of it is due to. */
function downtimeDetails({ counterexample }: SearchFinding, hasLimit: boolean): string[] {
  if (counterexample === null) return [];
  const { prepared, seed } = counterexample;
  const { document } = simulate(prepared, seed);
  const writers = applicationClientsOf(document).filter(isWriter);
  const part = hasLimit ? undefined : breakdownOf(prepared, document)?.parts[0];
  return [
    ...(part === undefined ? [] : [`for ${formatDowntime(part.ms)} of it, ${partText(part)}`]),
    ...(writers.length > 1 ? [`by client in that run: ${clientDowntimesText(writers, document)}`] : []),
  ];
}

/** Names the clients that lost the writes of the worst run. Empty for another figure. */
export function losingClientsText({ check, counterexample }: SearchFinding): string {
  if (check.name !== 'lost-writes' || counterexample === null) return '';
  const { prepared, seed } = counterexample;
  const { clients } = simulate(prepared, seed).document;
  const names = losingClientsOf(clients);
  if (names.length === 0) return '';
  const plan = prepared.scenario.clients.find(({ name }) => name === names[0]);
  if (names.length === 1 && plan?.followsMaster) return '; master-side client';
  return `; writes${whoseLossText(clients)}`;
}

/** Such as " (writes of the master-side client)", if the run's figure is the loss of a client that only measures loss. */
export function measuringClientText(
  { name, requirement }: Check,
  run: { readonly index: number; readonly value?: number | undefined } | null | undefined,
  plan: SearchPlan,
): string {
  const limit = requirement?.expectation;
  const isCountedLoss = name === 'lost-writes' || (limit?.kind === 'lostWrites' && limit.client === null);
  if (!isCountedLoss || !run?.value) return '';
  const { clients } = judgeRunAt({ ...plan, evaluateProperties }, run.index).document;
  const losing = losingClientsOf(clients);
  if (!clients.some((each) => each.measuresLossOnly && losing.includes(each.name))) return '';
  return ` (writes${whoseLossText(clients)})`;
}

function figureRow(figure: SearchFinding, search: SearchSummary, plan: SearchPlan): ReportRow {
  const threshold = thresholdOn(figure, search);
  const limit = threshold ? ` (max ${limitText(threshold.check.requirement!.expectation)})` : '';
  const text =
    figure.worst!.value === 0
      ? `none in any run${limit}`
      : worstText(figure) + limit + whenText(figure, plan) + losingClientsText(figure);
  return {
    mark: threshold ? markOf(threshold, search) : ' ',
    label: displayOf(figure.check).label,
    texts: [text, ...(figure.check.name === 'takes-over' ? downtimeDetails(figure, limit !== '') : [])],
  };
}

function thresholdRow(finding: SearchFinding, search: SearchSummary): ReportRow {
  const [label, name] = ['Threshold', `"${finding.check.name}"`];
  if (finding.verdict === 'not tested')
    return { mark: '·', label, texts: [`${name} was not tested: ${untestedText(finding)}`] };
  const measured = percentileText(finding) || worstText(finding);
  return { mark: markOf(finding, search), label, texts: [`${name} is met${measured && `: ${measured}`}`] };
}

/** For a test in which no check fails. */
export function figureRows(search: SearchSummary, plan: SearchPlan): ReportRow[] {
  const figures = search.findings.filter(
    ({ check, worst }) =>
      worst !== null &&
      (check.name === 'second-master' ? worst.value >= MIN_SPLIT_BRAIN_MS : check.name in THRESHOLD_KINDS),
  );
  const shown = figures.map((figure) => thresholdOn(figure, search));
  return [
    ...figures.map((figure) => figureRow(figure, search, plan)),
    ...search.findings
      .filter((each) => each.check.requirement !== null && !shown.includes(each))
      .map((each) => thresholdRow(each, search)),
  ];
}

function failureOf(finding: SearchFinding): readonly [label: string, text: string] {
  const { check, tally, atPercentile } = finding;
  const runs = `in ${formatNumber(tally.violations)} of ${pluralize(tally.witnesses, 'run')}`;
  if (check.property !== null)
    return ['Protocol', `"${check.statement}" (${check.name}) is violated ${runs}`];
  if (check.requirement === null) {
    const [label, failure] = BUILT_IN_TEXTS[check.name]!;
    return [label, `${failure} ${runs}`];
  }
  const worst = worstText(finding);
  const measured = atPercentile ? `: ${percentileText(finding)}` : ` ${runs}${worst && `: ${worst}`}`;
  return ['Threshold', `"${check.name}" is not met${measured}`];
}

/** The headline names the fault of the first. */
export function failedRows(failed: readonly SearchFinding[], plan: SearchPlan): ReportRow[] {
  const runsWithoutFailover = failed.find(({ check }) => check.name === 'takes-over')?.tally.violations;
  // Writes stop in every run that lacks a failover.
  const shown = failed.filter(
    ({ check, tally }) => check.name !== 'writes-go-on' || tally.violations !== runsWithoutFailover,
  );
  const faults = shown.map((each) => whenText(each, plan, 'such as when'));
  return shown.map((finding, index) => {
    const [label, text] = failureOf(finding);
    const fault = faults[index] === faults[0] ? '' : faults[index]!;
    const whose = measuringClientText(finding.check, finding.atPercentile ?? finding.worst, plan);
    return { mark: '✗', label, texts: [text + whose + fault] };
  });
}

/** One row for the subjects and the checks that pass in a failed test. Empty if none does. */
export function passedRow({ findings }: SearchSummary, subjects: readonly ReportRow[]): ReportRow[] {
  // What the failovers of other runs took would read like a denial of the missing one.
  const lacksFailover = findings.some(
    ({ check, verdict }) => check.name === 'takes-over' && verdict === 'falsified',
  );
  const names = [
    ...subjects.flatMap(({ mark, label }) =>
      mark === '✓' && !(lacksFailover && ['Failover time', 'Leader election'].includes(label))
        ? label.toLowerCase()
        : [],
    ),
    ...findings.flatMap(({ check, verdict }) =>
      verdict === 'held' && check.requirement !== null ? `"${check.name}"` : [],
    ),
  ];
  return names.length === 0 ? [] : [{ mark: '✓', label: 'Checks that pass', texts: [names.join(', ')] }];
}
