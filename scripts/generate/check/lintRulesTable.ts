/**
 * Renders the lint rules of `sentinelsim check` as Markdown tables, between two marker comments of a docs
 * page.
 */

import { NOT_SIMULATED_REASONS } from '../../../src/lint/rule.ts';
import { LINT_RULES } from '../../../src/verdict/check/checkRules.ts';

const BEGIN = '<!-- rules -->';
const END = '<!-- /rules -->';

const NOT_SIMULATED_HEADER = `The cost of these rules is not simulated:

| Reason | Rules |
| --- | --- |`;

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

/**
 * Table rows for the lint rules whose effect is not demonstrated by a simulation, grouped by the reason why
 * not.
 */
function notSimulatedRows(): string {
  return Object.entries(NOT_SIMULATED_REASONS)
    .map(([reason, text]) => {
      const ids = LINT_RULES.flatMap((rule) =>
        'notSimulated' in rule && rule.notSimulated === reason ? `\`${rule.id}\`` : [],
      );
      return `| ${text} | ${ids.join(', ')} |`;
    })
    .join('\n');
}

/** Returns the page with its tables regenerated from the current rules. */
export function withLintRulesTable(page: string): string {
  const from = page.indexOf(BEGIN) + BEGIN.length;
  return `${page.slice(0, from)}\n${tableText()}\n\n${NOT_SIMULATED_HEADER}\n${notSimulatedRows()}\n${page.slice(page.indexOf(END))}`;
}
