/** The rules of `sentinelsim check` as a table of Markdown, between two marks of a page. */

import { RULES } from '../../src/analysis/check/catalogue.ts';
import { UNPLAYED } from '../../src/input/lint/rule.ts';

const BEGIN = '<!-- rules -->';
const END = '<!-- /rules -->';

const UNPLAYED_HEAD = `A run shows what each of them costs, but for these:

| why no run does | rules |
| --- | --- |`;

function cell(text: string): string {
  return text.replaceAll('|', '\\|').replace(/<[a-z ]+>/g, (word) => `\`${word}\``);
}

function tableText(): string {
  const rows = RULES.map(({ id, severity, when, costs, mend, source }) =>
    [`\`${id}\``, severity, when, costs, mend, source].map(cell).join(' | '),
  );
  return [
    '| rule | | applies when | what it costs | to mend it | source |',
    '| --- | --- | --- | --- | --- | --- |',
    ...rows.map((row) => `| ${row} |`),
  ].join('\n');
}

/** Each reason with the rules that have it. */
function unplayedText(): string {
  return Object.entries(UNPLAYED)
    .map(([reason, text]) => {
      const ids = RULES.flatMap((rule) =>
        'unplayed' in rule && rule.unplayed === reason ? `\`${rule.id}\`` : [],
      );
      return `| ${text} | ${ids.join(', ')} |`;
    })
    .join('\n');
}

/** The page with the table as the rules are now. */
export function withTable(page: string): string {
  const from = page.indexOf(BEGIN) + BEGIN.length;
  return `${page.slice(0, from)}\n${tableText()}\n\n${UNPLAYED_HEAD}\n${unplayedText()}\n${page.slice(page.indexOf(END))}`;
}
