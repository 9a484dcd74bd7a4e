/** Formats the output of `explain` as text, 100 columns wide. */

import type { Explanation, Finding, FindingKind, Step } from '../../../analysis/explain/explanation.ts';
import { formatMs, formatTime } from '../../../util/text/format.ts';
import type { Paint } from '../../../util/text/terminalColours.ts';
import { PAGE_WIDTH, withLabelColumn, wrap } from '../../../util/text/wrap.ts';

const TIME_WIDTH = 11;
const MAX_NODE_WIDTH = 18;
const LABEL_WIDTH = 14;

/** The complete text, without a trailing newline. */
export function explanationText(explanation: Explanation, paint: Paint): string {
  const { findings } = explanation;
  const blocks = [headerText(explanation, paint)];
  if (findings.length === 0)
    blocks.push(['Nothing to explain: no failover, no master away, no write refused or lost.']);
  for (const finding of findings) blocks.push(findingText(finding, paint));
  return blocks.map((lines) => lines.map((line) => line.trimEnd()).join('\n')).join('\n\n');
}

function headerText(
  { scenario, about, seed, source, durationMs, basis }: Explanation,
  paint: Paint,
): string[] {
  const facts = [
    scenario === '' ? 'run' : scenario,
    ...(seed === null ? [] : [`seed ${seed}`]),
    formatMs(durationMs),
    ...(source === '' ? [] : [source]),
  ];
  const basisText =
    basis === 'simulation'
      ? 'Every number is read from the simulated cluster at the moment it tells of.'
      : 'Told from the events of a run document alone; what they do not show is said.';
  return [
    paint.bold(facts.join('   ')),
    ...(about === '' ? [] : wrap(about, PAGE_WIDTH)),
    ...wrap(basisText, PAGE_WIDTH).map((line) => paint.dim(line)),
  ];
}

const MARKS: Readonly<Record<FindingKind, (paint: Paint) => string>> = {
  failover: (paint) => paint.green('✓'),
  attempt: (paint) => paint.yellow('·'),
  'no-failover': (paint) => paint.red('✗'),
  'refused-writes': (paint) => paint.yellow('·'),
  'lost-writes': (paint) => paint.red('✗'),
  waited: (paint) => paint.yellow('·'),
};

function findingText(finding: Finding, paint: Paint): string[] {
  const title = wrap(finding.title, PAGE_WIDTH - 2);
  const nodeWidth = Math.min(
    MAX_NODE_WIDTH,
    Math.max(2, ...finding.steps.map(({ node }) => node?.length ?? 0)),
  );
  return [
    `${MARKS[finding.kind](paint)} ${paint.bold(title[0]!)}`,
    ...title.slice(1).map((line) => `  ${paint.bold(line)}`),
    ...finding.steps.flatMap((each) => stepText(each, nodeWidth, paint)),
    ...labelledNotes('played on', finding.ahead === null ? [] : [finding.ahead.text]),
    ...labelledNotes('to change it', finding.toChange),
    ...labelledNotes('not known', finding.unknown),
  ];
}

function stepText(step: Step, nodeWidth: number, paint: Paint): string[] {
  const indent = TIME_WIDTH + 2 + nodeWidth + 2;
  const rule = step.rule === null ? '' : ` (${step.rule})`;
  const sentence = `${step.what}${step.because === '' ? '' : `: ${step.because}`}${rule}`;
  const time = (step.at === null ? '' : formatTime(step.at)).padStart(TIME_WIDTH);
  const node =
    (step.node ?? '').length > nodeWidth ? `${step.node!.slice(0, nodeWidth - 1)}…` : (step.node ?? '');
  return wrap(sentence, PAGE_WIDTH - indent).map((line, index) => {
    const left = index === 0 ? `${time}  ${node.padEnd(nodeWidth)}  ` : ' '.repeat(indent);
    return (
      left +
      (rule !== '' && line.endsWith(rule.trim())
        ? line.slice(0, -rule.trim().length) + paint.dim(rule.trim())
        : line)
    );
  });
}

function labelledNotes(label: string, sentences: readonly string[]): string[] {
  return sentences.flatMap((sentence, index) =>
    withLabelColumn(
      index === 0 ? `  ${label}` : '',
      wrap(sentence, PAGE_WIDTH - LABEL_WIDTH - 2),
      LABEL_WIDTH + 2,
    ),
  );
}
