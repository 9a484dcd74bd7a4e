/** What a cluster survives, as a table for a person. */

import type { Line } from '../../../analysis/survive/lines.ts';
import { machineName } from '../../../analysis/survive/losses.ts';
import type { Survival } from '../../../analysis/survive/survive.ts';
import { groupsOf } from '../../../simulation/run/groups.ts';
import type { Paint } from '../../../util/text/paint.ts';
import { labelled, PAGE_WIDTH, wrap } from '../../../util/text/wrap.ts';
import { betterText, type Column, FIGURES, membersText, playedText, scoresText, whatText } from './words.ts';

const MARK_WIDTH = 2;
const GAP = 2;

const COLUMNS: readonly Column[] = [{ title: 'lost', cell: whatText }, ...FIGURES];
const WIDTHS = [33, 13, 16, 13, 15];

function row(cells: readonly string[]): string[] {
  const folded = cells.map((text, place) => wrap(text, WIDTHS[place]!));
  const height = Math.max(...folded.map((lines) => lines.length));
  return Array.from({ length: height }, (_, line) =>
    folded
      .map((lines, place) => (lines[line] ?? '').padEnd(WIDTHS[place]! + GAP))
      .join('')
      .trimEnd(),
  );
}

function lineText(line: Line, survival: Survival, paint: Paint): string[] {
  const mark = line.isSurvived ? paint.green('✓') : paint.red('✗');
  const rows = row(COLUMNS.map(({ cell }) => cell(line, survival)));
  const why = line.why === null ? [] : wrap(`because ${line.why}`, PAGE_WIDTH - MARK_WIDTH - GAP);
  return [
    ...rows.map((text, place) => `${place === 0 ? mark : ' '} ${text}`),
    ...why.map((text) => `    ${paint.dim(text)}`),
  ];
}

const LABEL_WIDTH = 18;

function notes(survival: Survival): (readonly [string, string])[] {
  const { ground } = survival;
  const { boxes } = ground.deployment;
  const isAssumed = ground.names.size === 0;
  const machines = [...boxes.values()]
    .map((nodes) => `${isAssumed ? '' : `${machineName(ground, nodes)}: `}${nodes.join(' + ')}`)
    .join(' · ');
  const better = betterText(survival);
  return [
    ...(better === null ? [] : [['to survive more', better] as const]),
    [
      isAssumed ? 'machines' : 'boxes',
      `${machines}${isAssumed ? ' (assumed: x-sentinelsim: { boxes: … } in the compose file says it otherwise)' : ''}`,
    ],
    ['played', playedText(survival)],
  ];
}

function survivalText(survival: Survival, name: string, paint: Paint): string {
  return [
    `${paint.bold(name)}   ${membersText(survival)}`,
    '',
    ...wrap(`It survives ${scoresText(survival)}: writes go on without your help.`, PAGE_WIDTH),
    '',
    ...row(COLUMNS.map(({ title }) => title)).map((text) => `  ${paint.dim(text)}`),
    ...survival.lines.flatMap((line) => lineText(line, survival, paint)),
    '',
    ...notes(survival).flatMap(([label, text]) =>
      labelled(label, wrap(text, PAGE_WIDTH - LABEL_WIDTH), LABEL_WIDTH),
    ),
  ].join('\n');
}

/** Of several masters each has a table, under its own name. */
export function surviveText(survivals: readonly Survival[], paint: Paint): string {
  return survivals
    .map((survival) => {
      const { deployment } = survival.ground;
      const [group] = groupsOf(deployment);
      return survivalText(survival, survivals.length > 1 ? group!.name : deployment.name, paint);
    })
    .join('\n\n\n');
}
