/**
 * Formats the result of a study for a terminal: the summary, a table that fits the page width, and the
 * assumptions.
 */
import type {
  Answer,
  Estimate,
  VariantAnswer,
  YearFigureDescription,
} from '../../../analysis/study/studyResult.ts';
import { formatList, formatMs, pluralize } from '../../../util/text/format.ts';
import {
  formatWithMargin,
  formatYearlyCount,
  formatYearlyDuration,
  formatYearlyValue,
} from '../../../util/text/formatEstimates.ts';
import type { Paint } from '../../../util/text/terminalColours.ts';
import { PAGE_WIDTH, withLabelColumn, wrap } from '../../../util/text/wrap.ts';

const INDENT = 11;
const MIN_NAME_WIDTH = 12;
const VERDICT_MARKS = { met: '✓', missed: '✗', open: '?' } as const;

interface Column {
  /** The two lines of the column heading. */
  readonly head: readonly [string, string];
  readonly cells: readonly string[];
}

/** Formats an estimate, e.g. `5.1 ±0.3 min`. An event that was never observed shows only its upper bound. */
export function estimateText({ value, low, high }: Estimate, unit: 'ms' | 'count'): string {
  if (value === 0 && high === null) return '?';
  if (value === 0) return high ? `< ${formatYearlyValue(high, unit)}` : '0';
  const margin = high === null ? value - low : (high - low) / 2;
  return margin < value / 100 ? formatYearlyValue(value, unit) : formatWithMargin(value, margin, unit);
}

const HEADINGS: Readonly<Record<YearFigureDescription['name'], readonly [string, string]>> = {
  withoutWrites: ['no writes', 'for'],
  needless: ['needless', 'failovers'],
  lost: ['lost', 'writes'],
  twoMasters: ['two masters', 'for'],
  withoutReplicas: ['no replica', 'to read for'],
};

function columnsOf({ figures, variants, requirements }: Answer): Column[] {
  const marks = ({ requirements: results }: VariantAnswer) =>
    results.map(({ verdict }) => VERDICT_MARKS[verdict]).join(' ');
  return [
    ...figures.map(({ name, unit }) => ({
      head: HEADINGS[name],
      cells: variants.map(({ year }) => estimateText(year[name], unit)),
    })),
    ...(variants.some(({ emptied }) => emptied.value > 0)
      ? [
          {
            head: ['all data', 'gone'] as const,
            cells: variants.map(({ emptied }) => estimateText(emptied, 'count')),
          },
        ]
      : []),
    { head: ['a crash', 'stops writes'], cells: variants.map(({ crash }) => crashText(crash)) },
    ...(requirements.length === 0 ? [] : [{ head: ['', 'meets'] as const, cells: variants.map(marks) }]),
  ];
}

function crashText(crash: VariantAnswer['crash']): string {
  return crash === null ? '' : formatMs(crash.median.value);
}

/** The heading and rows of the table, with the recommended variant marked. */
export function studyTableLines(answer: Answer, paint: Paint): string[] {
  const { variants } = answer;
  const columns = columnsOf(answer);
  const widths = columns.map(({ head, cells }) =>
    Math.max(...[...head, ...cells].map((text) => text.length)),
  );
  const availableWidth = PAGE_WIDTH - widths.reduce((sum, width) => sum + 2 + width, 2);
  const longest = Math.max(6, ...variants.map(({ name }) => name.length));
  const nameWidth = Math.min(longest, Math.max(MIN_NAME_WIDTH, availableWidth));
  const row = (name: string, texts: readonly string[]) =>
    `${name.padEnd(nameWidth)}${texts.map((text, index) => `  ${text.padStart(widths[index]!)}`).join('')}`.trimEnd();
  const heads = [0, 1].map((line) =>
    `  ${row(
      line === 1 ? 'a year' : '',
      columns.map(({ head }) => head[line]!),
    )}`.trimEnd(),
  );
  const rows = variants.map(({ name, isRecommended }, index) => {
    const short = name.length > nameWidth ? `${name.slice(0, nameWidth - 1)}…` : name;
    const text = `${isRecommended ? '→' : ' '} ${row(
      short,
      columns.map(({ cells }) => cells[index]!),
    )}`;
    return isRecommended ? paint.bold(text) : text;
  });
  return [...heads.map(paint.dim), ...rows];
}

