/** Formats the known causes and their signatures for docs/reference/causes.md. */

import { LOG_SIGNATURES } from '../../../src/addons/incidents/analysis/causes/matchSignatures.ts';
import { CAUSES_BY_TOPIC } from '../../../src/domain/causes/allCauses.ts';
import { type Cause, withNames } from '../../../src/domain/causes/cause.ts';
import { SYMPTOMS } from '../../../src/domain/causes/symptoms.ts';
import { capitalize } from '../../../src/util/text/format.ts';

const MARKER = '<!-- generated: causes -->';

const code = (id: string) => `\`${id}\``;
const row = (cells: readonly string[]) =>
  `| ${cells.map((cell) => withNames(cell).replaceAll('|', '\\|')).join(' | ')} |`;
const table = (head: readonly string[], rows: readonly (readonly string[])[]) =>
  [row(head), row(head.map(() => '---')), ...rows.map(row)].join('\n');

function causeRow(cause: Cause): string[] {
  const { id, title, notSimulated } = cause;
  const proofs = LOG_SIGNATURES.filter((each) => 'cause' in each && each.cause === cause).map(
    ({ shows }) => shows,
  );
  return [
    notSimulated === undefined ? `[${code(id)}](../../examples/causes/${id}.yaml)` : code(id),
    `${capitalize(title)}.`,
    proofs.join('; '),
  ];
}

/** Replaces everything after the marker. */
export function withCausesTable(page: string): string {
  const topics = Object.entries(CAUSES_BY_TOPIC).flatMap(([topic, causes]) => [
    `### ${topic}`,
    table(
      ['cause', 'meaning', 'certain if the log shows'],
      causes.toSorted((a, b) => (a.id < b.id ? -1 : 1)).map(causeRow),
    ),
  ]);
  const symptoms = Object.entries(SYMPTOMS).map(([id, { text }]) => [code(id), `${capitalize(text)}.`]);
  const sections = [...topics, '## Symptoms', table(['symptom', 'meaning'], symptoms)];
  return `${page.slice(0, page.indexOf(MARKER))}${[MARKER, ...sections].join('\n\n')}\n`;
}
