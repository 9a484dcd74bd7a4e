/** Formats the `alerts` report for a scenario: which alerts fire and when, and which stay silent. */

import { headlineOf } from '../../../cli/screen.ts';
import { alignColumns } from '../../../util/text/columns.ts';
import { pluralize } from '../../../util/text/format.ts';
import { PAGE_WIDTH } from '../../../util/text/wrap.ts';
import { wrapAnywhere } from '../../../util/text/wrapAnywhere.ts';
import type { AlertTimes, MinMedianMax } from '../alertTimes.ts';
import type { RuleSet } from '../rules/rule.ts';
import { type AlertView, alertScreenText } from './alertScreen.ts';

const rangeText = ([min, median, max]: MinMedianMax): string =>
  min === max ? `${median} s` : `${median} s (${min} to ${max})`;

export function alertNames({ groups }: RuleSet): string[] {
  const rules = groups.flatMap((group) => group.rules);
  return [...new Set(rules.filter(({ kind }) => kind === 'alert').map(({ name }) => name))];
}

const HEADER = ['Alert', 'Node', 'Runs', 'Fires from', 'Until'];

/** Returns the lines of each row. No name is cut: in a table that is too wide, names get their own line. */
function tableRows(table: readonly (readonly string[])[]): string[][] {
  const lines = alignColumns(table, 2);
  if (lines.every((line) => line.length <= PAGE_WIDTH)) return lines.map((line) => [line]);
  const figures = alignColumns(
    table.map((cells) => ['', ...cells.slice(2)]),
    2,
  );
  return table.map(([alert, node], index) => [
    ...wrapAnywhere(node === '' ? alert! : `${alert} (${node})`, PAGE_WIDTH),
    figures[index]!,
  ]);
}

export function scenarioAlertsText(alerts: readonly AlertTimes[], runs: number, view: AlertView): string {
  const earliestFirst = [...alerts].sort((one, other) => one.firstS[1] - other.firstS[1]);
  const cells = earliestFirst.map(({ alert, node = '', runs: share, firstS, lastS }) => [
    alert,
    node,
    // Each run is evaluated at several phases, so the share can be less than one run.
    `${Math.max(1, Math.round(share * runs))} of ${runs}`,
    rangeText(firstS),
    rangeText(lastS),
  ]);
  const [tableHead = [], ...rows] = tableRows([HEADER, ...cells]);
  const names = alertNames(view.ruleSet);
  const fired = new Set(alerts.map(({ alert }) => alert));
  const result = `${fired.size} of ${pluralize(names.length, 'alert')} fired in this scenario.`;
  return alertScreenText(
    {
      headline: headlineOf({ verdict: null, result }, view.paint),
      tableHead,
      rows,
      rowNoun: 'row',
      legend: 'Times count from t = 0 of the scenario, as median (minimum to maximum).',
      lists: [{ label: 'Never fires', names: names.filter((name) => !fired.has(name)) }],
    },
    view,
  );
}