function requirementLines({ requirements, variants }: Answer): string[] {
  return requirements.map(({ text, unit }, index) => {
    const missing = variants.flatMap(({ name, requirements: results }) => {
      const { verdict, observed } = results[index]!;
      return verdict === 'missed'
        ? [`“${name}” (${unit === 'ms' ? formatMs(observed!.value) : formatYearlyCount(observed!.value)})`]
        : [];
    });
    const undecided = variants.filter(({ requirements: results }) => results[index]!.verdict === 'open');
    return [
      `${text}: `,
      missing.length === 0 ? 'all meet it' : `not met by ${formatList(missing)}`,
      ...(undecided.length === 0
        ? []
        : [`, not certain for ${formatList(undecided.map(({ name }) => name))}`]),
    ].join('');
  });
}

const featuredVariantOf = ({ variants }: Answer) =>
  variants.find(({ isRecommended }) => isRecommended) ?? variants[0]!;

const MAX_LISTED_FAULTS = 4;

/**
 * Lists the faults that cause the most write downtime, with their shares of it. Uses the recommended variant
 * or, if there is none, the baseline.
 */
function mainFaultsText(answer: Answer): string[] {
  const costs = featuredVariantOf(answer)
    .shares.map(({ year }, index) => ({ fault: answer.faults[index]!, ms: year.withoutWrites.value }))
    .filter(({ fault, ms }) => !fault.isApart && ms > 0)
    .sort((a, b) => b.ms - a.ms);
  if (costs.length === 0) return [];
  const totalMs = costs.reduce((sum, { ms }) => sum + ms, 0);
  const listed = costs.slice(0, MAX_LISTED_FAULTS).map(({ fault, ms }, index) => {
    const of = index === 0 ? ' of the time without writes' : '';
    return `${formatYearlyCount(fault.inAll)} × ${fault.name} (${Math.round((100 * ms) / totalMs)} %${of})`;
  });
  return [
    `a year with ${formatList([...listed, ...(costs.length > MAX_LISTED_FAULTS ? ['rarer faults'] : [])])}`,
  ];
}

function excludedFaultsText(answer: Answer): string[] {
  const excluded = answer.faults.flatMap((fault, index) => (fault.isApart ? [{ fault, index }] : []));
  if (excluded.length === 0) return [];
  const { shares } = featuredVariantOf(answer);
  const ms = excluded.reduce((sum, { index }) => sum + shares[index]!.year.withoutWrites.value, 0);
  const listed = excluded.map(({ fault: { about, name } }) => `${about} (${name})`);
  return [`${formatYearlyDuration(ms)} a year without writes, whatever you choose: ${listed.join('; ')}`];
}

/** For each worst run: the replay command, unwrapped so that it can be copied, and a description below it. */
function worstRunLines({ variants }: Answer): string[] {
  return variants.flatMap(({ worst }) =>
    worst?.command
      ? [
          worst.command,
          ...wrap(`${worst.happened}: ${worst.cost}`, PAGE_WIDTH - INDENT - 2).map((line) => `  ${line}`),
        ]
      : [],
  );
}

function methodText({ end, runs, variants, application }: Answer): string {
  const certain = end === 'firm' ? '; more of them would not change the answer' : '';
  const writeRate = `${application.name} writes ${application.writesPerSecond} times a second`;
  return `${pluralize(runs, 'run')} of ${pluralize(variants.length, 'variant')}${certain}; ${writeRate}`;
}

export function studyText(answer: Answer, paint: Paint): string {
  const { sentences, deployment, decides, turns } = answer;
  const [name = ''] = deployment.split(':');
  const block = (label: string, texts: readonly string[]) =>
    withLabelColumn(
      label,
      texts.flatMap((text) => wrap(text, PAGE_WIDTH - INDENT)),
      INDENT,
    );
  const head =
    name.length < INDENT - 1
      ? block(name, [sentences.join(' ')])
      : [name, ...block('', [sentences.join(' ')])];
  return [
    head[0]!.replace(name, paint.bold(name)),
    ...head.slice(1),
    '',
    ...studyTableLines(answer, paint),
    '',
    ...block('required', requirementLines(answer)),
    ...block('decides', decides === null ? [] : [`“${decides}”: without it another variant would be better`]),
    ...block('turns it', turns === null ? [] : [turns]),
    ...block('rests on', mainFaultsText(answer)),
    ...block('apart', excludedFaultsText(answer)),
    ...block('played', [methodText(answer)]),
    ...withLabelColumn('the worst', worstRunLines(answer), INDENT),
  ].join('\n');
}
