/** relabel_configs: how Prometheus changes the labels of a target, or of a series, before it keeps them. */
import type { Labels } from '../promql/labels.ts';

export const ACTIONS = [
  ...(['replace', 'keep', 'drop', 'keepequal', 'dropequal'] as const),
  ...(['labelmap', 'labeldrop', 'labelkeep', 'lowercase', 'uppercase'] as const),
];
export type Action = (typeof ACTIONS)[number];

export interface Relabeling {
  readonly action: Action;
  readonly sources: readonly string[];
  readonly separator: string;
  /** Anchored on both sides. */
  readonly pattern: RegExp;
  readonly target: string;
  readonly replacement: string;
}

/** `$1`, `${1}` and `${name}` of a match. */
function expanded(template: string, match: RegExpExecArray): string {
  return template.replace(/\$(?:\{(\w+)\}|(\w+))/g, (_all, braced?: string, plain?: string) => {
    const name = braced ?? plain!;
    return (/^\d+$/.test(name) ? match[Number(name)] : match.groups?.[name]) ?? '';
  });
}

/** An empty label is none. */
function withLabel(labels: Labels, name: string, value: string): Labels {
  const { [name]: _before, ...others } = labels;
  return value === '' ? others : { ...others, [name]: value };
}

function filtered(labels: Labels, isKept: (name: string) => boolean): Labels {
  return Object.fromEntries(Object.entries(labels).filter(([name]) => isKept(name)));
}

function applied(labels: Labels, rule: Relabeling): Labels | null {
  const { action, pattern, target, replacement } = rule;
  const text = rule.sources.map((name) => labels[name] ?? '').join(rule.separator);
  const match = pattern.exec(text);
  switch (action) {
    case 'replace':
      if (match === null) return labels;
      return withLabel(labels, expanded(target, match), expanded(replacement, match));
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
      return filtered(labels, (name) => !pattern.test(name));
    case 'labelkeep':
      return filtered(labels, (name) => pattern.test(name));
    case 'labelmap':
      return Object.entries(labels).reduce((all, [name, value]) => {
        const found = pattern.exec(name);
        return found === null ? all : withLabel(all, expanded(replacement, found), value);
      }, labels);
  }
}

/** Null: it is left out. */
export function relabeled(labels: Labels, rules: readonly Relabeling[]): Labels | null {
  let now: Labels | null = labels;
  for (const rule of rules) {
    if (now === null) return null;
    now = applied(now, rule);
  }
  return now;
}
