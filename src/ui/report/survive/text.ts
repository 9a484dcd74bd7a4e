/** Formats the result of `sentinelsim survive` as a table for a terminal. */

import { machineName } from '../../../analysis/survive/failures.ts';
import type { SurvivalRow } from '../../../analysis/survive/survivalRows.ts';
import type { Survival } from '../../../analysis/survive/survive.ts';
import { masterGroupsOf } from '../../../simulation/run/masterGroups.ts';
import type { Paint } from '../../../util/text/terminalColours.ts';
import { PAGE_WIDTH, withLabelColumn, wrap } from '../../../util/text/wrap.ts';
import {
  failureNamesText,
  methodText,
  nodeCountsText,
  RESULT_COLUMNS,
  type SurvivalColumn,
  scoresText,
  suggestionText,
} from './descriptions.ts';

const MARK_WIDTH = 2;
const GAP = 2;

const COLUMNS: readonly SurvivalColumn[] = [{ title: 'lost', cell: failureNamesText }, ...RESULT_COLUMNS];
const WIDTHS = [33, 13, 16, 13, 15];

function formatCells(cells: readonly string[]): string[] {
  const wrapped = cells.map((text, index) => wrap(text, WIDTHS[index]!));
  const height = Math.max(...wrapped.map((lines) => lines.length));
  return Array.from({ length: height }, (_, line) =>
    wrapped
      .map((lines, index) => (lines[line] ?? '').padEnd(WIDTHS[index]! + GAP))
      .join('')
      .trimEnd(),
  );
}

function rowLines(row: SurvivalRow, survival: Survival, paint: Paint): string[] {
  const mark = row.isSurvived ? paint.green('✓') : paint.red('✗');
  const lines = formatCells(COLUMNS.map(({ cell }) => cell(row, survival)));
  const why = row.why === null ? [] : wrap(`because ${row.why}`, PAGE_WIDTH - MARK_WIDTH - GAP);
  return [
    ...lines.map((text, index) => `${index === 0 ? mark : ' '} ${text}`),
    ...why.map((text) => `    ${paint.dim(text)}`),
  ];
}

const LABEL_WIDTH = 18;

function footnotes(survival: Survival): (readonly [string, string])[] {
  const { topology } = survival;
  const { boxes } = topology.deployment;
  const isAssumed = topology.hostGroupNames.size === 0;
  const machines = [...boxes.values()]
    .map((nodes) => `${isAssumed ? '' : `${machineName(topology, nodes)}: `}${nodes.join(' + ')}`)
    .join(' · ');
  const suggestion = suggestionText(survival);
  return [
    ...(suggestion === null ? [] : [['to survive more', suggestion] as const]),
    [
      isAssumed ? 'machines' : 'boxes',
      `${machines}${isAssumed ? ' (assumed: x-sentinelsim: { boxes: … } in the compose file says it otherwise)' : ''}`,
    ],
    ['played', methodText(survival)],
  ];
}

function survivalText(survival: Survival, name: string, paint: Paint): string {
  return [
    `${paint.bold(name)}   ${nodeCountsText(survival)}`,
    '',
    ...wrap(`It survives ${scoresText(survival)}: writes go on without your help.`, PAGE_WIDTH),
    '',
    ...formatCells(COLUMNS.map(({ title }) => title)).map((text) => `  ${paint.dim(text)}`),
    ...survival.lines.flatMap((row) => rowLines(row, survival, paint)),
    '',
    ...footnotes(survival).flatMap(([label, text]) =>
      withLabelColumn(label, wrap(text, PAGE_WIDTH - LABEL_WIDTH), LABEL_WIDTH),
    ),
  ].join('\n');
}

/** With several masters, each gets its own table under its name. */
export function surviveText(survivals: readonly Survival[], paint: Paint): string {
  return survivals
    .map((survival) => {
      const { deployment } = survival.topology;
      const [group] = masterGroupsOf(deployment);
      return survivalText(survival, survivals.length > 1 ? group!.name : deployment.name, paint);
    })
    .join('\n\n\n');
}
