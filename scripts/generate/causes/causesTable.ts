/** Formats the known causes and their signatures for docs/reference/causes.md. */
import { LOG_SIGNATURES } from '../../../src/analysis/incidents/causes/matchSignatures.ts';
import { candidatesOf } from '../../../src/analysis/incidents/diagnosis/evaluate.ts';
import { CAUSES_BY_TOPIC, KNOWN_CAUSES } from '../../../src/domain/causes/allCauses.ts';
import { type Cause, withNames } from '../../../src/domain/causes/cause.ts';
import { FACTS, type FactKind } from '../../../src/domain/causes/facts.ts';
import { SYMPTOMS, type SymptomId } from '../../../src/domain/causes/symptoms.ts';
import { capitalize } from '../../../src/util/text/format.ts';

const MARKER = '<!-- generated: causes -->';

const code = (id: string) => `\`${id}\``;
const row = (cells: readonly string[]) =>
  `| ${cells.map((cell) => withNames(cell).replaceAll('|', '\\|')).join(' | ')} |`;
const table = (head: readonly string[], rows: readonly (readonly string[])[]) =>
  [row(head), row(head.map(() => '---')), ...rows.map(row)].join('\n');

const AMBIGUOUS = LOG_SIGNATURES.flatMap((signature) => ('cause' in signature ? [] : [signature]));

function causeRow(cause: Cause): string[] {
  const { id, title, meaning, fix, notSimulated } = cause;
  const certain = LOG_SIGNATURES.filter((each) => 'cause' in each && each.cause === cause).map(
    ({ shows }) => shows,
  );
  const isCandidate = cause.symptoms !== undefined;
  return [
    notSimulated === undefined ? `[\`${id}\`](../../examples/causes/${id}.yaml)` : `\`${id}\``,
    `${capitalize(title)}. ${meaning}${notSimulated === undefined ? '' : ` (No scenario: ${notSimulated}.)`}`,
    certain.join('; ') || (isCandidate ? 'only as a candidate' : 'no line of its own'),
    fix,
  ];
}

/** Replaces everything after the marker. */
export function withCausesTable(page: string): string {
  const topics = Object.entries(CAUSES_BY_TOPIC).flatMap(([topic, causes]) => [
    `### ${topic}`,
    table(
      ['cause', 'meaning', 'certain if the log shows', 'fix'],
      causes.toSorted((a, b) => (a.id < b.id ? -1 : 1)).map(causeRow),
    ),
  ]);
  const symptoms = (Object.keys(SYMPTOMS) as SymptomId[]).map((id) => [
    code(id),
    capitalize(SYMPTOMS[id].text),
    AMBIGUOUS.flatMap(({ symptom, shows }) => (symptom === id ? [shows] : [])).join('; '),
    candidatesOf(id)
      .map(({ id }) => code(id))
      .join(', '),
  ]);
  const causesWith = (key: 'confirmedBy' | 'likelyIf' | 'excludedBy', kind: FactKind) =>
    KNOWN_CAUSES.flatMap((cause) => (cause[key]?.flat().includes(kind) ? [code(cause.id)] : []))
      .sort()
      .join(', ');
  const facts = (Object.keys(FACTS) as FactKind[])
    .filter((kind) => kind !== 'logged')
    .map((kind) => [
      code(kind),
      FACTS[kind].answers.join(', '),
      `${capitalize(FACTS[kind].text)}${FACTS[kind].isWeak || FACTS[kind].isPartial ? ' (no proof)' : ''}`,
      causesWith('confirmedBy', kind),
      causesWith('likelyIf', kind),
      causesWith('excludedBy', kind),
    ]);
  const sections = [
    ...topics,
    '## Symptoms',
    table(['symptom', 'meaning', 'in a log', 'candidates'], symptoms),
    '## Facts',
    table(['fact', 'source', 'meaning', 'confirms', 'supports', 'excludes'], facts),
  ];
  return `${page.slice(0, page.indexOf(MARKER))}${[MARKER, ...sections].join('\n\n')}\n`;
}
