/** One finding of `sentinelsim check` as text: its position, message, simulated cost, fix and trade-off. */

import { dirname, relative } from 'node:path';
import { uniqBy } from 'es-toolkit';
import { positionText } from '../../../cli/positionText.ts';
import { briefTradeOff, describeTradeOff } from '../../../domain/deployment/changes/tradeOffs.ts';
import type { Severity } from '../../../lint/rule.ts';
import type { LintFinding } from '../../../lint/runRules.ts';
import { lineText } from '../../../util/parsing/diagnostic.ts';
import type { Paint } from '../../../util/text/terminalColours.ts';
import { PAGE_WIDTH, wrapKeepingUnits } from '../../../util/text/wrap.ts';
import type { FindingGroup } from './facts.ts';
import { exploreCommand, type TargetArgs } from './tradeOffText.ts';

const INDENT = '  ';
const WIDTH = PAGE_WIDTH - INDENT.length;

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

/** The position, severity and rule id. They take two lines after a long path. */
function headingLines({ at, severity, rule }: LintFinding, paint: Paint): string[] {
  const position = positionText(at);
  const label = `${paint[COLOURS[severity]](severity)}  ${rule.id}`;
  return `${position}  ${severity}  ${rule.id}`.length <= PAGE_WIDTH
    ? [`${paint.bold(position)}  ${label}`]
    : [paint.bold(position), INDENT + label];
}

const paragraph = (text: string): string[] => wrapKeepingUnits(text, WIDTH);

export interface FindingStyle {
  /** `compact` names only the cost of a trade-off. */
  readonly level: 'compact' | 'full' | 'verbose';
  readonly fixFlag: string | null;
  readonly targetArgs: TargetArgs;
}

function joinedText({ rule, at, statement }: LintFinding): string {
  return `Also ${rule.id} (${lineText(at)}): ${statement}`;
}

function fixOf(fact: FindingGroup): string {
  const own = fact.filter(({ causedBy }) => causedBy === undefined);
  const distinct = uniqBy(own, ({ fixWithoutRemark }) => fixWithoutRemark);
  return distinct.map(({ fix }) => fix).join(' ');
}

export function findingLines(
  fact: FindingGroup,
  { level, fixFlag, targetArgs }: FindingStyle,
  paint: Paint,
): string[] {
  const [finding, ...joined] = fact;
  const { message, played, fix } = finding;
  const advice = uniqBy(
    fact.flatMap((each) => each.advice),
    describeTradeOff,
  );
  const isCompact = level === 'compact';
  const again = finding.repeats.some((each) => each.fix !== fix) ? ' Do likewise at the other places.' : '';
  const fixText = `Fix: ${fixOf(fact)}${again}${fixFlag === null ? '' : ` (automatic with ${fixFlag})`}`;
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
    ...paragraph(message + repeatsText(finding)),
    ...(played === undefined ? [] : paragraph(`Simulated: ${played.text}.`)),
    ...joined.map(joinedText).flatMap(paragraph),
    ...fixLines(),
  ];
  return [...headingLines(finding, paint), ...body.map((line) => INDENT + line)];
}
