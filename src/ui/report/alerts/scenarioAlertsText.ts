/** Formats the `alerts` report for a scenario: which alerts fire and when, and which stay silent. */

import type { AlertTimes, MinMedianMax } from '../../../analysis/alerts/alertTimes.ts';
import type { PrometheusSetup } from '../../../analysis/alerts/prometheusSetup.ts';
import type { RuleSet } from '../../../analysis/alerts/rules/rule.ts';
import { alignColumns } from '../../../util/text/columns.ts';
import { formatExactMs, formatList } from '../../../util/text/format.ts';
import type { Paint } from '../../../util/text/terminalColours.ts';
import { PAGE_WIDTH, withLabelColumn, wrap } from '../../../util/text/wrap.ts';

/** Width of the label column. */
export const LABEL_WIDTH = 14;

const rangeText = ([min, median, max]: MinMedianMax): string =>
  min === max ? `${median} s` : `${median} s (${min} to ${max})`;

export function alertNames({ groups }: RuleSet): string[] {
  const rules = groups.flatMap((group) => group.rules);
  return [...new Set(rules.filter(({ kind }) => kind === 'alert').map(({ name }) => name))];
}

/** Formats a labelled, wrapped list of names. Returns no lines for an empty list. */
export function labelledNameLines(label: string, names: readonly string[]): string[] {
  if (names.length === 0) return [];
  return ['', ...withLabelColumn(label, wrap(names.join(', '), PAGE_WIDTH - LABEL_WIDTH), LABEL_WIDTH)];
}

export function skippedRuleLines({ unjudged }: RuleSet): string[] {
  const reasons = [...new Set(unjudged.map(({ why }) => why))];
  const namesOf = (reason: string) => unjudged.filter(({ why }) => why === reason).map(({ name }) => name);
  return labelledNameLines(
    'not judged',
    reasons.map((reason) => `${namesOf(reason).join(', ')} (${reason})`),
  );
}

/** Describes Prometheus' scrape and evaluation intervals. */
export function intervalsLine({ targets, evaluateEveryMs, path }: PrometheusSetup): string {
  const intervalsMs = [...new Set(targets.map(({ everyMs }) => everyMs))].sort((one, other) => one - other);
  const source = path === null ? '' : ` (${path})`;
  const scrapeText = formatList(intervalsMs.map(formatExactMs));
  const evaluationText = formatExactMs(evaluateEveryMs);
  if (scrapeText === evaluationText) return `Prometheus asks and evaluates every ${scrapeText}${source}`;
  return `Prometheus asks every ${scrapeText}, and evaluates every ${evaluationText}${source}`;
}

export function scenarioAlertsText(
  alerts: readonly AlertTimes[],
  ruleSet: RuleSet,
  setup: PrometheusSetup,
  runs: number,
  paint: Paint,
): string {
  const rows = alerts.map(({ alert, node = '', runs: share, firstS, lastS }) => [
    alert,
    node,
    `${Math.round(share * runs)} of ${runs}`,
    rangeText(firstS),
    rangeText(lastS),
  ]);
  const table = [['alert', 'for', 'runs', 'fires from', 'until'], ...rows];
  const lines = alignColumns(table, 2);
  const fired = new Set(alerts.map(({ alert }) => alert));
  const silent = alertNames(ruleSet).filter((name) => !fired.has(name));
  const body = rows.length === 0 ? ['No alert fires.'] : [paint.bold(lines[0]!), ...lines.slice(1)];
  const note = rows.length === 0 ? [] : ['', 'seconds after time zero: the median run, and all of them'];
  const footer = ['', intervalsLine(setup)];
  return [
    ...body,
    ...note,
    ...labelledNameLines('silent', silent),
    ...skippedRuleLines(ruleSet),
    ...footer,
  ].join('\n');
}
