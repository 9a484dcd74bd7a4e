/** Diagnostics shortened to fit a default screen. */

import { type Diagnostic, formatDiagnostic } from '../util/parsing/diagnostic.ts';
import { CHOICE_RULE } from '../util/parsing/problems.ts';
import { capitalizeAdvice, formatNumber } from '../util/text/format.ts';
import { PAGE_WIDTH, wrap } from '../util/text/wrap.ts';
import { clampLines } from './screen.ts';

const INDENT = '  ';

/** The text that was found tells equal messages apart, so it stays. A hint may be pasted, so it is not wrapped. */
function linesOf(diagnostic: Diagnostic, withHint: boolean): string[] {
  const { found, message, hint } = diagnostic;
  const heading = formatDiagnostic({ ...diagnostic, found: '', expected: '', hint: '' });
  const text = message.includes(found) ? heading : `${heading} (${found})`;
  const lines = text.length <= PAGE_WIDTH ? [text] : wrap(text, PAGE_WIDTH - INDENT.length);
  return [...lines, ...(withHint && hint !== '' ? [`Fix: ${capitalizeAdvice(hint)}`] : [])].map(
    (line, index) => (index === 0 ? line : INDENT + line),
  );
}

/**
 * The first diagnostics that fit `maxLines`, and then a line that counts the rest. The choice of the deployment
 * comes first, then warnings, then notes. A first diagnostic that does not fit is shortened.
 */
export function briefDiagnosticLines(
  diagnostics: readonly Diagnostic[],
  maxLines: number,
  { withHints = false } = {},
): string[] {
  const lines: string[] = [];
  const rankOf = ({ severity, rule }: Diagnostic) =>
    rule === CHOICE_RULE ? -1 : Number(severity === 'note');
  const ranked = [...diagnostics].sort((a, b) => rankOf(a) - rankOf(b));
  for (const [index, diagnostic] of ranked.entries()) {
    const own = linesOf(diagnostic, withHints);
    if (index > 0 && lines.length + own.length > maxLines)
      return [...lines, `and ${formatNumber(diagnostics.length - index)} more (--verbose shows all)`];
    lines.push(...clampLines(own, maxLines, INDENT.length));
  }
  return lines;
}
