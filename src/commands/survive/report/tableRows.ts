/** The rows of the survival table: one for each kind of failure, single failures first. */

import { groupBy } from '../../../util/sorted.ts';
import { type FailureKind, type SurvivalRow, sumSummaries } from '../survivalRows.ts';
import type { Survival } from '../survive.ts';

export type TableRow = FailureKind & Pick<SurvivalRow, 'isSurvived' | 'isMasterLost'>;

/** A component that survives in every mode of failure needs only one row. */
function mergeModes(rows: readonly TableRow[]): readonly TableRow[] {
  if (!rows.every(({ isSurvived }) => isSurvived)) return rows;
  const first = rows[0]!;
  return [{ ...first, name: first.role, summary: sumSummaries(rows.map(({ summary }) => summary)) }];
}

export function tableRowsOf({ lines }: Survival, isComplete: boolean): TableRow[] {
  const rows = lines.flatMap(({ kinds, isSurvived, isMasterLost }) =>
    kinds.map((kind) => ({ ...kind, isSurvived, isMasterLost })),
  );
  const singles = rows.filter(({ isSingle }) => isSingle);
  const merged = isComplete
    ? singles
    : [...groupBy(singles, ({ role }) => role).values()].flatMap(mergeModes);
  return [
    ...singles.filter(({ isSurvived }) => !isSurvived),
    ...merged.filter(({ isSurvived }) => isSurvived),
    ...rows.filter(({ isSingle }) => !isSingle),
  ];
}
