/** Formats the `alerts` report for a deployment. Faults that raised no alert in some runs come first. */

import { headlineOf } from '../../../cli/screen.ts';
import type { KnownFailure } from '../../../domain/verdict/verdict.ts';
import { alignColumns } from '../../../util/text/columns.ts';
import { escapeLine } from '../../../util/text/escapes.ts';
import { formatDowntime, formatList, pluralize } from '../../../util/text/format.ts';
import { PAGE_WIDTH } from '../../../util/text/wrap.ts';
import { wrapAnywhere } from '../../../util/text/wrapAnywhere.ts';
import { displayNameOf } from '../faults.ts';
import type { FalseAlarms } from '../verdicts.ts';
import { type AlertVerdicts, alertingVerdictOf, type FaultVerdict, isAlerted } from '../verdicts.ts';
import type { AlertList } from './alertScreen.ts';
import { type AlertView, alertScreenText } from './alertScreen.ts';

function summaryOf(undetected: readonly FaultVerdict[], { faults }: AlertVerdicts, skippedCount: number) {
  if (faults.length === 0) return { result: 'No fault was simulated, because --except lists all of them.' };
  const total = pluralize(faults.length, 'fault');
  if (undetected.length > 0) {
    const firing =
      skippedCount > 0
        ? `an evaluated alert firing (${pluralize(skippedCount, 'rule')} skipped)`
        : 'any alert firing';
    const names = formatList(
      undetected.map(
        ({ fault }) => displayNameOf(fault.name) + (undetected.length <= 2 ? ` (${fault.text})` : ''),
      ),
    );
    return {
      result: `${undetected.length} of ${total} can occur without ${firing}.`,
      reason: `Undetected: ${names}.`,
    };
  }
  const { fault, firstS } = faults.reduce((a, b) => (b.firstS![2] > a.firstS![2] ? b : a));
  return {
    result: `An alert fires for ${faults.length} of ${total}, after ${firstS![2]} s in the slowest run.`,
    reason: `The slowest to be detected is ${displayNameOf(fault.name)} (${fault.text}).`,
  };
}

function downtimeText({ waitMs, isOpen }: FaultVerdict): string {
  if (waitMs === null) return '';
  if (isOpen) return 'until repaired';
  if (waitMs === 0) return 'none';
  return formatDowntime(waitMs);
}

function cellsOf(verdict: FaultVerdict, verdicts: AlertVerdicts): readonly string[] {
  const { fault, told, first, firstS } = verdict;
  const start = [displayNameOf(fault.name), fault.text, downtimeText(verdict)];
  if (first === null || firstS === null) return [...start, 'never', 'none'];
  const when = isAlerted(verdict, verdicts)
    ? `${verdicts.runs === 1 ? '' : `${firstS[1]} s / `}${firstS[2]} s`
    : `in ${told} of ${verdicts.runs} runs`;
  return [...start, when, first];
}

const HEADER = ['Fault', 'What happens', 'Write downtime', 'Time to alert', 'First alert'];

/** Returns the lines of each row. No name is cut: an alert that does not fit moves to the next line. */
function tableRows(table: readonly (readonly string[])[]): string[][] {
  const starts = alignColumns(
    table.map((cells) => cells.slice(0, -1)),
    2,
  );
  const alertColumn = Math.max(...starts.map((start) => start.length)) + 2;
  return table.map((cells, index) => {
    const [start, alert] = [starts[index]!, escapeLine(cells.at(-1)!)];
    if (alertColumn + alert.length <= PAGE_WIDTH) return [`${start.padEnd(alertColumn)}${alert}`];
    const alertLines = wrapAnywhere(alert, PAGE_WIDTH - 2).map((line) => line.padStart(PAGE_WIDTH));
    return [...wrapAnywhere(start, PAGE_WIDTH), ...alertLines];
  });
}

/** Long fault or alert names take the place of the descriptions, which `--verbose` then lists. */
function compactTableRows(table: readonly (readonly string[])[]): string[][] {
  const rows = tableRows(table);
  return rows.every((lines) => lines.length === 1)
    ? rows
    : tableRows(table.map(([name = '', , ...rest]) => [name, ...rest]));
}

function coverageOf({ useful }: AlertVerdicts): string[] {
  return [...useful]
    .filter(([, kinds]) => kinds.length > 0)
    .map(([alert, kinds]) => `${alert}: ${kinds.map(displayNameOf).join(', ')}`);
}

function falseAlarmList({ always, late, during }: FalseAlarms): AlertList {
  const alarms: readonly (readonly [alert: string, when: string])[] = [
    ...always.map((alert) => [alert, 'on a healthy cluster'] as const),
    ...late.map(({ alert, afterHours }) => [alert, `after ${afterHours} h without writes`] as const),
    ...Object.entries(during).flatMap(([operation, alerts]) =>
      alerts.map((alert) => [alert, `during ${operation}`] as const),
    ),
  ];
  const alerts = [...new Set(alarms.map(([alert]) => alert))];
  const occasionsOf = (name: string) => alarms.filter(([alert]) => alert === name).map(([, when]) => when);
  return {
    label: 'False alarms',
    names: alerts.map((alert) => `${alert} (${occasionsOf(alert)[0]})`),
    details: alerts.map((alert) => `${alert} (${occasionsOf(alert).join(', ')})`),
  };
}

/**
 * The per-alert summary of `alerts`: false alarms, alerts that resolve early or never fire, and the faults that
 * each alert detects.
 */
function alertUsefulnessLists(verdicts: AlertVerdicts): AlertList[] {
  const { falseAlarms, fleeting, never } = verdicts;
  return [
    falseAlarmList(falseAlarms),
    {
      label: 'Resolves mid-fault',
      names: fleeting.map((alert) => `${alert} (stops firing before the repair)`),
      details: fleeting.map((alert) => `${alert} stops firing before the fault is repaired`),
    },
    { label: 'Never fires', names: never },
    { label: 'Fires for', names: [], details: coverageOf(verdicts) },
  ];
}

export function faultAlertsText(
  verdicts: AlertVerdicts,
  view: AlertView,
  knownFailures: readonly KnownFailure[],
): string {
  const { faults } = verdicts;
  const verdict = alertingVerdictOf(verdicts, knownFailures);
  const undetected = faults.filter((each) => !isAlerted(each, verdicts));
  const order = [...undetected, ...faults.filter((each) => isAlerted(each, verdicts))];
  const [tableHead = [], ...rows] = compactTableRows([
    HEADER,
    ...order.map((each) => cellsOf(each, verdicts)),
  ]);
  const descriptions = order.map(
    ({ fault: { name, text, nodes }, simulatedRuns }) =>
      `${displayNameOf(name)}: ${text} (${nodes.join(', ')}), ${pluralize(simulatedRuns, 'run')}`,
  );
  const summary = summaryOf(undetected, verdicts, view.ruleSet.unjudged.length);
  return alertScreenText(
    {
      headline: headlineOf({ verdict, ...summary, knownFailures }, view.paint),
      tableHead,
      rows: rows.map((lines, index) => (index < undetected.length ? lines.map(view.paint.red) : lines)),
      rowNoun: 'fault',
      legend:
        verdicts.runs === 1
          ? 'Time to alert counts from the start of the fault.'
          : 'Time to alert is the median / maximum of the runs. Write downtime is the maximum.',
      lists: [...alertUsefulnessLists(verdicts), { label: 'Faults', names: [], details: descriptions }],
    },
    view,
  );
}
