/**
 * Formats the per-alert summary of `alerts`: the faults each alert fires for, alerts that resolve early or
 * never fire, and false alarms.
 */

import type { AlertVerdicts, FalseAlarms } from '../../../analysis/alerts/verdicts.ts';
import { PAGE_WIDTH, withLabelColumn, wrap } from '../../../util/text/wrap.ts';
import { LABEL_WIDTH, labelledNameLines } from './scenarioAlertsText.ts';

function describeCoverage({ useful, faults }: AlertVerdicts): string[] {
  const kinds = new Set([...useful.values()].flat()).size;
  return [...useful]
    .filter(([, names]) => names.length > 0)
    .map(([alert, names]) => {
      const isAll = names.length === kinds && faults.length > 1;
      return `${alert} (${isAll ? 'all' : names.join(' ')})`;
    });
}

function falseAlarmLines({ always, late, during }: FalseAlarms): string[] {
  const hours = [...new Set(late.map(({ afterHours }) => afterHours))];
  const categories: (readonly [string, readonly string[]])[] = [
    ['all the time', always],
    ...hours.map((hour): [string, string[]] => [
      `after ${hour} h without a write`,
      late.filter(({ afterHours }) => afterHours === hour).map(({ alert }) => alert),
    ]),
    ...Object.entries(during).map(([text, alerts]) => [`in ${text}`, alerts] as const),
  ];
  const lines = categories
    .filter(([, alerts]) => alerts.length > 0)
    .flatMap(([when, alerts]) => wrap(`${when}: ${alerts.join(', ')}`, PAGE_WIDTH - LABEL_WIDTH));
  return lines.length === 0 ? [] : ['', ...withLabelColumn('false alarms', lines, LABEL_WIDTH)];
}

export function alertUsefulnessLines(verdicts: AlertVerdicts): string[] {
  const { falseAlarms, fleeting, never } = verdicts;
  return [
    ...labelledNameLines('fires for', describeCoverage(verdicts)),
    ...labelledNameLines(
      'goes out',
      fleeting.length === 0 ? [] : [`${fleeting.join(', ')}, before anybody has mended anything`],
    ),
    ...labelledNameLines('never fires', never),
    ...falseAlarmLines(falseAlarms),
  ];
}
