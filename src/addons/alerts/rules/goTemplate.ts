/**
 * Go templates in labels and annotations: validates them as Prometheus does, and expands the simplest ones.
 */

import { shownValue } from '../../../util/text/shownWords.ts';
import type { SeriesLabels } from '../promql/labels.ts';

const VARIABLES = ['labels', 'externalLabels', 'externalURL', 'value'];
const BLOCKS = ['if', 'range', 'with', 'define', 'block'];
const FUNCTIONS = [
  ...['query', 'first', 'label', 'value', 'strvalue', 'args', 'reReplaceAll', 'safeHtml', 'match', 'title'],
  ...['toUpper', 'toLower', 'graphLink', 'tableLink', 'sortByLabel', 'stripPort', 'stripDomain', 'humanize'],
  ...['humanize1024', 'humanizeDuration', 'humanizePercentage', 'humanizeTimestamp', 'toTime', 'toDuration'],
  ...['pathPrefix', 'externalURL', 'parseDuration', 'now', 'urlQueryEscape', 'tmpl'],
  // Go's built-in template functions.
  ...['and', 'or', 'not', 'call', 'html', 'js', 'urlquery', 'index', 'slice', 'len'],
  ...['print', 'printf', 'println', 'eq', 'ne', 'lt', 'le', 'gt', 'ge'],
];
const KEYWORDS = [...BLOCKS, 'else', 'end', 'template', 'break', 'continue', 'nil', 'true', 'false'];

const ACTION = /\{\{(?:-\s)?((?:"(?:[^"\\]|\\.)*"|`[^`]*`|[^}"`])*)\}\}/g;
const QUOTED = /"(?:[^"\\]|\\.)*"|`[^`]*`|\/\*.*?\*\//gs;

/** Returns the reason why Prometheus would reject the template, or null if it is valid. */
export function templateProblem(text: string): string | null {
  if (text.replace(ACTION, '').includes('{{')) return 'the template has a {{ without a closing }}';
  const actions = [...text.matchAll(ACTION)].map(([, code = '']) => code.replace(QUOTED, ' '));
  const declared = actions.flatMap((code) =>
    [...code.matchAll(/\$(\w+)(?=\s*(?:,|:=))/g)].map(([, name]) => name!),
  );
  let depth = 0;
  for (const code of actions) {
    for (const [, name = ''] of code.matchAll(/\$(\w+)/g)) {
      if (![...VARIABLES, ...declared].includes(name)) {
        return `undefined template variable $${shownValue(name, VARIABLES)}`;
      }
    }
    for (const [word] of code.matchAll(/(?<![.$\w])[a-zA-Z]\w*/g)) {
      if (!FUNCTIONS.includes(word) && !KEYWORDS.includes(word)) {
        return `unknown template function ${shownValue(word, FUNCTIONS)}`;
      }
      if (BLOCKS.includes(word) && !/^\s*-?\s*else\b/.test(code)) depth++;
      if (word === 'end') depth--;
    }
  }
  return depth === 0 ? null : 'the template has a missing or extra {{ end }}';
}

/** Formats a number as Go does. */
function valueText(value: number): string {
  if (Object.is(value, -0)) return '-0';
  return Number.isFinite(value) || Number.isNaN(value) ? String(value) : `${value > 0 ? '+' : '-'}Inf`;
}

/**
 * Expands `{{ $labels.instance }}` and `{{ $value }}` in a label value. Labels matter because they
 * distinguish one alert from another.
 */
export function expandLabelTemplate(text: string, labels: SeriesLabels, value: number): string {
  return text.replace(
    /\{\{\s*(?:\$labels|\.Labels)\.(\w+)\s*\}\}|\{\{\s*(?:\$value|\.Value)\s*\}\}/g,
    (_all, name) => (name === undefined ? valueText(value) : (labels[name] ?? '')),
  );
}
