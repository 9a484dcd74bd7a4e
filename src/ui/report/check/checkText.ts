/** What `sentinelsim check` tells people: what hurts most first, each with its line and the mend; notes in one line. */
import { relative } from 'node:path';
import type { ChangedFile } from '../../../analysis/check/fix.ts';
import type { Finding, Found } from '../../../input/lint/find.ts';
import { lineAt } from '../../../input/lint/reading.ts';
import type { Severity } from '../../../input/lint/rule.ts';
import type { Position } from '../../../util/parsing/diagnostic.ts';
import { count, list } from '../../../util/text/numbers.ts';
import type { Paint } from '../../../util/text/paint.ts';
import { labelled, PAGE_WIDTH, wrap, wrapPieces } from '../../../util/text/wrap.ts';

const LABEL_WIDTH = 9;
const WIDTH = PAGE_WIDTH - LABEL_WIDTH;
const MEND = 'to mend  ';
const PLAYED = 'played   ';

/** As an editor or a terminal opens it from here. */
function fileText(file: string): string {
  const way = relative('', file);
  return way === '' || way.startsWith('..') ? file : way;
}

function placeText({ file, line, column }: Position): string {
  return `${fileText(file)}:${line}:${column}`;
}

function shortened(text: string, width: number): string {
  return text.length <= width ? text : `${text.slice(0, Math.max(0, width - 3))}...`;
}

const COLOURS = { error: 'red', warning: 'yellow', note: 'dim' } as const satisfies Record<
  Severity,
  keyof Paint
>;

function findingText(
  { severity, rule, at, message, mend, played }: Finding,
  isRepeated: boolean,
  paint: Paint,
): string[] {
  const place = placeText(at);
  const line = shortened(lineAt(at), WIDTH - place.length - 2);
  const way = isRepeated ? [] : labelled(MEND, wrap(mend, WIDTH - MEND.length), MEND.length);
  const shown =
    played === undefined ? [] : labelled(PLAYED, wrap(played.text, WIDTH - PLAYED.length), PLAYED.length);
  const [first = '', ...rest] = wrap(`${message} [${rule.id}]`, WIDTH);
  return [
    paint[COLOURS[severity]](severity.padEnd(LABEL_WIDTH)) + paint.bold(first),
    ...[...rest.map(paint.bold), `${place}  ${paint.dim(line)}`.trimEnd(), ...shown, ...way].map(
      (text) => ' '.repeat(LABEL_WIDTH) + text,
    ),
  ];
}

/** Each rule once, in one line. */
function notesText(notes: readonly Finding[]): string[] {
  const names = [...new Set(notes.map(({ rule }) => rule.id))];
  return labelled('notes', wrapPieces([...names, '--notes tells more'], WIDTH), LABEL_WIDTH);
}

function headText(name: string, { findings, allowed }: Found): string {
  const number = (severity: Severity) => findings.filter((finding) => finding.severity === severity).length;
  const counts = (['error', 'warning', 'note'] as const).flatMap((severity) =>
    number(severity) === 0 ? [] : [count(number(severity), severity)],
  );
  const isWell = findings.every(({ severity }) => severity === 'note');
  const found = list([...(isWell ? ['nothing that would hurt in an outage'] : []), ...counts]);
  return `${name}   ${found}${allowed === 0 ? '' : `; ${allowed} allowed`}`;
}

export interface CheckContext {
  readonly name: string;
  readonly tellsNotes: boolean;
  /** How many findings lines could be written for; 0: none. */
  readonly fixable: number;
  readonly target: string;
}

export function checkText(found: Found, context: CheckContext, paint: Paint): string {
  const { findings } = found;
  const told = findings.filter(({ severity }) => context.tellsNotes || severity !== 'note');
  const notes = findings.filter((finding) => !told.includes(finding));
  const blocks = told.map((finding, place) =>
    findingText(
      finding,
      told.slice(0, place).some(({ rule, mend }) => rule === finding.rule && mend === finding.mend),
      paint,
    ),
  );
  const seed = told.flatMap(({ played }) => played ?? [])[0]?.seed;
  const next = [
    ...(notes.length === 0 ? [] : notesText(notes)),
    ...(seed === undefined
      ? []
      : labelled(
          PLAYED,
          [`with seed ${seed}, while an application writes ten times a second; --save <folder> keeps it`],
          LABEL_WIDTH,
        )),
    ...(context.fixable === 0
      ? []
      : labelled(
          'next',
          [
            `sentinelsim check ${context.target} --fix writes lines for ${count(context.fixable, 'of these', 'of these')}`,
          ],
          LABEL_WIDTH,
        )),
  ];
  return [[headText(context.name, found)], ...blocks, next]
    .filter((lines) => lines.length > 0)
    .map((lines) => lines.join('\n'))
    .join('\n\n');
}

/** As `diff -u0` shows them. */
export function differenceText(files: readonly ChangedFile[], paint: Paint): string {
  return files
    .flatMap(({ file, changes }) => [
      paint.bold(fileText(file)),
      ...changes.flatMap(({ line, before, after }) => {
        const isKept = after.includes(before);
        return [
          paint.dim(`  line ${line}`),
          ...(isKept ? [] : [paint.red(`- ${before}`)]),
          ...after.map((text) => (text === before ? `  ${text}` : paint.green(`+ ${text}`))),
        ];
      }),
    ])
    .join('\n');
}
