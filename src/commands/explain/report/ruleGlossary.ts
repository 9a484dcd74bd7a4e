/** Looks up and formats the protocol rules of docs/reference/protocol-rules.md, which the build stores in `dist/rules.json`. */
import { readFileSync } from 'node:fs';
import { distFile } from '../../../util/distFile.ts';
import { formatList } from '../../../util/text/format.ts';
import type { Paint } from '../../../util/text/terminalColours.ts';
import { PAGE_WIDTH, withLabelColumn, wrap } from '../../../util/text/wrap.ts';

export interface GlossaryRule {
  readonly id: string;
  readonly title: string;
  /** Ids of the rules that this rule follows from. Empty if it needs its own implementation. */
  readonly follows: readonly string[];
}

export function loadRules(): GlossaryRule[] {
  return JSON.parse(readFileSync(distFile('rules.json'), 'utf8'));
}

/** Returns the word as a rule ID or the start of one, without the brackets of a report. Null for any other word. */
export function asRuleId(word: string): string | null {
  const id = word.replace(/^[[(](.*)[\])]$/, '$1').toUpperCase();
  return /^[RS]-/.test(id) ? id : null;
}

/** Returns the rule with this ID, or else the rules of this group, or else all whose ID starts with it. */
export function findRules(rules: readonly GlossaryRule[], id: string): GlossaryRule[] {
  const matches = [
    rules.filter((rule) => rule.id === id),
    rules.filter((rule) => rule.id.startsWith(`${id}-`)),
    rules.filter((rule) => rule.id.startsWith(id)),
  ];
  return matches.find((each) => each.length > 0) ?? [];
}

/** The text of a rule, with the rules that it follows from. */
export function ruleDescription({ title, follows }: GlossaryRule): string {
  return follows.length === 0 ? title : `${title} Follows from ${formatList(follows)}.`;
}

/** The notation of docs/reference/protocol-rules.md, and the pattern that shows that a rule uses it. */
const LEGEND: readonly (readonly [RegExp, string])[] = [
  [/\b\d*D\b/, 'D is down-after-milliseconds.'],
  [/\b\d*F\b/, 'F is failover-timeout.'],
  [/\bQ\b/, 'Q is the quorum.'],
  [/\b\d{2,}00\b(?! ?(?:ms|s|bytes)\b)/, 'Durations without a unit are in milliseconds.'],
];

export function rulesText(rules: readonly GlossaryRule[], paint: Paint): string {
  const idWidth = Math.max(...rules.map(({ id }) => id.length)) + 2;
  const rows = rules.flatMap((rule) =>
    withLabelColumn(rule.id, wrap(ruleDescription(rule), PAGE_WIDTH - idWidth), idWidth),
  );
  const legend = LEGEND.flatMap(([pattern, text]) =>
    rules.some(({ title }) => pattern.test(title)) ? [text] : [],
  );
  return [
    ...rows,
    ...(legend.length === 0 ? [] : ['', ...wrap(legend.join(' '), PAGE_WIDTH).map(paint.dim)]),
  ].join('\n');
}
