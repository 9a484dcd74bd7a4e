/**
 * Renders the lint rules of `sentinelsim check` as a Markdown table, between two marker comments of a docs
 * page.
 */

import { LINT_RULES } from '../../../src/verdict/check/checkRules.ts';

const BEGIN = '<!-- rules -->';
const END = '<!-- /rules -->';

function escapeCell(text: string): string {
  return text.replaceAll('|', '\\|').replace(/<[a-z ]+>/g, (word) => `\`${word}\``);
}

function tableText(): string {
  const rows = LINT_RULES.map((rule) => {
    const { id, severity, when } = rule;
    return [`\`${id}\``, severity, when].map(escapeCell).join('|');
  });
  return ['|Rule|Severity|Applies when|', '|---|---|---|', ...rows.map((row) => `|${row}|`)].join('\n');
}

/** Returns the page with its table regenerated from the current rules. */
export function withLintRulesTable(page: string): string {
  const from = page.indexOf(BEGIN) + BEGIN.length;
  return `${page.slice(0, from)}\n${tableText()}\n${page.slice(page.indexOf(END))}`;
}
