/** The answer of a study for a terminal: the sentence on top, then a table that fits the page, then what it rests on. */
import type { Answer, Estimate, VariantAnswer, YearFigureWords } from '../../../analysis/study/answer.ts';
import { count, list, span } from '../../../util/text/numbers.ts';
import type { Paint } from '../../../util/text/paint.ts';
import { labelled, PAGE_WIDTH, wrap } from '../../../util/text/wrap.ts';
import { withReach, yearlyCount, yearlySpan, yearlyText } from '../../../util/text/yearlyNumbers.ts';

const INDENT = 11;
const LEAST_NAME = 12;
const VERDICTS = { met: '✓', missed: '✗', open: '?' } as const;

interface Column {
  /** Two lines. */
  readonly head: readonly [string, string];
  readonly cells: readonly string[];
}

/** `5.1 ±0.3 min`; what never happened has its bound alone. */
export function estimateText({ value, low, high }: Estimate, unit: 'ms' | 'count'): string {
  if (value === 0 && high === null) return '?';
  if (value === 0) return high ? `< ${yearlyText(high, unit)}` : '0';
  const reach = high === null ? value - low : (high - low) / 2;
  return reach < value / 100 ? yearlyText(value, unit) : withReach(value, reach, unit);
}

const HEADS: Readonly<Record<YearFigureWords['name'], readonly [string, string]>> = {
  withoutWrites: ['no writes', 'for'],
  needless: ['needless', 'failovers'],
  lost: ['lost', 'writes'],
  twoMasters: ['two masters', 'for'],
  withoutReplicas: ['no replica', 'to read for'],
};

function columnsOf({ figures, variants, requirements }: Answer): Column[] {
  const marks = ({ requirements: judged }: VariantAnswer) =>
    judged.map(({ verdict }) => VERDICTS[verdict]).join(' ');
  return [
    ...figures.map(({ name, unit }) => ({
      head: HEADS[name],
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
  return crash === null ? '' : span(crash.median.value);
}

/** Heads and rows, the recommended one marked. */
export function tableLines(answer: Answer, paint: Paint): string[] {
  const { variants } = answer;
  const columns = columnsOf(answer);
  const widths = columns.map(({ head, cells }) =>
    Math.max(...[...head, ...cells].map((text) => text.length)),
  );
  const room = PAGE_WIDTH - widths.reduce((sum, width) => sum + 2 + width, 2);
  const longest = Math.max(6, ...variants.map(({ name }) => name.length));
  const nameWidth = Math.min(longest, Math.max(LEAST_NAME, room));
  const row = (name: string, texts: readonly string[]) =>
    `${name.padEnd(nameWidth)}${texts.map((text, place) => `  ${text.padStart(widths[place]!)}`).join('')}`.trimEnd();
  const heads = [0, 1].map((line) =>
    `  ${row(
      line === 1 ? 'a year' : '',
      columns.map(({ head }) => head[line]!),
    )}`.trimEnd(),
  );
  const rows = variants.map(({ name, isRecommended }, place) => {
    const short = name.length > nameWidth ? `${name.slice(0, nameWidth - 1)}…` : name;
    const text = `${isRecommended ? '→' : ' '} ${row(
      short,
      columns.map(({ cells }) => cells[place]!),
    )}`;
    return isRecommended ? paint.bold(text) : text;
  });
  return [...heads.map(paint.dim), ...rows];
}

function requirementLines({ requirements, variants }: Answer): string[] {
  return requirements.map(({ text, unit }, place) => {
    const missing = variants.flatMap(({ name, requirements: judged }) => {
      const { verdict, observed } = judged[place]!;
      return verdict === 'missed'
        ? [`“${name}” (${unit === 'ms' ? span(observed!.value) : yearlyCount(observed!.value)})`]
        : [];
    });
    const open = variants.filter(({ requirements: judged }) => judged[place]!.verdict === 'open');
    return [
      `${text}: `,
      missing.length === 0 ? 'all meet it' : `not met by ${list(missing)}`,
      ...(open.length === 0 ? [] : [`, not certain for ${list(open.map(({ name }) => name))}`]),
    ].join('');
  });
}

const shownOf = ({ variants }: Answer) => variants.find(({ isRecommended }) => isRecommended) ?? variants[0]!;

const MOST_TOLD = 4;

/** The faults that cost the recommended variant, or the first one, most, with their shares of the time without writes. */
function restsOn(answer: Answer): string[] {
  const costs = shownOf(answer)
    .shares.map(({ year }, place) => ({ fault: answer.faults[place]!, ms: year.withoutWrites.value }))
    .filter(({ fault, ms }) => !fault.isApart && ms > 0)
    .sort((a, b) => b.ms - a.ms);
  if (costs.length === 0) return [];
  const all = costs.reduce((sum, { ms }) => sum + ms, 0);
  const told = costs.slice(0, MOST_TOLD).map(({ fault, ms }, place) => {
    const of = place === 0 ? ' of the time without writes' : '';
    return `${yearlyCount(fault.inAll)} × ${fault.name} (${Math.round((100 * ms) / all)} %${of})`;
  });
  return [`a year with ${list([...told, ...(costs.length > MOST_TOLD ? ['rarer faults'] : [])])}`];
}

function apartText(answer: Answer): string[] {
  const apart = answer.faults.flatMap((fault, place) => (fault.isApart ? [{ fault, place }] : []));
  if (apart.length === 0) return [];
  const { shares } = shownOf(answer);
  const ms = apart.reduce((sum, { place }) => sum + shares[place]!.year.withoutWrites.value, 0);
  const told = apart.map(({ fault: { about, name } }) => `${about} (${name})`);
  return [`${yearlySpan(ms)} a year without writes, whatever you choose: ${told.join('; ')}`];
}

/** The command in one piece, to be copied; below it what happens. */
function worstLines({ variants }: Answer): string[] {
  return variants.flatMap(({ worst }) =>
    worst?.command
      ? [
          worst.command,
          ...wrap(`${worst.happened}: ${worst.cost}`, PAGE_WIDTH - INDENT - 2).map((line) => `  ${line}`),
        ]
      : [],
  );
}

function endText({ end, runs, variants, application }: Answer): string {
  const certain = end === 'firm' ? '; more of them would not change the answer' : '';
  const pace = `${application.name} writes ${application.writesPerSecond} times a second`;
  return `${count(runs, 'run')} of ${count(variants.length, 'variant')}${certain}; ${pace}`;
}

export function studyText(answer: Answer, paint: Paint): string {
  const { sentences, deployment, decides, turns } = answer;
  const [name = ''] = deployment.split(':');
  const block = (label: string, texts: readonly string[]) =>
    labelled(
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
    ...tableLines(answer, paint),
    '',
    ...block('required', requirementLines(answer)),
    ...block('decides', decides === null ? [] : [`“${decides}”: without it another variant would be better`]),
    ...block('turns it', turns === null ? [] : [turns]),
    ...block('rests on', restsOn(answer)),
    ...block('apart', apartText(answer)),
    ...block('played', [endText(answer)]),
    ...labelled('the worst', worstLines(answer), INDENT),
  ].join('\n');
}
