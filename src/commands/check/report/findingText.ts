/** One finding of `sentinelsim check` as text: its position, message, simulated cost, fix and trade-off. */

import { dirname, relative } from 'node:path';
import { positionText } from '../../../cli/positionText.ts';
import { briefTradeOff, describeTradeOff } from '../../../domain/deployment/changes/tradeOffs.ts';
import { quotedLine } from '../../../domain/secrets/quotedLine.ts';
import type { Severity } from '../../../input/lint/rule.ts';
import type { LintFinding } from '../../../input/lint/runRules.ts';
import { readLineAt } from '../../../input/lint/sourceLine.ts';
import { escapeLine } from '../../../util/text/escapes.ts';
import type { Paint } from '../../../util/text/terminalColours.ts';
import { PAGE_WIDTH, wrap } from '../../../util/text/wrap.ts';
import { exploreCommand, type TargetArgs } from './tradeOffText.ts';

const INDENT = '  ';
const WIDTH = PAGE_WIDTH - INDENT.length;
/** The height of a paragraph in the compact style. Only a very long list of names exceeds it. */
const MAX_PARAGRAPH_LINES = 4;

const COLOURS = { error: 'red', warning: 'yellow', note: 'dim' } as const satisfies Record<
  Severity,
  keyof Paint
>;

/** A sentence with the other places of a finding, relative to its own file. Empty if it has none. */
export function repeatsText({ at, repeats }: LintFinding): string {
  const places = repeats.map(({ at: { file, line }, subjects }) => {
    const place = file.startsWith('--')
      ? file
      : `${file === at.file ? '' : relative(dirname(at.file), file)}:${line}`;
    return subjects.length === 0 ? place : `${place} (${subjects.join(', ')})`;
  });
  return places.length === 0 ? '' : ` Also at ${places.join(', ')}.`;
}

export function truncate(whole: string, width: number): string {
  const text = escapeLine(whole);
  return text.length <= width ? text : `${text.slice(0, Math.max(0, width - 3))}...`;
}

/** The position, severity and rule id. They take two lines after a long path. */
export function headingLines({ at, severity, rule }: LintFinding, paint: Paint): string[] {
  const position = positionText(at);
  const label = `${paint[COLOURS[severity]](severity)}  ${rule.id}`;
  return `${position}  ${severity}  ${rule.id}`.length <= PAGE_WIDTH
    ? [`${paint.bold(position)}  ${label}`]
    : [paint.bold(position), INDENT + label];
}

const NO_BREAK_SPACE = '\u00a0';

/** Wraps a paragraph without separating a number from its unit. */
function wrapKeepingUnits(text: string): string[] {
  const joined = text.replace(/(?<=\d) (?=(?:ms|s|min|h|MB)\b)/g, NO_BREAK_SPACE);
  return wrap(joined, WIDTH).map((line) => line.replaceAll(NO_BREAK_SPACE, ' '));
}

/** Drops the middle of a long paragraph, because its end states the consequence. */
function shorten(lines: readonly string[]): readonly string[] {
  if (lines.length <= MAX_PARAGRAPH_LINES) return lines;
  return [lines[0]!, '... (shortened; see --verbose)', ...lines.slice(2 - MAX_PARAGRAPH_LINES)];
}

export interface FindingStyle {
  /** `compact` names only the cost of a trade-off. `verbose` adds the source line. */
  readonly level: 'compact' | 'full' | 'verbose';
  readonly fixFlag: string | null;
  readonly targetArgs: TargetArgs;
}

export function findingLines(
  finding: LintFinding,
  { level, fixFlag, targetArgs }: FindingStyle,
  paint: Paint,
): string[] {
  const { at, message, played, fix, advice } = finding;
  const isCompact = level === 'compact';
  const paragraph = (text: string) => (isCompact ? shorten(wrapKeepingUnits(text)) : wrapKeepingUnits(text));
  const source = level === 'verbose' ? quotedLine(readLineAt(at), message) : '';
  const again = finding.repeats.some((each) => each.fix !== fix) ? ' Do likewise at the other places.' : '';
  const fixText = `Fix: ${fix}${again}${fixFlag === null ? '' : ` (automatic with ${fixFlag})`}`;
  const fixLines = (): readonly string[] => {
    if (finding.causedBy !== undefined) return paragraph(`A consequence of ${finding.causedBy.id}, above.`);
    if (advice.length === 0) return paragraph(fixText);
    if (isCompact) {
      const tradeOff = briefTradeOff(advice[0]!);
      return `${fixText} ${tradeOff}`.length <= WIDTH
        ? [`${fixText} ${tradeOff}`]
        : [...paragraph(fixText), tradeOff];
    }
    const command = exploreCommand(finding, targetArgs);
    return [
      ...paragraph(fixText),
      ...paragraph(`Trade-off: ${advice.map(describeTradeOff).join(' ')}`),
      ...(command === null ? [] : [`Compare: ${command}`]),
    ];
  };
  const body = [
    ...(source === '' ? [] : [paint.dim(truncate(`> ${source}`, WIDTH))]),
    ...paragraph(message + repeatsText(finding)),
    ...(played === undefined ? [] : paragraph(`Simulated: ${played.text}.`)),
    ...fixLines(),
  ];
  return [...headingLines(finding, paint), ...body.map((line) => INDENT + line)];
}
