/**
 * Renders alert rule collections side by side as a Markdown table, between two marker comments of a docs
 * page.
 */
import { displayNameOf } from '../../../src/addons/alerts/faults.ts';
import { type AlertVerdicts, type FaultVerdict, isAlerted } from '../../../src/addons/alerts/verdicts.ts';
import type { EvaluatedCollection } from './evaluateCollections.ts';

const BEGIN = '<!-- collections -->';
const END = '<!-- /collections -->';

function cellOf(verdict: FaultVerdict, verdicts: AlertVerdicts): string {
  const { first, firstS, told } = verdict;
  if (first === null || firstS === null) return '**none**';
  if (!isAlerted(verdict, verdicts)) return `**in ${told} of ${verdicts.runs} runs**`;
  return `${firstS[1]}/${firstS[2]} s`;
}

const formatNames = (names: readonly string[] = []) => names.join(', ') || '–';

function tableText(collections: readonly EvaluatedCollection[]): string {
  const rowOf = (name: string, cellFor: (collection: EvaluatedCollection) => string) =>
    `| ${[name, ...collections.map(cellFor)].join(' | ')} |`;
  const [first] = collections;
  const faults = first!.verdicts.faults.map(({ fault }) => fault.name);
  return [
    rowOf('fault', ({ name }) => name),
    rowOf('---', () => '---'),
    ...faults.map((name, index) =>
      rowOf(`\`${displayNameOf(name)}\``, ({ verdicts }) => cellOf(verdicts.faults[index]!, verdicts)),
    ),
    rowOf('always firing', ({ verdicts }) => formatNames(verdicts.falseAlarms.always)),
    rowOf('fires when idle', ({ verdicts }) =>
      formatNames(verdicts.falseAlarms.late.map(({ alert, afterHours }) => `${alert} (${afterHours} h)`)),
    ),
    ...['a planned failover', 'a rolling restart'].map((text) =>
      rowOf(`fires during ${text}`, ({ verdicts }) => formatNames(verdicts.falseAlarms.during[text])),
    ),
    rowOf('never fires', ({ verdicts }) => formatNames(verdicts.never)),
    rowOf('skipped', ({ ruleSet }) => formatNames(ruleSet.unjudged.map(({ name }) => name))),
  ].join('\n');
}

export function withCollectionsTable(page: string, collections: readonly EvaluatedCollection[]): string {
  const from = page.indexOf(BEGIN) + BEGIN.length;
  return `${page.slice(0, from)}\n${tableText(collections)}\n${page.slice(page.indexOf(END))}`;
}
