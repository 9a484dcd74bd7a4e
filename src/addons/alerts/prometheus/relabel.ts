/**
 * Prometheus relabeling (`relabel_configs`): rewrites the labels of a target or series before they are
 * stored.
 */
import type { SeriesLabels } from '../promql/labels.ts';

export const RELABEL_ACTIONS = [
  ...(['replace', 'keep', 'drop', 'keepequal', 'dropequal'] as const),
  ...(['labelmap', 'labeldrop', 'labelkeep', 'lowercase', 'uppercase'] as const),
];
export type RelabelAction = (typeof RELABEL_ACTIONS)[number];

export interface Relabeling {
  readonly action: RelabelAction;
  readonly sources: readonly string[];
  readonly separator: string;
  /** The `regex`, anchored at both ends. */
  readonly pattern: RegExp;
  readonly target: string;
  readonly replacement: string;
}

/** Replaces `$1`, `${1}` and `${name}` in a template with the groups of a match. */
function expandTemplate(template: string, match: RegExpExecArray): string {
  return template.replace(/\$(?:\{(\w+)\}|(\w+))/g, (_all, braced?: string, plain?: string) => {
    const name = braced ?? plain!;
    return (/^\d+$/.test(name) ? match[Number(name)] : match.groups?.[name]) ?? '';
  });
}

/** Sets a label. An empty value removes it. */
function withLabel(labels: SeriesLabels, name: string, value: string): SeriesLabels {
  const { [name]: _before, ...others } = labels;
  return value === '' ? others : { ...others, [name]: value };
}

function filterLabels(labels: SeriesLabels, isKept: (name: string) => boolean): SeriesLabels {
  return Object.fromEntries(Object.entries(labels).filter(([name]) => isKept(name)));
}

function applyRule(labels: SeriesLabels, rule: Relabeling): SeriesLabels | null {
  const { action, pattern, target, replacement } = rule;
  const text = rule.sources.map((name) => labels[name] ?? '').join(rule.separator);
  const match = pattern.exec(text);
  switch (action) {
    case 'replace':
      if (match === null) return labels;
      return withLabel(labels, expandTemplate(target, match), expandTemplate(replacement, match));
    case 'keep':
      return match === null ? null : labels;
    case 'drop':
      return match === null ? labels : null;
    case 'keepequal':
      return text === (labels[target] ?? '') ? labels : null;
    case 'dropequal':
      return text === (labels[target] ?? '') ? null : labels;
    case 'lowercase':
      return withLabel(labels, target, text.toLowerCase());
    case 'uppercase':
      return withLabel(labels, target, text.toUpperCase());
    case 'labeldrop':
      return filterLabels(labels, (name) => !pattern.test(name));
    case 'labelkeep':
      return filterLabels(labels, (name) => pattern.test(name));
    case 'labelmap':
      return Object.entries(labels).reduce((all, [name, value]) => {
        const nameMatch = pattern.exec(name);
        return nameMatch === null ? all : withLabel(all, expandTemplate(replacement, nameMatch), value);
      }, labels);
  }
}

/** Applies the rules in order. Returns null if a rule drops the target or series. */
export function applyRelabelings(labels: SeriesLabels, rules: readonly Relabeling[]): SeriesLabels | null {
  let current: SeriesLabels | null = labels;
  for (const rule of rules) {
    if (current === null) return null;
    current = applyRule(current, rule);
  }
  return current;
}
