/** The answer for a scenario: which alerts fire in it, when, and which do not. */

import type { Installation } from '../../../analysis/alerts/installation.ts';
import type { RuleBook } from '../../../analysis/alerts/rules/rule.ts';
import type { AlertTimes, Spread } from '../../../analysis/alerts/tally.ts';
import { alignColumns } from '../../../util/text/columns.ts';
import { list, setting } from '../../../util/text/numbers.ts';
import type { Paint } from '../../../util/text/paint.ts';
import { labelled, PAGE_WIDTH, wrap } from '../../../util/text/wrap.ts';

/** Of the column in which the names of lines stand. */
export const LABEL = 14;

const spread = ([least, median, greatest]: Spread): string =>
  least === greatest ? `${median} s` : `${median} s (${least} to ${greatest})`;

export function alertNames({ groups }: RuleBook): string[] {
  const rules = groups.flatMap((group) => group.rules);
  return [...new Set(rules.filter(({ kind }) => kind === 'alert').map(({ name }) => name))];
}

/** Names in a column of their own; nothing where there are none. */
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

/** How Prometheus looks at the cluster. */
export function paceLine({ targets, evaluateEveryMs, path }: Installation): string {
  const paces = [...new Set(targets.map(({ everyMs }) => everyMs))].sort((one, other) => one - other);
  const said = path === null ? '' : ` (${path})`;
  const asks = list(paces.map(setting));
  const evaluates = setting(evaluateEveryMs);
  if (asks === evaluates) return `Prometheus asks and evaluates every ${asks}${said}`;
  return `Prometheus asks every ${asks}, and evaluates every ${evaluates}${said}`;
}

export function scenarioText(
  alerts: readonly AlertTimes[],
  book: RuleBook,
  installation: Installation,
  runs: number,
  paint: Paint,
): string {
  const rows = alerts.map(({ alert, node = '', runs: share, firstS, lastS }) => [
    alert,
    node,
    `${Math.round(share * runs)} of ${runs}`,
    spread(firstS),
    spread(lastS),
  ]);
  const table = [['alert', 'for', 'runs', 'fires from', 'until'], ...rows];
  const lines = alignColumns(table, 2);
  const fired = new Set(alerts.map(({ alert }) => alert));
  const silent = alertNames(book).filter((name) => !fired.has(name));
  const found = rows.length === 0 ? ['No alert fires.'] : [paint.bold(lines[0]!), ...lines.slice(1)];
  const note = rows.length === 0 ? [] : ['', 'seconds after time zero: the median run, and all of them'];
  const pace = ['', paceLine(installation)];
  return [...found, ...note, ...namesLine('silent', silent), ...unjudgedLine(book), ...pace].join('\n');
}
