/** Formats the `alerts` report for a scenario: which alerts fire and when, and which stay silent. */

import type { Installation } from '../../../analysis/alerts/installation.ts';
import type { RuleBook } from '../../../analysis/alerts/rules/rule.ts';
import type { AlertTimes, Spread } from '../../../analysis/alerts/tally.ts';
import { alignColumns } from '../../../util/text/columns.ts';
import { list, setting } from '../../../util/text/numbers.ts';
import type { Paint } from '../../../util/text/paint.ts';
import { labelled, PAGE_WIDTH, wrap } from '../../../util/text/wrap.ts';

/** Width of the label column. */
export const LABEL = 14;

const rangeText = ([min, median, max]: Spread): string =>
  min === max ? `${median} s` : `${median} s (${min} to ${max})`;

export function alertNames({ groups }: RuleBook): string[] {
  const rules = groups.flatMap((group) => group.rules);
  return [...new Set(rules.filter(({ kind }) => kind === 'alert').map(({ name }) => name))];
}

/** Formats a labelled, wrapped list of names. Returns no lines for an empty list. */
export function namesLine(label: string, names: readonly string[]): string[] {
  if (names.length === 0) return [];
  return ['', ...labelled(label, wrap(names.join(', '), PAGE_WIDTH - LABEL), LABEL)];
}

export function unjudgedLine({ unjudged }: RuleBook): string[] {
  const reasons = [...new Set(unjudged.map(({ why }) => why))];
  const namesOf = (reason: string) => unjudged.filter(({ why }) => why === reason).map(({ name }) => name);
  return namesLine(
    'not judged',
    reasons.map((reason) => `${namesOf(reason).join(', ')} (${reason})`),
  );
}

/** Describes Prometheus' scrape and evaluation intervals. */
export function paceLine({ targets, evaluateEveryMs, path }: Installation): string {
  const intervalsMs = [...new Set(targets.map(({ everyMs }) => everyMs))].sort((one, other) => one - other);
  const source = path === null ? '' : ` (${path})`;
  const scrapeText = list(intervalsMs.map(setting));
  const evaluationText = setting(evaluateEveryMs);
  if (scrapeText === evaluationText) return `Prometheus asks and evaluates every ${scrapeText}${source}`;
  return `Prometheus asks every ${scrapeText}, and evaluates every ${evaluationText}${source}`;
}

export function scenarioText(
  alerts: readonly AlertTimes[],
  ruleSet: RuleBook,
  setup: Installation,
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
  const footer = ['', paceLine(setup)];
  return [...body, ...note, ...namesLine('silent', silent), ...unjudgedLine(ruleSet), ...footer].join('\n');
}
