/** A rehearsal for people at a terminal: what does not do what the document says, then every step, then the checklist. */

import type { Answered } from '../../../analysis/rehearse/checklist/checklist.ts';
import type { Block, Rehearsed } from '../../../analysis/rehearse/rehearse.ts';
import { span } from '../../../util/text/numbers.ts';
import type { Paint } from '../../../util/text/paint.ts';
import { PAGE_WIDTH, wrap } from '../../../util/text/wrap.ts';
import { condition, distinctFindings, headline, quoteOf, SIGNS, wrongSteps } from './order.ts';

const FINDINGS_SHOWN = 3;
const PLACE_WIDTH = 13;

function shortened(text: string, width: number): string {
  return text.length <= width ? text : `${text.slice(0, width - 1)}…`;
}

function indented(text: string, width: number): string[] {
  return wrap(text, PAGE_WIDTH - width).map((line) => `${' '.repeat(width)}${line}`);
}

function wrongLines(rehearsed: Rehearsed, block: Block, paint: Paint): string[] {
  const { n, title, what } = block;
  const findings = distinctFindings(block).slice(0, FINDINGS_SHOWN);
  const shown = findings.length > 0 ? findings : [{ line: block.line, what }];
  const told = shown.flatMap((finding) => [
    paint.dim(
      `   ${String(finding.line).padStart(4)}  ${shortened(quoteOf(rehearsed, finding.line), PAGE_WIDTH - 9)}`,
    ),
    ...indented(finding.what, 9).map(paint.red),
  ]);
  return [
    `${paint.red(SIGNS.wrong)}  ${paint.bold(shortened(`step ${n}${title === '' ? '' : `, ${title}`}`, PAGE_WIDTH - 3))}`,
    ...told,
    '',
  ];
}

/** A heading is told at the first step below it. */
function stepLines({ n, line, verdict, what, title }: Block, before: string, paint: Paint): string[] {
  const place = `${String(n).padStart(3)} ${SIGNS[verdict]} ${String(line).padStart(5)}  `;
  const text =
    verdict === 'skip'
      ? `not played: ${what}`
      : [title === before ? '' : title, what].filter((part) => part !== '').join(': ');
  const [first = '', ...more] = wrap(text, PAGE_WIDTH - PLACE_WIDTH).slice(0, 2);
  const lines = [`${place}${first}`, ...more.map((rest) => `${' '.repeat(PLACE_WIDTH)}${rest}`)];
  return verdict === 'skip' ? lines.map(paint.dim) : lines;
}

function answeredLines({ isSo, text, what }: Answered, paint: Paint): string[] {
  const sign = isSo === null ? paint.yellow('?') : isSo ? paint.green(SIGNS.ok) : paint.red(SIGNS.wrong);
  const [first = '', ...more] = wrap(`${text.replace(/\*\*|`/g, '')} (${what})`, PAGE_WIDTH - 3);
  return [`${sign}  ${first}`, ...more.map((rest) => `   ${rest}`)];
}

function part(title: string, lines: readonly string[], paint: Paint): string[] {
  return lines.length === 0 ? [] : [paint.bold(title), ...lines, ''];
}

export function rehearsedText(rehearsed: Rehearsed, isQuiet: boolean, paint: Paint): string {
  const { file, deployment, blocks, checklist, claims, simulatedMs } = rehearsed;
  const wrong = wrongSteps(rehearsed).flatMap((block) => wrongLines(rehearsed, block, paint));
  const head = [...wrap(headline(rehearsed), PAGE_WIDTH).map(paint.bold), ''];
  if (isQuiet) return [...head, ...wrong].join('\n').trimEnd();
  return [
    ...head,
    ...wrong,
    ...part(
      'every step',
      blocks.flatMap((block, place) => stepLines(block, blocks[place - 1]?.title ?? '', paint)),
      paint,
    ),
    ...part(
      'the checklist',
      checklist.flatMap((item) => answeredLines(item, paint)),
      paint,
    ),
    ...part(
      'what the text claims, and is not so',
      claims.flatMap((claim) => answeredLines(claim, paint)),
      paint,
    ),
    ...wrap(
      `${file} on ${deployment}, ${span(simulatedMs)} simulated. ${condition(rehearsed)}`,
      PAGE_WIDTH,
    ).map(paint.dim),
  ].join('\n');
}
