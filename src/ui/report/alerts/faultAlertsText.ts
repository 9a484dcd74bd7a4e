/**
 * Formats the `alerts` report for a deployment as one screen. Faults that raised no alert in some runs come
 * first.
 */

import type { PrometheusSetup } from '../../../analysis/alerts/prometheusSetup.ts';
import type { RuleSet } from '../../../analysis/alerts/rules/rule.ts';
import { type AlertVerdicts, type FaultVerdict, isAlerted } from '../../../analysis/alerts/verdicts.ts';
import { alignColumns } from '../../../util/text/columns.ts';
import { pluralize, spellCount } from '../../../util/text/format.ts';
import type { Paint } from '../../../util/text/terminalColours.ts';
import { PAGE_WIDTH } from '../../../util/text/wrap.ts';
import { alertUsefulnessLines } from './alertUsefulnessText.ts';
import { intervalsLine, skippedRuleLines } from './scenarioAlertsText.ts';

function headline(unalertedCount: number, faultCount: number): string {
  if (unalertedCount === 0) return `Each of the ${spellCount(faultCount)} faults raises an alert.`;
  if (unalertedCount === faultCount) return 'None of the faults is sure to raise an alert.';
  return `${spellCount(unalertedCount)} of ${spellCount(faultCount)} faults may go unalerted.`.replace(
    /^./,
    (letter) => letter.toUpperCase(),
  );
}

/** Formats the application's write downtime during a fault. */
function downtimeText({ waitMs, isOpen }: FaultVerdict): string {
  if (waitMs === null) return '';
  if (isOpen) return 'all the time';
  return waitMs === 0 ? '–' : `${Math.max(1, Math.round(waitMs / 1000))} s`;
}

function rowOf(verdict: FaultVerdict, verdicts: AlertVerdicts): readonly string[] {
  const { fault, told, first, firstS } = verdict;
  const start = [fault.name, fault.text, downtimeText(verdict)];
  if (first === null || firstS === null) return [...start, 'never', 'none'];
  const when = isAlerted(verdict, verdicts)
    ? `${firstS[1]} s, ${firstS[2]} s`
    : `${told} of ${verdicts.runs} runs`;
  return [...start, when, first];
}

const HEADER = ['fault', 'what happens', 'no writes for', 'told after', 'first alert'];

/** Aligns the table and truncates the last column to the page width. */
function tableLines(rows: readonly (readonly string[])[]): string[] {
  return alignColumns([HEADER, ...rows], 2).map((line) =>
    line.length <= PAGE_WIDTH ? line : `${line.slice(0, PAGE_WIDTH - 1)}…`,
  );
}

export function faultAlertsText(
  verdicts: AlertVerdicts,
  ruleSet: RuleSet,
  setup: PrometheusSetup,
  paint: Paint,
): string {
  const { faults, runs } = verdicts;
  const unalerted = faults.filter((each) => !isAlerted(each, verdicts));
  const order = [...unalerted, ...faults.filter((each) => isAlerted(each, verdicts))];
  const [head, ...lines] = tableLines(order.map((each) => rowOf(each, verdicts)));
  return [
    paint.bold(headline(unalerted.length, faults.length)),
    '',
    paint.dim(head!),
    ...lines.map((line, index) => (index < unalerted.length ? paint.red(line) : line)),
    ...alertUsefulnessLines(verdicts),
    ...skippedRuleLines(ruleSet),
    '',
    `told after: the median of ${pluralize(runs, 'run')}, and the worst; each fault lasts until the end of its run`,
    intervalsLine(setup),
  ].join('\n');
}
