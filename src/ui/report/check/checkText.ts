/**
 * The text output of `sentinelsim check`: findings by severity, each with its source line and fix. Notes are
 * folded into one line.
 */
import { relative } from 'node:path';
import type { ChangedFile } from '../../../analysis/check/applyFixes.ts';
import { readLineAt } from '../../../input/lint/hits.ts';
import type { Severity } from '../../../input/lint/rule.ts';
import type { Finding, LintResult } from '../../../input/lint/runRules.ts';
import type { Position } from '../../../util/parsing/diagnostic.ts';
import { formatList, pluralize } from '../../../util/text/format.ts';
import type { Paint } from '../../../util/text/terminalColours.ts';
import { PAGE_WIDTH, withLabelColumn, wrap, wrapItems } from '../../../util/text/wrap.ts';

const LABEL_WIDTH = 9;
const WIDTH = PAGE_WIDTH - LABEL_WIDTH;
const FIX_LABEL = 'to mend  ';
const COST_LABEL = 'played   ';

/** Returns a path that an editor or terminal can open from the working directory. */
function fileText(file: string): string {
  const relativePath = relative('', file);
  return relativePath === '' || relativePath.startsWith('..') ? file : relativePath;
}

function positionText({ file, line, column }: Position): string {
  return `${fileText(file)}:${line}:${column}`;
}

function truncate(text: string, width: number): string {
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
  const position = positionText(at);
  const line = truncate(readLineAt(at), WIDTH - position.length - 2);
  const fixLines = isRepeated
    ? []
    : withLabelColumn(FIX_LABEL, wrap(mend, WIDTH - FIX_LABEL.length), FIX_LABEL.length);
  const costLines =
    played === undefined
      ? []
      : withLabelColumn(COST_LABEL, wrap(played.text, WIDTH - COST_LABEL.length), COST_LABEL.length);
  const [first = '', ...rest] = wrap(`${message} [${rule.id}]`, WIDTH);
  return [
    paint[COLOURS[severity]](severity.padEnd(LABEL_WIDTH)) + paint.bold(first),
    ...[...rest.map(paint.bold), `${position}  ${paint.dim(line)}`.trimEnd(), ...costLines, ...fixLines].map(
      (text) => ' '.repeat(LABEL_WIDTH) + text,
    ),
  ];
}

/** Lists the ids of the rules that have notes, each once. */
function notesText(notes: readonly Finding[]): string[] {
  const names = [...new Set(notes.map(({ rule }) => rule.id))];
  return withLabelColumn('notes', wrapItems([...names, '--notes tells more'], WIDTH), LABEL_WIDTH);
}

function summaryLine(name: string, { findings, allowed }: LintResult): string {
  const countOf = (severity: Severity) => findings.filter((finding) => finding.severity === severity).length;
  const counts = (['error', 'warning', 'note'] as const).flatMap((severity) =>
    countOf(severity) === 0 ? [] : [pluralize(countOf(severity), severity)],
  );
  const hasOnlyNotes = findings.every(({ severity }) => severity === 'note');
  const summary = formatList([...(hasOnlyNotes ? ['nothing that would hurt in an outage'] : []), ...counts]);
  return `${name}   ${summary}${allowed === 0 ? '' : `; ${allowed} allowed`}`;
}

export interface CheckTextOptions {
  readonly name: string;
  readonly showsNotes: boolean;
  /** Number of findings that `--fix` can fix. */
  readonly fixable: number;
  readonly target: string;
}

export function checkText(result: LintResult, options: CheckTextOptions, paint: Paint): string {
  const { findings } = result;
  const reported = findings.filter(({ severity }) => options.showsNotes || severity !== 'note');
  const notes = findings.filter((finding) => !reported.includes(finding));
  const blocks = reported.map((finding, index) =>
    findingText(
      finding,
      reported.slice(0, index).some(({ rule, mend }) => rule === finding.rule && mend === finding.mend),
      paint,
    ),
  );
  const seed = reported.flatMap(({ played }) => played ?? [])[0]?.seed;
  const footer = [
    ...(notes.length === 0 ? [] : notesText(notes)),
    ...(seed === undefined
      ? []
      : withLabelColumn(
          COST_LABEL,
          [`with seed ${seed}, while an application writes ten times a second; --save <folder> keeps it`],
          LABEL_WIDTH,
        )),
    ...(options.fixable === 0
      ? []
      : withLabelColumn(
          'next',
          [
            `sentinelsim check ${options.target} --fix writes lines for ${pluralize(options.fixable, 'of these', 'of these')}`,
          ],
          LABEL_WIDTH,
        )),
  ];
  return [[summaryLine(options.name, result)], ...blocks, footer]
    .filter((lines) => lines.length > 0)
    .map((lines) => lines.join('\n'))
    .join('\n\n');
}

/** Formats file changes like `diff -u0`. */
export function diffText(files: readonly ChangedFile[], paint: Paint): string {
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
