/** The layout that both reports of `alerts` share: headline, table, labelled lists of alerts, and footer. */

import { type Footer, footerLines } from '../../../cli/footer.ts';
import { fitBlocks, type Headline, noteLines } from '../../../cli/screen.ts';
import { formatExactMs, formatList, formatNumber, pluralize } from '../../../util/text/format.ts';
import type { Paint } from '../../../util/text/terminalColours.ts';
import { PAGE_WIDTH, withLabelColumn } from '../../../util/text/wrap.ts';
import { wrapAnywhere } from '../../../util/text/wrapAnywhere.ts';
import { exporterAssumption } from '../exporter/settings.ts';
import type { PrometheusSetup } from '../prometheusSetup.ts';
import type { RuleSet } from '../rules/rule.ts';

export interface AlertView {
  readonly ruleSet: RuleSet;
  readonly setup: PrometheusSetup;
  readonly footer: Footer;
  readonly isVerbose: boolean;
  /** The lines that the report may take, unless it is verbose. */
  readonly maxLines: number;
  readonly paint: Paint;
}

export interface AlertList {
  readonly label: string;
  /** Items to show on the default screen, as far as they fit in a line. */
  readonly names: readonly string[];
  /** Items to show with `--verbose`, each on its own line. Defaults to the names, as one paragraph. */
  readonly details?: readonly string[];
}

interface AlertScreen {
  readonly headline: Headline;
  readonly tableHead: readonly string[];
  /** The lines of each row, most important row first. */
  readonly rows: readonly (readonly string[])[];
  /** The noun for a row that does not fit. */
  readonly rowNoun: string;
  readonly legend: string;
  readonly lists: readonly AlertList[];
}

const LABEL_WIDTH = 20;
const LIST_WIDTH = PAGE_WIDTH - LABEL_WIDTH;

/** Lists as many whole names as fit in one line, and counts the rest. */
function briefList(names: readonly string[]): string {
  for (let count = names.length; count > 0; count--) {
    const rest = count < names.length ? ` and ${formatNumber(names.length - count)} more` : '';
    const line = `${names.slice(0, count).join(', ')}${rest}`;
    if (line.length <= LIST_WIDTH) return line;
  }
  return `${pluralize(names.length, 'rule')} (see --verbose)`;
}

function listLines({ label, names, details }: AlertList, isVerbose: boolean): string[] {
  const briefItems = names.length === 0 ? [] : [briefList(names)];
  const items = isVerbose ? (details ?? [names.join(', ')]) : briefItems;
  const lines = items.flatMap((item) => wrapAnywhere(item, LIST_WIDTH));
  return withLabelColumn(label, lines, LABEL_WIDTH);
}

function skippedRules({ unjudged }: RuleSet): AlertList {
  return {
    label: 'Skipped rules',
    names: [...new Set(unjudged.map(({ name }) => name))],
    details: unjudged.map(({ name, why }) => `${name} (${why})`),
  };
}

function intervalsText({ targets, evaluateEveryMs }: PrometheusSetup): string {
  const intervalsMs = [...new Set(targets.map(({ everyMs }) => everyMs))].sort((one, other) => one - other);
  const scrapeText = formatList(intervalsMs.map(formatExactMs));
  const evaluationText = formatExactMs(evaluateEveryMs);
  return scrapeText === evaluationText
    ? `Prometheus scrapes and evaluates every ${scrapeText}`
    : `Prometheus scrapes every ${scrapeText}, evaluates every ${evaluationText}`;
}

function exporterItems({ targets }: PrometheusSetup): string[] {
  const scraped = targets.filter(({ node }) => node !== null);
  return [...new Set(scraped.map(({ exporter }) => exporterAssumption(exporter)))];
}

function paragraph(lines: readonly string[]): readonly string[] {
  return lines.length === 0 ? [] : [...lines, ''];
}

export function alertScreenText(screen: AlertScreen, view: AlertView): string {
  const { headline, tableHead, rows, rowNoun, legend, lists } = screen;
  const { ruleSet, setup, footer, isVerbose, maxLines, paint } = view;
  const intervals = `${intervalsText(setup)}${setup.path === null ? '' : ` (${setup.path})`}`;
  const head = paragraph(headline.lines);
  const tail = [
    ...paragraph([...lists, skippedRules(ruleSet)].flatMap((list) => listLines(list, isVerbose))),
    ...noteLines(headline.rest),
    ...footerLines({
      ...footer,
      alsoAssumes: [...(footer.alsoAssumes ?? []), ...exporterItems(setup), intervals],
    }),
  ];
  if (rows.length === 0) return [...head, ...tail].join('\n');
  const above = [...head, ...tableHead.map(paint.dim)];
  const below = [...wrapAnywhere(legend, PAGE_WIDTH).map(paint.dim), '', ...tail];
  const room = isVerbose ? Infinity : maxLines - above.length - below.length;
  const table = fitBlocks(rows, room, (count) => `--verbose shows ${pluralize(count, `more ${rowNoun}`)}.`);
  return [...above, ...table, ...below].join('\n');
}
